import { diffMutation } from '../../authoring/mutate.ts'
import { drawChallenges } from '../../checks/defence/draw.ts'
import type { Subject } from '../../checks/defence/subject.ts'
import { isFailure } from '../../contract/check-outcome.ts'
import { CHALLENGES, type Challenge } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import type { Action } from '../../contract/review.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { toMove } from '../../course/review/moves.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { readDefender } from '../../node/python-sources.ts'
import { withSubject } from '../input/subject.ts'
import { dim, printJson, printLine, strong } from '../output/print.ts'

export interface DefendCommand {
  lesson: string
  seed?: string
  count?: number
  json?: boolean
}

/** `faultline defend DIR --lesson LESSON`: prints a seed's challenges for a passing project, with their proofs. */
export function defendCommand(
  dir: string,
  { lesson: name, seed = '1', count = CHALLENGES.full, json }: DefendCommand,
): Promise<number> {
  return withSubject({ dir, lesson: name, purpose: 'defence' }, async (subject, id) => {
    const failure = await findFailure(subject)
    if (failure)
      throw new UsageError(
        `A defence needs a project that passes its checks, and ${dir} does not: ${failure}\nSee why with: npx faultline test ${dir} --lesson ${name}`,
      )
    const challenges: Challenge[] = []
    for await (const challenge of drawChallenges(subject, { program: await readDefender(), seed, count })) {
      challenges.push(challenge)
      if (!json) sayChallenge(challenges.length, challenge, subject.run.files)
    }
    if (json) printJson({ lesson: id, seed, challenges })
    if (challenges.length === count) return OK
    process.stderr.write(
      `Found ${plural(challenges.length, 'challenge')} of ${count}: too few changes to the learner's Python code have an effect that a request can reveal.\n`,
    )
    return FAILED
  })
}

async function findFailure({ lesson, run, runtime, world }: Subject): Promise<string> {
  const request = { run, checks: lesson.checks, seeds: [run.seed], untilFailed: true }
  const { error, results } = await runtime.check(request, { result() {}, log() {} }, world)
  return error || (results.find(isFailure)?.message ?? '')
}

function sayChallenge(number: number, { question, bug }: Challenge, files: Files): void {
  const change = question.kind === 'review' ? question.change : bug!.mistake
  const title = question.kind === 'review' ? `Review it: ${bug ? 'a bug' : 'harmless'}` : `Catch it: ${question.name}`
  printLine(strong(escapeControlChars(`${number}. ${title}, in ${change.file}`)))
  const options = question.kind === 'review' ? question.options : [bug!.symptom]
  const lines = [
    ...diffMutation(files, change).filter((line) => !line.startsWith(' ')),
    ...options.map((option) => `[${option === bug?.symptom ? 'x' : ' '}] ${option}`),
  ]
  for (const line of lines) printLine(`    ${escapeControlChars(line)}`)
  for (const [i, action] of bug?.proof.entries() ?? [])
    printLine(dim(escapeControlChars(`    Proof ${i + 1}: ${describeMove(action)}`)))
  printLine('')
}

function describeMove(action: Action): string {
  const { name } = toMove(action, [])
  if (action.do !== 'send') return action.do === 'inject' || action.do === 'clear' ? `${action.do} ${name}` : name
  const { body, times = 1 } = action.request
  return [name, body.slice(0, 100), times > 1 && `(${times} times)`].filter(Boolean).join(' ')
}
