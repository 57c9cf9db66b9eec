import * as z from 'zod/mini'
import { timedCommandSchema } from './commands.ts'

/**
 * A sitting is one run of a platform against the clock: a drill or an exam. Tasks are drawn from a seed and arrive by
 * mail. A witness inside the lab says what customers feel, and the result is a function of the log (docs/teaching/SITTINGS.md).
 */
export interface SittingRules {
  /** How many tasks are drawn. */
  count: number
  /** [Z14] Every sitting has one task of each of these kinds. */
  always?: string[] | undefined
  /** [Z19] At most so many tasks of a sitting bring services of their own. */
  tasksWithServices?: number | undefined
  /** Minutes between two tasks. */
  every: number
  /** Minutes of pause in all; null if there is no limit. */
  pause: number | null
  /** The share of the points that passes, from 0 to 1. */
  pass: number
  /** How often the witness may see a promise broken before points are lost. */
  budget: number
  /** The candidate writes a report on the first task. */
  report: boolean
  /** The incident of the day is drawn from these tasks. */
  daily: boolean
  /** The result shows the model solutions. If not, the page does not get them. */
  solutions: boolean
  /** Whoever passes gets a badge for this sitting alone, with their result by skill. */
  badge: boolean
  /** [G23] Doing no harm earns points only together with a repair. */
  guards?: true
  witness: ServiceFolder
  /** The services whose code belongs to the candidate. A plan's rules include those that its tasks bring. */
  services: ServiceFolder[]
  tasks: Task[]
  /** Only for an archived edition: what its marks were worth. */
  worth?: MarkPoints
}

/** The points for each kind of mark. */
export type MarkPoints = Record<'repaired' | 'inTime' | 'promises' | 'budget' | 'service' | 'lines', number>

/** [Z9] What a site was built from. */
export interface SiteVersions {
  faultline: string
  course: string
}

/** A service with the folder of its code. */
export interface ServiceFolder {
  name: string
  folder: string
  /** [Z17] Set for a Deployment in the cluster. `folder` is that of its image. */
  inCluster?: true | undefined
}

/** A change at one place of a file. `before` is null for a new file, and `after` for one that is deleted. */
export interface Hunk {
  path: string
  before: string | null
  after: string | null
}

export interface Task {
  name: string
  /** What has to be true in the end. The candidate reads it only in the result. */
  title: string
  skill: string
  /** One of the kinds in the rules' `always`. */
  kind?: string | undefined
  /** The day on which it was added. */
  added?: string | undefined
  /** [Z16] Set if it is no longer drawn. */
  retired?: string | undefined
  mail: { from: string; subject: string; text: string }
  /** A repair within so many minutes after the mail earns a further point. */
  minutes: number
  /** Values that differ between sittings. Each text of the task names them as drawn_NAME. */
  draw: Record<string, string[]>
  /** In the platform from the beginning: what the task brings along, and its bug. */
  bug: Hunk[]
  /** [Z15] The services that `bug` adds to the platform. */
  services?: ServiceFolder[] | undefined
  /** Deployed by a colleague when the task begins. */
  deploy: Hunk[]
  /** [Z18] From the task's beginning, a pipeline replaces the pods of this Deployment every so many seconds. */
  releases?: { deployment: string; every: number } | undefined
  solution: Hunk[]
  /** Python for the witness. */
  probe: string
  /** The model answer, if there is a report. */
  report?: Report
}

export const REPORT_LINES = ['service', 'felt', 'cause', 'repair', 'prevention'] as const
export type Report = Record<(typeof REPORT_LINES)[number], string>
export const NO_REPORT: Readonly<Report> = { service: '', felt: '', cause: '', repair: '', prevention: '' }
export const MAX_REPORT_LINE_LENGTH = 1000

/** A repair that must not count. Only `faultline check` knows it. */
export interface WrongRepair {
  task: string
  name: string
  hunks: Hunk[]
}

/** The name of a sitting among the files that a candidate hands in. */
export const SITTING_FILE = 'sitting.json'
export const MAX_SITTING_SEED = 999_999_999

const time = z.number().check(z.minimum(0))
const version = z.string().check(z.regex(/^[\w.+-]{1,64}$/))
const line = z.string().check(z.maxLength(MAX_REPORT_LINE_LENGTH))

/** All that a candidate has done. With the lesson, it replays the sitting. */
export const sittingRecordSchema = z.object({
  format: z.literal('faultline-sitting'),
  version: z.literal(1),
  lesson: z.string(),
  /** Digest of the files and deployments that were drawn. */
  edition: z.string(),
  seed: z.int().check(z.minimum(0), z.maximum(MAX_SITTING_SEED)),
  /** For the incident of the day: its date. */
  day: z.optional(z.string().check(z.regex(/^\d{4}-\d\d-\d\d$/))),
  /** The candidate's own, without the colleagues' deployments. */
  commands: z.array(timedCommandSchema),
  /** Virtual ns; null while the sitting goes on. */
  handedIn: z.nullable(time),
  report: z.object({ service: line, felt: line, cause: line, repair: line, prevention: line }),
  /** The hash of the log as the candidate's page had it; '' until the end. */
  hash: z.string(),
  /** The site on which the sitting was handed in, and the id of its edition. Faultline 0.1.0 did not record them. */
  versions: z.optional(z.object({ faultline: version, course: version, edition: version })),
  /** Only in a file that a school has assembled, and only if it gave extra time. */
  extraMinutes: z.optional(z.int().check(z.minimum(1))),
})
export type SittingRecord = z.infer<typeof sittingRecordSchema>

/** An event that decided something, with what it means. */
export interface Moment {
  seq: number
  t: number
  words: string
}

/** One line of a result. */
export interface Mark {
  id: string
  title: string
  skill: string
  points: number
  pointsMax: number
  /** What was seen. */
  message: string
  moments: Moment[]
}

interface SkillResult {
  name: string
  points: number
  pointsMax: number
}

export interface SittingResult {
  passed: boolean
  /** Why, in a sentence. */
  reason: string
  points: number
  pointsMax: number
  skills: SkillResult[]
  marks: Mark[]
}
