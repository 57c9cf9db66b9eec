import { diffMutation } from '../../authoring/mutate.ts'
import { applyChanges } from '../../checks/defence/releases.ts'
import { drawIncidents, NoIncidents } from '../../checks/incident/draw.ts'
import type { Files } from '../../contract/files.ts'
import type { Incident } from '../../contract/incident.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { readIncidentProgram } from '../../node/python-sources.ts'
import { withSubject } from '../input/subject.ts'
import { dim, printJson, printLine, strong } from '../output/print.ts'

export interface IncidentCommand {
  lesson: string
  seed?: string
  count?: number
  json?: boolean
}

/** [IN9] `faultline incident DIR --lesson LESSON`: prints a seed's incidents for a passing project, with their proofs. */
export function incidentCommand(
  dir: string,
  { lesson, seed = '1', count = 1, json }: IncidentCommand,
): Promise<number> {
  return withSubject({ dir, lesson, purpose: 'incidents' }, async (subject, id) => {
    const incidents: Incident[] = []
    try {
      for await (const { incident } of drawIncidents(
        { ...subject, program: await readIncidentProgram() },
        { seed, count },
      )) {
        incidents.push(incident)
        if (!json) sayIncident(incidents.length, incident, subject.run.files)
      }
    } catch (error) {
      throw error instanceof NoIncidents ? new UsageError(error.message) : error
    }
    if (json) printJson({ lesson: id, seed, incidents })
    if (incidents.length === count) return OK
    process.stderr.write(
      `Found ${plural(incidents.length, 'incident')} of ${count}. Each needs a different safeguard in the learner's Python code, such as a timeout, a lock or an idempotency key, on which one of the lesson's promises depends.\n`,
    )
    return FAILED
  })
}

function sayIncident(number: number, { changes, symptom, trigger, cause, proof }: Incident, files: Files): void {
  const { file, change } = cause
  const source = applyChanges(files, [changes[change]!])[file] as string
  const lines = [
    `The ${symptom.kind}: ${symptom.text}`,
    `The trigger: ${trigger.words}.`,
    'The release:',
    ...changes.map(({ title }, i) => `  [${i === change ? 'x' : ' '}] ${title}`),
    `The mistake: ${cause.explanation}`,
    'The guilty change:',
    ...diffMutation(files, { file, source }).flatMap((line) => (line.startsWith(' ') ? [] : `  ${line}`)),
  ]
  const evidence = [
    `Proof: ${proof.hurt} of ${proof.customers} customers are hurt, but none without the trigger or without the release.`,
    ...proof.broken.map(({ title }) => `  Broken promise: ${title}`),
    ...proof.clues.map(({ where, text }) => `  In the ${where}: ${text}`),
  ]
  printLine(strong(escapeControlChars(`${number}. ${cause.name}, in ${file}:${cause.line}`)))
  for (const line of lines) printLine(`    ${escapeControlChars(line)}`)
  for (const line of evidence) printLine(dim(`    ${escapeControlChars(line)}`))
  printLine('')
}
