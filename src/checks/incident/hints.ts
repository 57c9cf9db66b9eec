import type { Clue, Incident, Shift } from '../../contract/incident.ts'
import { formatMoment } from './symptom.ts'

const PLACES: Record<Clue['where'], string> = { traces: 'the traces', logs: 'the logs', data: 'the data' }

/** [IN5] Says where to look, what happened, which change is guilty, and at last the line. */
export function writeHints(
  { symptom, trigger, cause, changes, proof }: Pick<Incident, 'symptom' | 'trigger' | 'cause' | 'changes' | 'proof'>,
  { triggered }: Shift['times'],
): string[] {
  const places = new Intl.ListFormat('en-GB').format(new Set(proof.clues.map(({ where }) => PLACES[where])))
  const customer = symptom.id === '' ? `the request at ${formatMoment(symptom.t)}` : `\`${symptom.id}\``
  return [
    `Follow ${customer} through ${places}, and compare it with a customer who was served properly.`,
    `At ${formatMoment(triggered)}, ${trigger.words}. Your own code survived that. Which change matters only then?`,
    `The mistake is in the change "${changes[cause.change]!.title}".`,
    `Look at line ${cause.line} of \`${cause.file}\`. ${cause.explanation}`,
  ]
}
