import type { TimedCommand, WorldCommand } from '../../contract/commands.ts'
import { computeFileEdits, type FileEdits, type Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { ServiceFolder, SittingRules, Task } from '../../contract/sitting.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { fillDrawnValues } from '../../contract/lesson-variants.ts'
import { clusterDeployment, rolloutRestart } from './cluster.ts'
import { seededRandom, drawTasks, filterActiveTasks, shuffleTasks } from './draw-tasks.ts'
import { applyHunks } from '../diff/apply-diff.ts'
import { computeSittingEnd } from './ending.ts'

export const MINUTE: Ns = 60 * SECOND
/** The platform runs well for so long before the first task begins. */
const QUIET_START: Ns = 20 * SECOND
/** The mail comes so long after the trouble, so that the panels already show it. */
const NOTICED: Ns = 20 * SECOND
/** The first release comes so long after its task has begun, so that the probe is already watching. */
const FIRST_RELEASE: Ns = 2 * SECOND
export const DAILY_MINUTES = 10

export type SittingLesson = Pick<Lesson, 'id' | 'minutes' | 'start' | 'machinesDiffer'> & { sitting: SittingRules }
export const isSitting = <L extends Pick<Lesson, 'sitting'>>(lesson: L): lesson is L & { sitting: SittingRules } =>
  lesson.sitting !== undefined

export interface PlannedTask extends Task {
  /** From 1, in the order of arrival. The witness knows the task by it. */
  number: number
  begins: Ns
  mailed: Ns
  /** The drawn values by their names. */
  drawn: Record<string, string>
}

/** Everything that a seed decides. */
export interface Plan {
  seed: number
  rules: SittingRules
  machinesDiffer: boolean
  limit: Ns
  tasks: PlannedTask[]
  /** The platform as the candidate gets it. */
  platform: Files
  /** The same with the witness's probes. */
  files: Files
  /** The colleagues' deployments, followed by the releases of pipelines. */
  script: TimedCommand[]
}

/** [Z1] Draws a sitting. `day` makes it the incident of that day. */
export function planSitting(lesson: SittingLesson, { seed, day }: { seed: number; day?: string | undefined }): Plan {
  const { sitting } = lesson
  if (day === undefined) return planWithTasks(lesson, seed, drawTasks(sitting, seed))
  const task = taskOfDay(filterActiveTasks(sitting.tasks), day)
  return planWithTasks({ ...lesson, minutes: DAILY_MINUTES, sitting: { ...sitting, count: 1, report: false } }, seed, [
    // Otherwise every repair would count as quick.
    { ...task, minutes: Math.min(task.minutes, DAILY_MINUTES / 2) },
  ])
}

export const seedOfDay = (day: string): number => Number(day.replaceAll('-', ''))

/**
 * A sitting with these tasks, in this order. Throws a PatchError if they do not fit together. Archived editions are
 * planned here too, so a time or a value that is to change has to become part of the edition first.
 */
export function planWithTasks(lesson: SittingLesson, seed: number, chosen: readonly Task[]): Plan {
  const { minutes, start, sitting, machinesDiffer = true } = lesson
  const tasks = chosen.map((task, i): PlannedTask => {
    const drawn = Object.fromEntries(
      Object.entries(task.draw).map(([name, values]) => [
        name,
        values[seededRandom(seed, task.name, name) % values.length]!,
      ]),
    )
    const begins = QUIET_START + Math.round(i * sitting.every * MINUTE)
    return { ...withValues(task, drawn), number: i + 1, begins, mailed: begins + NOTICED, drawn }
  })
  const rules = { ...sitting, services: [...sitting.services, ...tasks.flatMap(({ services = [] }) => services)] }
  const platform = applyHunks(
    start,
    tasks.flatMap(({ bug }) => bug),
  )
  const { folder } = rules.witness
  const files = {
    ...platform,
    ...Object.fromEntries(tasks.map(({ number, probe }) => [`${folder}/task_${number}.py`, probe])),
    [`${folder}/tasks.json`]: JSON.stringify(tasks.map(({ number, begins }) => ({ number, begins: begins / SECOND }))),
  }
  const limit = minutes * MINUTE
  const script = [
    ...tasks.flatMap(({ deploy, begins }) =>
      buildDeployCommands(computeFileEdits(platform, applyHunks(platform, deploy)), rules.services, begins - SECOND),
    ),
    ...tasks.flatMap((task) => scheduleReleases(task, computeSittingEnd(limit))),
  ]
  return { seed, rules, machinesDiffer, limit, tasks, platform, files, script }
}

/** [Z18] Releases go on to the very end, because the candidate can hand in at any moment. */
export function scheduleReleases({ releases, begins, number }: PlannedTask, end: Ns): TimedCommand[] {
  if (releases === undefined) return []
  const [first, every] = [begins + FIRST_RELEASE, releases.every * SECOND]
  return Array.from({ length: Math.ceil((end - first) / every) }, (_, i) =>
    toTimedCommand(first + i * every, rolloutRestart(releases.deployment, `release-${number}-${i + 1}`)),
  )
}

/** Values are words or numbers, so they can be put into all texts at once. */
export const withValues = <T>(value: T, drawn: Record<string, string>): T =>
  JSON.parse(fillDrawnValues(JSON.stringify(value), drawn)) as T

/** A command that comes after everything else at its moment. */
export const toTimedCommand = (t: Ns, command: TimedCommand['command']): TimedCommand => ({
  t,
  step: Number.MAX_SAFE_INTEGER,
  command,
})

/**
 * Restarts each service whose files change, and then deploys to the cluster. Each command has a moment of its own, so
 * that no other command can come between two of one moment.
 */
export function buildDeployCommands(edits: FileEdits, services: readonly ServiceFolder[], t: Ns): TimedCommand[] {
  const restarts = services
    .filter(({ inCluster }) => !inCluster)
    .flatMap(({ name, folder }): WorldCommand[] => {
      const files = Object.entries(edits).filter(([path]) => path.startsWith(`${folder}/`))
      return files.length === 0 ? [] : [{ type: 'restart', process: name, files: Object.fromEntries(files) }]
    })
  let ids = 0
  return [...restarts, ...clusterDeployment(edits, services, () => `deploy-${t}-${++ids}`)].map((command, i) =>
    toTimedCommand(t + i * MS + 1, command),
  )
}

/** Each task has its day before any comes again. */
function taskOfDay(tasks: readonly Task[], day: string): Task {
  const days = Math.floor(Date.parse(day) / 86_400_000)
  const round = (number: number): Task[] => shuffleTasks(tasks, number, 'day')
  const number = Math.floor(days / tasks.length)
  const order = round(number)
  // The first of a round must not be yesterday's.
  if (order.length > 2 && order[0] === round(number - 1).at(-1)) [order[0], order[1]] = [order[1]!, order[0]!]
  return order[days % tasks.length]!
}
