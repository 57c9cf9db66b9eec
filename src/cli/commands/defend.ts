import { diffMutation } from '../../authoring/mutate.ts'
import { drawChallenges } from '../../checks/defence/draw.ts'
import type { Subject } from '../../checks/defence/subject.ts'
import { isFailure } from '../../contract/check-outcome.ts'
import { CHALLENGES, type Challenge } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import type { Action } from '../../contract/review.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { toMove } from '../../course/review/moves.ts'
import { readSubmission } from '../../grading/intake/read-submission.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { runnableLesson } from '../../node/find-lessons.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { readDefender } from '../../node/python-sources.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { readLessonProject } from '../input/lesson-project.ts'
import { dim, printJson, printLine, strong } from '../output/print.ts'

export interface DefendCommand {
  lesson: string
  seed?: string
  count?: number
  json?: boolean
}

/** `faultline defend DIR --lesson LESSON`: prints a seed's challenges for a passing project, with their proofs. */
export async function defendCommand(
  dir: string,
  { lesson: name, seed = '1', count = CHALLENGES.full, json }: DefendCommand,
): Promise<number> {
  const loaded = await runnableLesson(name)
  if (loaded.lesson.sitting) throw new UsageError(`${name} is a drill or an exam, which has no defence. Name a lesson.`)
  const { lesson, files, lab } = await readLessonProject(loaded, dir, await readSubmission(dir))
  const world = (await loadWorld(loaded.folder)) ?? undefined
  const runtime = createProcessRuntime()
  const release = onInterrupt(() => runtime.dispose())
  try {
    const subject = { lesson, run: runRequest(files, lab, lesson.seeds[0]!, lesson.machinesDiffer), runtime, world }
    const failure = await findFailure(subject)
    if (failure)
      throw new UsageError(
        `Only a project that passes can be defended, and ${dir} does not: ${failure}\nSee why with: npx faultline test ${dir} --lesson ${name}`,
      )
    const challenges: Challenge[] = []
    for await (const challenge of drawChallenges(subject, { program: await readDefender(), seed, count })) {
      challenges.push(challenge)
      if (!json) sayChallenge(challenges.length, challenge, files)
    }
    if (json) printJson({ lesson: lesson.id, seed, challenges })
    if (challenges.length === count) return OK
    process.stderr.write(
      `Found ${plural(challenges.length, 'challenge')} of ${count}: too few changes to the learner's Python have an effect that requests can show.\n`,
    )
    return FAILED
  } finally {
    release()
    runtime.dispose()
  }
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
