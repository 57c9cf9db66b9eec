import * as z from 'zod/mini'
import { timedCommandSchema } from './commands.ts'
import { filesSchema } from './files.ts'
import type { Lab } from './lab.ts'

export { DEFAULT_EPOCH, DEFAULT_LIMITS } from './run-defaults.ts'

const limitsSchema = z.object({
  /** Virtual ns after which the run ends. */
  virtualTime: z.number(),
  /** For the replay of a run that was stopped at that time: the events that it had logged, without its end. */
  stoppedAfter: z.optional(z.number()),
  events: z.number(),
  /** Steps at one instant after which the run counts as a livelock. */
  stepsPerInstant: z.number(),
  /** These two have the meaning of their namesakes in LIMITS. */
  output: z.number(),
  memory: z.number(),
})
export type Limits = z.infer<typeof limitsSchema>

export const runRequestSchema = z.object({
  runId: z.string(),
  /** The workspace: paths relative to the lesson's root. */
  files: filesSchema,
  lab: z.custom<Lab>((v) => typeof v === 'object' && v !== null && Array.isArray((v as Lab).services)),
  seed: z.int(),
  epoch: z.number(),
  /** [T7] Whether each process has its own hash seed, uptime and so on. Whatever stores a run has to store this. */
  machinesDiffer: z.optional(z.boolean()),
  /** Recorded commands to replay. */
  commands: z.array(timedCommandSchema),
  limits: limitsSchema,
  /** The run never returns to an earlier moment, so nothing is kept for that, and no spare engine is started for it. */
  forwardOnly: z.optional(z.boolean()),
  /** No virtual time passes until a pace is set, however late that arrives. */
  startsPaused: z.optional(z.boolean()),
  /** Untrusted services of a run that is watched: see CheckRequest. */
  apart: z.optional(z.array(z.string())),
})
export type RunRequest = z.infer<typeof runRequestSchema>
