import path from 'node:path'
import type { TimedCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { Lab } from '../../contract/lab.ts'
import { NO_REPORT, type SittingResult, type Task, type WrongRepair } from '../../contract/sitting.ts'
import { messageOf } from '../../lib/error-message.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { OutsideWorld } from '../../contract/world.ts'
import { readLab } from '../../lab/read-lab.ts'
import { rolloutRestart } from '../../course/sitting/cluster.ts'
import { planWith, timed, withValues, type Plan, type SittingLesson } from '../../course/sitting/plan.ts'
import { deploying, play, type Stage } from '../../course/sitting/play.ts'
import { resultOf } from '../../course/sitting/result.ts'
import { endOf } from '../../course/sitting/ending.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import { archiveOf } from '../editions/archive.ts'
import { archiveEditions, editionsOf } from '../editions/course.ts'
import { UsageError } from '../errors.ts'
import { withPackagesSaid } from '../packages/provide.ts'
import { sayOnce } from '../print.ts'
import { newRunId } from '../run-request.ts'
import { noCache, type Cache, type Found } from './result-cache.ts'
import type { VariantReport } from './variant-report.ts'
import type { Workers } from './workers.ts'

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
  flaws(result: SittingResult): string[]
}

interface Choice {
  mutant?: string
  solution?: boolean
  seeds?: number[]
  fix?: boolean
  results?: Cache
}

type Loaded = LoadedLesson & { lesson: SittingLesson }

/**
 * [Z7] Proves a drill or an exam: the model solutions get every point, restarts repair nothing, and no wrong repair
 * counts. `--mutant` names a task, one of its wrong repairs as TASK/NAME, or ALL_TASKS; or several, with commas.
 */
export async function checkSitting(
  dir: string,
  loaded: Loaded,
  world: OutsideWorld | null,
  options: Choice,
  workers: Workers,
): Promise<Promise<VariantReport>[]> {
  const course = loaded.chosenBy ?? dir
  const note = options.fix ? await archiveEditions(course, [loaded.lesson]) : await archiveNote(course, loaded.lesson)
  if (note !== '') sayOnce(note)
  const candidates = (options.mutant?.split(',') ?? [undefined])
    .flatMap((mutant) => candidatesOf(loaded, { ...options, mutant }))
    .filter(({ kind }) => !options.solution || kind === 'solution')
  return candidates.map((candidate) =>
    workers.run((runtime) => {
      const { plan, commands } = candidate
      return judge(candidate, async () => {
        const lab = await labOf(plan, dir)
        return (options.results ?? noCache)({ dir: path.resolve(dir), plan, commands, lab }, world, (outside) =>
          sit(candidate, { runtime, lab, world: outside ?? undefined, newId: newRunId }),
        )
      })
    }, dir),
  )
}

/** [Z15] A task can change the Compose file, so the lab is read from the drawn files, as the page and the grader do. */
function labOf({ files }: Plan, dir: string): Promise<Lab> {
  const { lab, problems } = readLab(files)
  if (lab === null) throw new Error(problems.map(({ file, message }) => `${file}: ${message}`).join('\n'))
  return withPackagesSaid(dir, files, lab)
}

/** [Z10] Tells the author if sittings of the lesson as it is now could not be graded after its next change. */
async function archiveNote(dir: string, lesson: SittingLesson): Promise<string> {
  const { current, archived } = await editionsOf(lesson, dir)
  if (archived.some(({ id }) => id === current)) return ''
  return (
    `${archiveOf(dir)} does not have this edition of ${lesson.id} yet. Its sittings need it to be graded after ` +
    'the lesson has changed. `faultline build` adds it, and so does `faultline check --fix`.'
  )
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
      `${lesson.id} has no task "${mutant}". It has: ${lesson.sitting.tasks.map(({ name }) => name).join(', ')}`,
    )
  // A sitting with several tasks is proved with all of them at once, so that none can hide or break another.
  const groups = lesson.sitting.count === 1 ? tasks.map((task) => [task]) : tasks.length === 0 ? [] : [tasks]
  const planFor = (some: Task[], seed: number): Plan =>
    planWith({ ...lesson, sitting: { ...lesson.sitting, count: some.length } }, seed, some)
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
    commands: deploying(
      plan,
      plan.tasks.map(({ mailed, solution }) => ({ t: mailed + THINKING, hunks: solution })),
    ),
    flaws: ({ marks }) =>
      marks.flatMap(({ id, title, points, pointsMax, message, moments }) => {
        if (points < pointsMax)
          return [[`${title}: ${message}`, ...moments.map(({ t, words }) => `${minutesText(t)} ${words}`)].join('\n')]
        return plan.tasks.some(({ name }) => name === id) && !moments.some(({ words }) => words.startsWith('It began'))
          ? [`${id}: its probe had not failed when the mail came`]
          : []
      }),
  }
}

function restarts(plan: Plan): Candidate {
  return {
    kind: 'starter',
    name: nameOf('restarts for', plan),
    plan,
    commands: plan.rules.services.map(({ name, inCluster }, i) =>
      timed(lastMail(plan) + THINKING + i, inCluster ? rolloutRestart(name, name) : { type: 'restart', process: name }),
    ),
    flaws: (result) => [
      ...plan.tasks
        .filter(({ name }) => isRepaired(result, name))
        .map(({ name }) => `${name} counts as repaired, although the candidate has only restarted the services`),
      ...(plan.tasks.length > 1 && !keepsPromises(result)
        ? [`a task breaks a promise, so nobody passes who leaves it out\n${lastWords(result, 'promises')}`]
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
    commands: deploying(plan, [{ t: lastMail(plan) + THINKING, hunks: withValues(hunks, plan.tasks[0]!.drawn) }]),
    flaws: (result) =>
      isRepaired(result, task) && keepsPromises(result)
        ? [`tasks/${task}/wrong/${name}.diff counts as a repair: let the probe notice it`]
        : [],
  }
}

/** The result of a candidate, and the first process that ended although nobody had asked for it. */
interface Sat {
  result: SittingResult
  ends: string[]
}

async function sit({ plan, commands }: Candidate, stage: Stage): Promise<Sat> {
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
  const log = await play(plan, commands, endOf(handedIn), stage, watch)
  const result = resultOf(plan, log, { handedIn, report: plan.tasks[0]!.report ?? NO_REPORT })
  return { result, ends: ends.slice(0, 1) }
}

async function judge({ kind, name, plan, flaws }: Candidate, find: () => Promise<Found<Sat>>): Promise<VariantReport> {
  const started = performance.now()
  const common = () => ({ kind, name, wallMs: Math.round(performance.now() - started), results: [] })
  try {
    const found = await find()
    const { result, ends } = found.value
    const problems = [...ends, ...flaws(result)]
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
      summary: 'could not be played',
      problems: [messageOf(error)],
      points: 0,
      pointsMax: 0,
    }
  }
}
