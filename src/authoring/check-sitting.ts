import type { TimedCommand } from '../contract/commands.ts'
import type { LabEvent } from '../contract/events.ts'
import type { LoadedLesson } from '../contract/lesson.ts'
import type { Lab } from '../contract/lab.ts'
import { NO_REPORT, type SittingResult, type Task, type WrongRepair } from '../contract/sitting.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import { SECOND, type Ns } from '../lib/time.ts'
import { readLab } from '../lab/read-lab.ts'
import { rolloutRestart } from '../course/sitting/cluster.ts'
import { planWithTasks, toTimedCommand, withValues, type Plan, type SittingLesson } from '../course/sitting/plan.ts'
import { buildCandidateCommands, playSitting, type PlayContext } from '../course/sitting/play.ts'
import { scoreSitting } from '../course/sitting/score.ts'
import { computeSittingEnd } from '../course/sitting/ending.ts'
import { minutesText } from '../course/sitting/action-text.ts'
import { UsageError } from '../contract/usage-error.ts'
import { newRunId } from '../runtime/run-request.ts'
import { noCache, type Cache, type CacheResult } from './cache-port.ts'
import type { VariantReport } from './variant-report.ts'
import type { LessonHost } from './lesson-host.ts'

/** Here the tasks come this many minutes apart, because nobody has to think. */
const EVERY = 0.25
/** How long after a mail a candidate acts. */
const THINKING: Ns = 5 * SECOND

/** As the value of `--mutant`, it chooses the two sittings that have every task. */
const ALL_TASKS = 'all-tasks'

/** A candidate, and what is wrong with the lesson if they get this result. */
interface Candidate {
  kind: VariantReport['kind']
  name: string
  plan: Plan
  commands: TimedCommand[]
  flaws(result: SittingResult, unbroken: string[]): string[]
}

interface Choice {
  mutant?: string
  solution?: boolean
  seeds?: number[]
  results?: Cache
}

type Loaded = LoadedLesson & { lesson: SittingLesson }

/**
 * [Z7] Proves a drill or an exam: the model solutions get every point, restarts repair nothing, and no wrong repair
 * counts. `--mutant` names a task, one of its wrong repairs as TASK/NAME, or ALL_TASKS; or several, with commas.
 */
export function checkSitting(host: LessonHost, loaded: Loaded, options: Choice): Promise<VariantReport>[] {
  const candidates = (options.mutant?.split(',') ?? [undefined])
    .flatMap((mutant) => candidatesOf(loaded, { ...options, mutant }))
    .filter(({ kind }) => !options.solution || kind === 'solution')
  return candidates.map((candidate) =>
    host.inSandbox((runtime) => {
      const { plan, commands } = candidate
      return judge(candidate, async () => {
        const lab = await labOf(plan, host)
        return (options.results ?? noCache)({ lesson: host.id, plan, commands, lab }, host.world, (outside) =>
          sit(candidate, { runtime, lab, world: outside ?? undefined, newId: newRunId }),
        )
      })
    }),
  )
}

/** [Z15] A task can change the Compose file, so the lab is read from the drawn files, as the page and the grader do. */
function labOf({ files }: Plan, host: LessonHost): Promise<Lab> {
  const { lab, problems } = readLab(files)
  if (lab === null) throw new Error(problems.map(({ file, message }) => `${file}: ${message}`).join('\n'))
  return host.withPackages(files, lab)
}

function candidatesOf(
  { lesson: given, wrongRepairs = [] }: Loaded,
  { mutant, seeds = given.seeds }: Choice,
): Candidate[] {
  const lesson = { ...given, sitting: { ...given.sitting, every: EVERY } }
  const tasks = lesson.sitting.tasks.filter(({ name }) => mutant === undefined || [name, ALL_TASKS].includes(mutant))
  const wrong = wrongRepairs.filter(
    ({ task, name }) => mutant === undefined || [task, `${task}/${name}`].includes(mutant),
  )
  if (tasks.length + wrong.length === 0)
    throw new UsageError(
      `${lesson.id} has no task "${mutant}". Its tasks are: ${lesson.sitting.tasks.map(({ name }) => name).join(', ')}`,
    )
  // A sitting with several tasks is proved with all of them at once, so that none can hide or break another.
  const groups = lesson.sitting.count === 1 ? tasks.map((task) => [task]) : tasks.length === 0 ? [] : [tasks]
  const planFor = (some: Task[], seed: number): Plan =>
    planWithTasks({ ...lesson, sitting: { ...lesson.sitting, count: some.length } }, seed, some)
  return seeds.flatMap((seed) => [
    ...groups.flatMap((group) => [restarts(planFor(group, seed)), model(planFor(group, seed))]),
    ...wrong.map((repair) =>
      wrongly(
        planFor(
          lesson.sitting.tasks.filter(({ name }) => name === repair.task),
          seed,
        ),
        repair,
      ),
    ),
  ])
}

const nameOf = (who: string, { tasks, seed }: Plan): string =>
  `${who} ${tasks.length === 1 ? tasks[0]!.name : 'all tasks'}, seed ${seed}`
const lastMail = ({ tasks }: Plan): Ns => tasks.at(-1)!.mailed
const isRepaired = ({ marks }: SittingResult, task: string): boolean =>
  marks.some(({ id, points }) => id === task && points > 0)
const keepsPromises = (result: SittingResult): boolean => isRepaired(result, 'promises')

function model(plan: Plan): Candidate {
  return {
    kind: 'solution',
    name: nameOf('solves', plan),
    plan,
    commands: buildCandidateCommands(
      plan,
      plan.tasks.map(({ mailed, solution }) => ({ t: mailed + THINKING, hunks: solution })),
    ),
    flaws: ({ marks }, unbroken) =>
      marks.flatMap(({ id, title, points, pointsMax, message, moments }) => {
        if (points < pointsMax)
          return [[`${title}: ${message}`, ...moments.map(({ t, words }) => `${minutesText(t)} ${words}`)].join('\n')]
        return unbroken.includes(id) ? [`${id}: its probe had not failed yet when the task's email arrived`] : []
      }),
  }
}

function restarts(plan: Plan): Candidate {
  return {
    kind: 'starter',
    name: nameOf('restarts for', plan),
    plan,
    commands: plan.rules.services.map(({ name, inCluster }, i) =>
      toTimedCommand(
        lastMail(plan) + THINKING + i,
        inCluster ? rolloutRestart(name, name) : { type: 'restart', process: name },
      ),
    ),
    flaws: (result) => [
      ...plan.tasks
        .filter(({ name }) => isRepaired(result, name))
        .map(({ name }) => `${name} counts as repaired, although the candidate has only restarted the services`),
      ...(plan.tasks.length > 1 && !keepsPromises(result)
        ? [`a task breaks a promise, so anyone who skips that task cannot pass\n${lastWords(result, 'promises')}`]
        : []),
    ],
  }
}

const lastWords = ({ marks }: SittingResult, id: string): string =>
  marks.find((mark) => mark.id === id)?.moments.at(-1)?.words ?? ''

function wrongly(plan: Plan, { task, name, hunks }: WrongRepair): Candidate {
  return {
    kind: 'mutant',
    name: `${task}/${name}`,
    plan,
    commands: buildCandidateCommands(plan, [
      { t: lastMail(plan) + THINKING, hunks: withValues(hunks, plan.tasks[0]!.drawn) },
    ]),
    flaws: (result) =>
      isRepaired(result, task) && keepsPromises(result)
        ? [`tasks/${task}/wrong/${name}.diff is accepted as a repair: make the probe reject it`]
        : [],
  }
}

/** The result of a candidate, and the first process that ended although nobody had asked for it. */
interface Outcome {
  result: SittingResult
  ends: string[]
  /** The tasks whose probe never failed. */
  unbroken: string[]
}

async function sit({ plan, commands }: Candidate, stage: PlayContext): Promise<Outcome> {
  const handedIn = lastMail(plan) + THINKING + SECOND
  const ends: string[] = []
  const pods = new Set<string>()
  let stderr = ''
  const watch = (event: LabEvent): void => {
    if (event.kind === 'stderr') stderr = (stderr + event.text).slice(-800)
    // Ending and replacing its pods is a cluster's job.
    if (event.kind === 'cluster.pod') pods.add(event.process)
    if (pods.has(event.process)) return
    if (event.kind === 'process.exit' && !commands.concat(plan.script).some(({ t }) => t === event.t))
      ends.push(`${event.process} ended at ${minutesText(event.t)}: ${event.detail}\n${stderr}`)
  }
  const log = await playSitting(plan, commands, computeSittingEnd(handedIn), stage, watch)
  const result = scoreSitting(plan, log, { handedIn, report: plan.tasks[0]!.report ?? NO_REPORT })
  const unbroken = plan.tasks.filter(({ number }) => log.seen.every(({ task, ok }) => ok || task !== number))
  return { result, ends: ends.slice(0, 1), unbroken: unbroken.map(({ name }) => name) }
}

async function judge(
  { kind, name, plan, flaws }: Candidate,
  find: () => Promise<CacheResult<Outcome>>,
): Promise<VariantReport> {
  const started = performance.now()
  const common = () => ({ kind, name, wallMs: Math.round(performance.now() - started), results: [] })
  try {
    const found = await find()
    const { result, ends, unbroken } = found.value
    const problems = [...ends, ...flaws(result, unbroken)]
    if (problems.length === 0) found.keep()
    const seen = lastWords(result, plan.tasks.find((task) => !isRepaired(result, task.name))?.name ?? 'promises')
    const summary = `${result.points} of ${result.pointsMax} points${seen === '' ? '' : `. ${seen}`}`
    return {
      ...common(),
      ok: problems.length === 0,
      broken: false,
      summary,
      problems,
      points: result.points,
      pointsMax: result.pointsMax,
      cached: found.isCached,
    }
  } catch (error) {
    return {
      ...common(),
      ok: false,
      broken: true,
      summary: 'could not be run',
      problems: [getErrorMessage(error)],
      points: 0,
      pointsMax: 0,
    }
  }
}
