import path from 'node:path'
import { isFailure, isProvedFailure } from '../../contract/check-outcome.ts'
import { buildExplainOption } from '../../contract/explain-option.ts'
import { failureLines } from '../../contract/failure-text.ts'
import type { Files } from '../../contract/files.ts'
import type { CheckResult, Verdict } from '../../contract/grade.ts'
import { GUARDS_EXPLAINED, isGuard, withGuards } from '../../contract/guards.ts'
import type { Lab } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import type { CheckListener } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { loadWorld, type LessonOnDisk } from '../../course/lesson/load.ts'
import { plural } from '../../lib/plural.ts'
import { selectCheckFiles } from '../input/checks-folder.ts'
import { readLessonProject } from '../input/lesson-project.ts'
import { BROKEN, FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { LESSON_DECIDES, buildProject, withBefore, withCluster } from '../../node/read-folder.ts'
import { readSubmission } from '../../grading/intake/read-submission.ts'
import { runnableLesson } from '../../node/find-lessons.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { withPackagesOrWarn } from '../../node/packages/provide-packages.ts'
import { bad, dim, mark, printLine, printJson, strong } from '../output/print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { failingServiceLog, isNotStarted } from '../../authoring/service-log.ts'
import { StartProgressReporter } from '../output/start-progress.ts'
import { locateFailures } from '../output/location.ts'
import { bisectFailures, pointOfNoReturnJson } from '../output/points-of-no-return.ts'

export interface TestCommand {
  seeds?: number[]
  only?: string
  randomRuns?: number
  json?: boolean
  lesson?: string
  checks?: string
  bisect?: boolean
  locate?: boolean
  cluster?: boolean
  before?: string[]
}

interface Checks {
  files: Files
  seeds: number[]
  world: OutsideWorld | null
  guards: string[]
}

/** `faultline test DIR`: runs DIR/checks, or those of a lesson, against the services of DIR. */
export async function testCommand(dir: string, options: TestCommand): Promise<number> {
  const loaded = options.lesson === undefined ? undefined : await runnableLesson(options.lesson)
  if (loaded?.lesson.sitting && options.locate)
    throw new UsageError('--locate is not available for a drill or an exam.')
  if (loaded?.lesson.sitting)
    return (await import('./test-sitting.ts')).testSitting(
      dir,
      { ...loaded, world: await loadWorld(loaded.folder) },
      options.json ?? false,
    )
  const { lab, files, checks, lesson } = await readTested(dir, loaded, options)
  const seeds = options.seeds ?? checks.seeds
  const runtime = createProcessRuntime({ isBrief: !options.locate })
  const release = onInterrupt(() => runtime.dispose())
  try {
    const request = {
      run: runRequest(files, lab, seeds[0]!, lesson?.machinesDiffer),
      checks: checks.files,
      seeds,
      isGraded: lesson !== null,
      ...buildExplainOption(lesson ? buildStarterFiles(lesson) : {}),
      ...(options.only === undefined ? {} : { only: options.only }),
      ...(options.randomRuns === undefined ? {} : { randomRuns: options.randomRuns }),
    }
    const listener = options.json ? { result: () => {}, log: () => {} } : teller(checks.guards)
    const verdict = withGuards(await runtime.check(request, listener, checks.world ?? undefined), checks.guards)
    if (!options.json) sayVerdict(verdict)
    const bisected = options.bisect
      ? await bisectFailures(runtime, request, verdict.results, checks.world, options.json ?? false)
      : null
    const located =
      options.locate &&
      (await locateFailures(
        runtime,
        { request, results: verdict.results, lesson, world: checks.world ?? undefined },
        options.json ?? false,
      ))
    if (options.json)
      printJson({
        ...verdict,
        ...(located && { located }),
        ...(bisected
          ? {
              turning_points: bisected.map(({ check: { id, seed }, found }) => ({
                id,
                seed,
                ...pointOfNoReturnJson(found),
              })),
            }
          : {}),
      })
    return exitCode(verdict)
  } finally {
    release()
    runtime.dispose()
  }
}

interface Tested {
  lab: Lab
  files: Files
  checks: Checks
  /** In the variant that the files belong to. */
  lesson: Lesson | null
}

async function readTested(
  dir: string,
  lesson: LessonOnDisk | undefined,
  { cluster, checks: folder, before = [] }: TestCommand,
): Promise<Tested> {
  if (lesson && cluster) throw new UsageError(LESSON_DECIDES)
  const all = await readSubmission(dir)
  if (lesson === undefined) {
    const project = buildProject(dir, withCluster(dir, all, cluster))
    const { files, checks } = project
    const lab = withBefore(project.lab, files, before)
    return {
      lab: await withPackagesOrWarn(dir.endsWith('.zip') ? null : dir, files, lab, 'project'),
      files,
      lesson: null,
      checks: ownChecks(dir, selectCheckFiles(dir, { files, checks }, folder)),
    }
  }
  const { lesson: given, ...project } = await readLessonProject(lesson, dir, all)
  const world = await loadWorld(lesson.folder)
  return {
    ...project,
    lesson: given,
    checks: { files: given.checks, seeds: given.seeds, world, guards: given.guards ?? [] },
  }
}

function ownChecks(dir: string, files: Files): Checks {
  if (Object.keys(files).length > 0) return { files, seeds: [1], world: null, guards: [] }
  const write = `Write def test_...(lab) functions in ${path.join(dir, 'checks', 'test_NAME.py')} (docs/teaching/AUTHORING.md)`
  throw new UsageError(
    `${dir} has no checks. ${write}, or use a lesson's checks: npx faultline test ${dir} --lesson lessons/NN-part/NN-lesson`,
  )
}

const exitCode = ({ error, results }: Verdict): number =>
  error !== '' ? BROKEN : results.some(isFailure) ? FAILED : OK

/** Prints each result as it comes. If a failure has already been explained for another seed or check, only names it. */
function teller(guards: string[]): CheckListener {
  const told = new Map<string, string>()
  const shown = new Set<string>()
  let last: { result: CheckResult; again: boolean } | null = null
  const starts = new StartProgressReporter(false)
  return {
    starting: starts.take,
    result(result) {
      starts.clear()
      const shared = isNotStarted(result) ? result.message : result.cause?.mistake
      const own = `${result.id} ${result.message}`
      const key = shared !== undefined && !told.has(own) ? shared : own
      const before = told.get(key)
      last = { result, again: before !== undefined }
      if (isFailure(result) && !isNotStarted(result) && !told.has(own)) told.set(own, `on seed ${result.seed}`)
      if (isFailure(result) && shared !== undefined && !result.hidden) told.set(shared, 'above')
      if (isNotStarted(result)) told.set(result.message, 'above')
      sayResult(result, before, isGuard(result.id, guards))
    },
    log(_id, _seed, events) {
      if (!last || last.again || isNotStarted(last.result)) return
      const text = failingServiceLog(last.result, events)
      if (text !== '' && !shown.has(text)) printLine(dim(indent(escapeControlChars(text), '    ')))
      shown.add(text)
    },
  }
}

/** `before`: where the same failure has already been explained. */
function sayResult(result: CheckResult, before: string | undefined, guard: boolean): void {
  const { outcome, title, seed, message, explanation, id } = result
  if (outcome === 'skipped') {
    printLine(
      `${dim('-')} ${escapeControlChars(title)} ${dim(`(seed ${seed}) skipped${message === '' ? '' : `: ${escapeControlChars(message)}`}`)}`,
    )
    return
  }
  const again = isFailure(result) && before !== undefined ? `, as ${before}` : ''
  printLine(
    `${mark(!isFailure(result))} ${escapeControlChars(title)} ${dim(`(${guard ? 'guard, ' : ''}seed ${seed}${again})`)}`,
  )
  if (!isFailure(result) || before !== undefined) return
  // Whoever runs this command has the checks' files, so it shows the message of a hidden check, too.
  const [first = '', ...rest] = failureLines({ ...result, hidden: false })
  printLine(indent(bad(escapeControlChars(first)), '    '))
  for (const line of rest) printLine(indent(escapeControlChars(line), '    '))
  // The first line repeats the message.
  const more = isNotStarted(result) ? explanation.split('\n').slice(1).join('\n') : `${id}\n${explanation}`
  printLine(dim(indent(escapeControlChars(more.trim()), '    | ')))
}

function sayVerdict({ results, points, pointsMax, error }: Verdict): void {
  if (error !== '') {
    printLine(`${mark(false)} the checks could not run: ${escapeControlChars(error)}`)
    return
  }
  const words = results.map((result) => (isProvedFailure(result) ? 'failed' : result.outcome))
  const counts = ['failed', 'undecided', 'skipped'].flatMap((word) => {
    const { length } = words.filter((one) => one === word)
    return length > 0 ? `${length} ${word}` : []
  })
  const outcomes = counts.join(', ') || 'all passed'
  printLine(strong(`${plural(results.length, 'check')}, ${outcomes}: ${points} of ${pointsMax} points`))
  if (results.some(({ guard }) => guard)) printLine(dim(GUARDS_EXPLAINED))
}
