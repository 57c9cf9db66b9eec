import * as z from 'zod/mini'
import { timedCommandSchema } from '../../../contract/commands.ts'
import { fileEditsSchema, filesSchema } from '../../../contract/files.ts'
import { incidentSchema, type Shift } from '../../../contract/incident.ts'

/** The forms in which the browser and backups hold incidents. */

const text = z.string()
/** It becomes part of a key in the browser's storage, and of a file's name. */
const id = text.check(z.regex(/^[\w-]{1,80}$/, 'is not the id of an incident'))
/** In ms since 1970. */
const time = z.number().check(z.minimum(0), z.maximum(8.64e15))

/** How the customers fared with one version of the project. */
const outcomeSchema = z.object({
  /** Why the shift could not be completed; '' if it was. */
  problem: text,
  isHealthy: z.boolean(),
  /** When each came, in ns. */
  customers: z.array(z.object({ t: z.number(), isHurt: z.boolean() })),
  /** What somebody complains of; null if nobody does. */
  symptom: z.nullable(incidentSchema.shape.symptom),
  times: z.object({ triggered: z.number(), cleared: z.number(), ended: z.number() }),
})
export type Outcome = z.infer<typeof outcomeSchema>

export const toOutcome = (shift: Shift): Outcome => outcomeSchema.parse(shift)

export const countHurt = ({ customers }: Outcome): number => customers.filter(({ isHurt }) => isHurt).length

const momentSchema = z.object({ kind: text, t: z.number(), seq: z.optional(z.int()), text })

/** An incident with the release's shift, so that it opens without another run. */
export const preparedSchema = z.object({
  incident: incidentSchema,
  release: outcomeSchema,
  commands: z.array(timedCommandSchema),
  moments: z.array(momentSchema),
})
export type Prepared = z.infer<typeof preparedSchema>

const deploymentSchema = z.object({
  at: time,
  /** From the release's files. */
  edits: fileEditsSchema,
  isRollback: z.boolean(),
  outcome: outcomeSchema,
})
export type Deployment = z.infer<typeof deploymentSchema>

/** The incident that the learner has begun, and what they have done about it. */
export const openIncidentSchema = z.extend(preparedSchema, {
  id,
  lessonId: text,
  /** The project before the release. A later pass, or a correction of the lesson, does not alter it. */
  files: filesSchema,
  /** The project is the model solution, not the learner's own. */
  isModel: z.boolean(),
  began: time,
  deployments: z.array(deploymentSchema),
  accused: z.nullable(z.int()),
  tests: text,
  hints: z.int(),
})
export type OpenIncident = z.infer<typeof openIncidentSchema>

/** A line of the log of incidents. */
export const logEntrySchema = z.object({
  id,
  lessonId: text,
  isModel: z.boolean(),
  began: time,
  ended: time,
  cause: z.object({ id: text, kind: text, name: text }),
  points: z.number(),
  /** The customers have recovered, and the guilty change was named. */
  isResolved: z.boolean(),
})
export type LogEntry = z.infer<typeof logEntrySchema>

const diffSchema = z.array(
  z.object({ path: text, lines: z.array(z.object({ sign: z.enum([' ', '+', '-', '⋯']), text, number: z.int() })) }),
)
export type FileDiffs = z.infer<typeof diffSchema>

/** Everything that a post-mortem shows. It needs neither the lesson nor the project. */
export const postMortemSchema = z.extend(logEntrySchema, {
  /** The milestone's title. */
  project: text,
  symptom: incidentSchema.shape.symptom,
  trigger: text,
  explanation: text,
  /** The id of the lesson that teaches the cause. */
  taughtIn: text,
  moments: z.array(momentSchema),
  release: outcomeSchema,
  deployments: z.array(z.omit(deploymentSchema, { edits: true })),
  change: z.object({ title: text, diff: diffSchema }),
  /** The learner's last deployment, unless that was a rollback. */
  repair: diffSchema,
  tests: text,
  marks: z.array(z.object({ title: text, points: z.number(), max: z.number(), reason: text })),
  words: z.object({ summary: text, prevention: text }),
  /** The path of a link to the release's shift; '' if there is none. */
  replay: text.check(z.regex(/^(\/run\/[\w.~-]+)?$/, 'is not a link to a run')),
})
export type PostMortem = z.infer<typeof postMortemSchema>
