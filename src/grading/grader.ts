import pidusage from 'pidusage'
import { getErrorMessage } from '../lib/error-message.ts'
import { sha256 } from '../node/system/files.ts'
import { filterUndecided } from '../contract/check-outcome.ts'
import { copiesFile, mountsFile } from '../contract/container.ts'
import { buildExplainOption } from '../contract/explain-option.ts'
import { isSameContent, type Files } from '../contract/files.ts'
import { GRADED_RUNS, type CheckRequest, type CheckResult, type StartFailure, type Verdict } from '../contract/grade.ts'
import { passedOnEverySeed, toKeywordExpression, withGuards } from '../contract/guards.ts'
import { gradedFiles, gradedLab } from '../contract/learner-files.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import type { Lab } from '../contract/lab.ts'
import type { Lesson, LoadedLesson } from '../contract/lesson.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { detectVariant } from '../contract/lesson-variants.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import { readLab } from '../lab/read-lab.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { isSitting } from '../course/sitting/plan.ts'
import { minutesText } from '../course/sitting/action-text.ts'
import { formatFolderProblem } from '../node/errors.ts'
import { UsageError } from '../contract/usage-error.ts'
import { buildProject } from '../node/read-folder.ts'
import { withPackages } from '../node/packages/provide-packages.ts'
import { runRequest } from '../runtime/run-request.ts'
import { createProcessRuntime, isOverLimit } from '../node/sandbox/index.ts'
import { isHidden, ONLY_WITHHELD } from '../contract/withheld.ts'
import { listGuardIds, hasUnlistedGuards } from './guards.ts'
import { prepareSittingReplay, findSittingRecord, type ReplayedSitting } from './replay-sitting.ts'
import { watchTimeLimit } from './time-limit.ts'
import { deriveUnseenSeed, withUnseenFailures } from './unseen-data.ts'

/**
 * The grade of a set of files for a lesson. It depends only on the files, the lesson and the seeds, so it can be
 * cached.
 */
export interface Grade {
  points: number
  pointsMax: number
  /** Why no check could run; '' if they ran. */
  problem: string
  /**
   * [G22] The problem says nothing about the learner's work, so the 0 in `points` is no grade. Code that hangs or uses
   * up its limits does get 0.
   */
  isUngraded?: true
  /** The machine failed, and another attempt may succeed: this grade must not be cached. It is also `isUngraded`. */
  isTransient?: true
  /** The limit in seconds, if the checks used up their processor time. With a higher limit, the grade may differ. */
  stoppedAfter?: number
  /** [G21] Set if checks failed because a service did not start. */
  notStarted?: StartFailure & { message: string }
  checks: GradedCheck[]
  /** [SC131] A school adds the files whose edits did not count, if there are any. */
  uncounted?: string[]
  /** [SC134] A school adds why the result may be wrong: the solution fails these checks, or edits were discarded. */
  doubt?: 'checks' | 'edits'
  /** For a drill or an exam, whose marks are also among `checks`. */
  sitting?: ReplayedSitting
}
/** [G23] A guard has 0 `points`, and takes `cost` off the grade if it fails. */
export type GradedCheck = Pick<
  CheckResult,
  'id' | 'title' | 'seed' | 'outcome' | 'points' | 'guard' | 'cost' | 'hidden' | 'message' | 'hint' | 'hash' | 'cause'
>

export interface GradedLesson extends Pick<LoadedLesson, 'current' | 'earlier'> {
  /** The lesson as it is graded: its checks include the withheld ones. */
  lesson: Lesson
  seeds: number[]
  world: OutsideWorld | null
  /** The lesson's mutants. Learners make these mistakes independently, so they are not signs of copying. */
  mistakes: Files[]
  /** The extra time that a school has given to the sitting that it grades with this. */
  extraMinutes?: number
  /** All variants of the lesson, if it has several. */
  variants?: GradedLesson[]
  /** Finds the packages of a lesson that has a lock, or for which none may be fetched. */
  withPackages?: (files: Files, lab: Lab) => Promise<Lab>
  /** A digest of everything that a grade depends on, except the submitted files. */
  digest: string
}

/** The variant of the lesson that these files belong to. */
export const selectLessonVariant = (graded: GradedLesson, files: Files): GradedLesson =>
  graded.variants
    ? graded.variants[
        detectVariant(
          graded.variants.map(({ lesson }) => lesson),
          files,
        )
      ]!
    : graded

export const digest = (value: unknown): string => sha256(JSON.stringify(value))

/** [SC37] Grants a sitting the extra time that its file states, if that is at most `allowed` minutes. */
export function applyAllowedExtraTime(graded: GradedLesson, files: Files, allowed = 0): GradedLesson {
  const extraMinutes = graded.lesson.sitting && findSittingRecord(files)?.extraMinutes
  if (!extraMinutes || extraMinutes > allowed) return graded
  return { ...graded, extraMinutes, digest: digest([graded.digest, extraMinutes]) }
}

/** Equal keys mean equal grades. `problem`: why the submission could not be read. */
export const gradeKey = (graded: GradedLesson, files: Files, problem: string, randomRuns = GRADED_RUNS): string =>
  digest([graded.digest, problem, Object.entries(files), ...(randomRuns === GRADED_RUNS ? [] : [randomRuns])])

/**
 * `seconds`: the processor time after which the work fails. Aborting `ended` stops grading without a grade.
 * `randomRuns`: as in a CheckRequest.
 */
export interface GradeLimits {
  seconds: number
  randomRuns?: number
  ended: AbortSignal
}

/** A run with random faults takes about a third of a second on one core, and a busy machine needs longer. */
const SECONDS_A_RUN = 1
/** A minute of a sitting takes about two seconds to play again. */
const SECONDS_A_MINUTE = 15

/** How long the checks of a submission may take: those that make many runs with random faults get time for each. */
export function computeTimeoutSeconds(
  { lesson, seeds, extraMinutes = 0 }: Pick<GradedLesson, 'lesson' | 'seeds' | 'extraMinutes'>,
  { seconds, randomRuns = GRADED_RUNS }: Pick<GradeLimits, 'seconds' | 'randomRuns'>,
): number {
  const checks = Object.values(lesson.checks).reduce((sum, text) => sum + text.split('.random_faults(').length - 1, 0)
  return (
    seconds +
    (lesson.sitting ? (lesson.minutes + extraMinutes) * SECONDS_A_MINUTE : 0) +
    checks * seeds.length * randomRuns * SECONDS_A_RUN
  )
}

type NoPoints = (problem: string, why: Pick<Grade, 'isUngraded' | 'isTransient' | 'stoppedAfter'>) => Grade
const noPoints =
  ({ lesson }: GradedLesson): NoPoints =>
  (problem, why) => ({ points: 0, pointsMax: lesson.points, problem, ...why, checks: [] })
const UNGRADED = { isUngraded: true } as const
const TRANSIENT = { isUngraded: true, isTransient: true } as const

/** The machine lacks packages that the lesson needs, and cannot fetch them. */
class MissingPackages extends UsageError {}

const wordsOf = ({ message, problems }: UsageError): string =>
  [message, ...problems.map((problem) => formatFolderProblem(problem))].join('\n')

/** The withheld checks that each lesson's starter passes. The graders of a process share them. */
const passedByStarter = new WeakMap<GradedLesson, string[]>()

/**
 * The number of submissions that a sandbox grades before it is replaced. It caches what submissions have in common, up
 * to a limit.
 */
const MAX_GRADES_PER_SANDBOX = 100

/**
 * Grades submissions one after another. The sandbox's process is reused, with its interpreters, a judge that has
 * already collected the checks, and the behaviour of the lesson's own services. The learner's services run in a
 * separate thread, which ends with the submission.
 */
export class Grader {
  #runtime: SandboxRuntime | null = null
  #pid: number | undefined
  #graded = 0
  readonly #givesWay: boolean

  /** `givesWay`: this machine also serves people, whose requests come first. */
  constructor({ givesWay = false } = {}) {
    this.#givesWay = givesWay
  }

  /** `files`: the submitted files. `unreadable`: why they could not be read, or ''. */
  async grade(graded: GradedLesson, files: Files, unreadable: string, limits: GradeLimits): Promise<Grade> {
    const none = noPoints(graded)
    if (unreadable !== '') return none(unreadable, UNGRADED)
    if (hasUnlistedGuards(graded.lesson) && !passedByStarter.has(graded)) {
      const { problem, isUngraded, isTransient, checks } = await this.#grade(
        graded,
        buildStarterFiles(graded.lesson),
        limits,
        ONLY_WITHHELD,
      )
      const why = isUngraded && !isTransient ? UNGRADED : TRANSIENT
      if (problem !== '') return none(`the withheld checks could not run on the starter: ${problem}`, why)
      passedByStarter.set(graded, passedOnEverySeed(checks))
    }
    return this.#grade(graded, files, limits)
  }

  /** `only`: as in a CheckRequest. */
  async #grade(graded: GradedLesson, files: Files, limits: GradeLimits, only?: string): Promise<Grade> {
    const none = noPoints(graded)
    let judge: Judge
    try {
      judge = await judgeOf(graded, files, { randomRuns: limits.randomRuns ?? GRADED_RUNS, ...(only && { only }) })
    } catch (error) {
      if (error instanceof MissingPackages) return none(error.message, TRANSIENT)
      if (error instanceof UsageError) return none(wordsOf(error), UNGRADED)
      throw error
    }
    const isNew = this.#graded === 0
    const time = { ...limits, seconds: computeTimeoutSeconds(graded, limits) }
    const given = await this.#run(judge, none, time)
    // An earlier submission may have caused the problem. In a new sandbox, only this one can.
    return given.problem === '' || isNew || limits.ended.aborted ? given : this.#run(judge, none, time)
  }

  /** After any problem, the sandbox is not used again. */
  async #run(judge: Judge, none: NoPoints, { seconds, ended }: GradeLimits): Promise<Grade> {
    const runtime = (this.#runtime ??= createProcessRuntime({
      hasGuests: true,
      givesWay: this.#givesWay,
      // A sandbox is also silent when the machine stalls, so only the time limit decides.
      timeoutSeconds: Infinity,
      onSpawn: (pid) => (this.#pid = pid),
    }))
    const late = Promise.withResolvers<Grade>()
    const stop = (): void => late.resolve(none('grading was interrupted', TRANSIENT))
    const cancel = watchTimeLimit(seconds, this.#readProcessorSeconds, (how) =>
      late.resolve(
        how === 'used-up'
          ? none(`the checks were stopped after ${seconds} s of CPU time`, { stoppedAfter: seconds })
          : none('the machine was too busy to finish the checks. Grade the submission again', TRANSIENT),
      ),
    )
    ended.addEventListener('abort', stop)
    try {
      const judged = judge(runtime).catch((error: unknown) =>
        none(getErrorMessage(error), isOverLimit(getErrorMessage(error)) ? {} : TRANSIENT),
      )
      const given = await Promise.race([judged, late.promise])
      if (given.problem !== '' || ++this.#graded === MAX_GRADES_PER_SANDBOX) this.dispose()
      return given
    } finally {
      cancel()
      ended.removeEventListener('abort', stop)
    }
  }

  /** In a reused sandbox this includes earlier submissions, which is why only a new one can fail the work. */
  readonly #readProcessorSeconds = async (): Promise<number> => (await pidusage(this.#pid!)).ctime / 1000

  dispose(): void {
    this.#runtime?.dispose()
    this.#runtime = null
    this.#graded = 0
  }
}

type Judge = (runtime: SandboxRuntime) => Promise<Grade>

async function judgeOf(
  graded: GradedLesson,
  files: Files,
  options: Pick<CheckRequest, 'randomRuns' | 'only'>,
): Promise<Judge> {
  const { lesson, world } = graded
  if (isSitting(lesson)) {
    const replay = await prepareSittingReplay(graded, files)
    return async (runtime) => gradeOfSitting(await replay(runtime))
  }
  const request = { ...(await buildCheckRequest(graded, files)), ...options }
  const { unseenSeed } = request
  return async (runtime) => {
    const check = (one: CheckRequest) => runtime.check(one, { result: () => {}, log: () => {} }, world ?? undefined)
    const verdict = await withUnseenFailures(await check(request), unseenSeed, async (ids) =>
      check({
        ...(await buildCheckRequest(graded, overlay(lesson.start, lesson.solution))),
        ...options,
        unseenSeed,
        only: toKeywordExpression(ids),
      }),
    )
    return gradeOf(
      lesson,
      withGuards(verdict, listGuardIds(verdict.results, lesson, passedByStarter.get(graded) ?? [])),
    )
  }
}

const gradeOfSitting = (sitting: ReplayedSitting): Grade => ({
  points: sitting.points,
  pointsMax: sitting.pointsMax,
  problem: '',
  sitting,
  checks: sitting.marks.map(({ id, title, skill, points, pointsMax, message, moments }) => ({
    id,
    title: `${skill}: ${title}`,
    seed: sitting.seed,
    outcome: points === pointsMax ? 'passed' : 'failed',
    points: pointsMax,
    hidden: false,
    hint: '',
    hash: sitting.hash,
    message: [message, ...moments.map(({ t, words }) => `(${minutesText(t)}) ${words}`)].join(' '),
  })),
})

function gradeOf(lesson: Lesson, { points, pointsMax, error, results }: Verdict): Grade {
  const checks = results.map((result) => gradedCheck(result, lesson))
  // The judge runs none of the learner's code, so its failure is that of the checks or of the grader.
  if (error !== '') return { points: 0, pointsMax: lesson.points, problem: error, ...UNGRADED, checks }
  const [undecided] = filterUndecided(checks)
  if (undecided) return { points: 0, pointsMax, problem: explainUndecided(undecided), ...UNGRADED, checks }
  const dead = results.find(({ notStarted }) => notStarted)
  const notStarted = dead && { ...dead.notStarted!, message: dead.message }
  return { points, pointsMax, problem: '', ...(notStarted && { notStarted }), checks }
}

/** [GR23] Learners read this, so it says nothing about a hidden check. */
const explainUndecided = ({ hidden, title, message }: GradedCheck): string =>
  `${hidden ? 'a hidden check is undecided.' : `the check “${title}” is undecided. ${message}`} An instructor has to set the points, or correct the check`

function gradedCheck(
  { id, title, seed, outcome, points, guard, cost, hidden, message, hint, hash, cause }: CheckResult,
  { seeds }: Lesson,
): GradedCheck {
  // [G47] Variables would give away the data of a check, or of a seed, that learners may not know.
  const isOpen = !isHidden({ id, hidden }) && seeds.includes(seed)
  return {
    id,
    title,
    seed,
    outcome,
    points,
    ...(guard && { guard, cost }),
    hidden: isHidden({ id, hidden }),
    message,
    hint,
    hash,
    ...(cause && isOpen && { cause }),
  }
}

export async function buildCheckRequest(
  graded: GradedLesson,
  files: Files,
): Promise<CheckRequest & { unseenSeed: number }> {
  const { lesson, seeds, withPackages: provided = (own, lab) => withPackages(null, own, lab) } = graded
  const counted = gradedFiles(lesson, files).files
  const project = buildProject('The submission', counted)
  const learners = gradedLab(lesson, project.lab, readLab(files).lab)
  // Uses only the packages of the lesson's own solution, so that no submission can make the grader fetch and run
  // packages that it names.
  const lab = await provided(overlay(lesson.start, lesson.solution), learners).catch((error: unknown) => {
    throw error instanceof UsageError ? new MissingPackages(wordsOf(error)) : error
  })
  return {
    run: runRequest(project.files, lab, seeds[0] ?? 1, lesson.machinesDiffer),
    checks: lesson.checks,
    seeds,
    isGraded: true,
    unseenSeed: deriveUnseenSeed(counted),
    ...buildExplainOption(buildStarterFiles(lesson)),
    apart: listUntrustedServices(lesson, project.lab, learners, project.files),
  }
}

/**
 * Returns the services that run a file or command that is not the lesson's own. `given`: the lab as the lesson defines
 * it.
 */
export function listUntrustedServices({ start }: Pick<Lesson, 'start'>, given: Lab, lab: Lab, files: Files): string[] {
  const changed = Object.keys(files).filter((file) => !isSameContent(files[file]!, start[file]))
  return lab.services
    .filter((one) => {
      const { name, context, command } = one
      const own = given.services.find((service) => service.name === name)
      if (own?.context !== context || JSON.stringify(own.command) !== JSON.stringify(command)) return true
      return changed.some(
        (file) => context === '' || file.startsWith(`${context}/`) || copiesFile(one, file) || mountsFile(one, file),
      )
    })
    .map(({ name }) => name)
}
