import type { Incident, Moment, Shift } from '../../contract/incident.ts'
import { plural } from '../../lib/plural.ts'

/** [IN8] Returns the timeline of an incident, from its release's shift. */
export function listMoments(
  { changes, cause, trigger, proof, symptom }: Incident,
  { times, customers }: Shift,
): Moment[] {
  const hurt = customers.filter(({ isHurt }) => isHurt)
  const guilty = changes[cause.change]!.title
  const moments: Moment[] = [
    {
      kind: 'release',
      t: 0,
      text: `A release with ${plural(changes.length, 'change')} went out. One was "${guilty}".`,
    },
    { kind: 'trigger', t: times.triggered, text: `The trigger: ${trigger.words}.` },
    ...hurt.slice(0, 1).map(({ t, seq, request }): Moment => ({
      kind: 'harm',
      t,
      seq,
      text: `The first customer who was hurt came, with \`${request}\`.`,
    })),
    ...proof.clues.map(({ t, seq, text }): Moment => ({ kind: 'clue', t, seq, text })),
    { kind: 'cleared', t: times.cleared, text: 'The trigger was over.' },
    {
      kind: 'symptom',
      t: times.ended,
      text: `The ${symptom.kind} "${symptom.subject}" arrived. ${hurt.length} of ${customers.length} customers had been hurt.`,
    },
  ]
  return moments.sort((a, b) => a.t - b.t)
}
