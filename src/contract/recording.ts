import * as z from 'zod/mini'
import { labEventSchema } from './events.ts'
import { runRequestSchema } from './run.ts'

/** The most steps of a recording, and the most rounds of a loop that are recorded while it waits for nothing. */
export const RECORDING_LIMITS = { steps: 20_000, rounds: 200 }

/** Asks for the lines that a run has executed (SPEC DB1). */
export const recordRequestSchema = z.object({
  /** With all of its commands. */
  run: runRequestSchema,
  /** The number of events that the sender has seen, and their hash. A replay with another hash is refused. */
  events: z.int(),
  hash: z.string(),
  /** The virtual time to record. It may reach beyond the events that the sender has seen. */
  since: z.number(),
  until: z.number(),
  /** Files of the run that the learner may not see. No process that has one is recorded. */
  hidden: z.array(z.string()),
})
export type RecordRequest = z.infer<typeof recordRequestSchema>

/** An expression to evaluate at one step of a recording, or whenever a line of one of its sources runs. */
export const probeSchema = z.union([
  z.object({ expression: z.string(), step: z.int() }),
  z.object({ expression: z.string(), source: z.int(), line: z.int() }),
])
export type Probe = z.infer<typeof probeSchema>

/** One run of a function. `source`, `caller` and a step's `call` are indexes into the lists of the recording. */
const callSchema = z.object({
  process: z.string(),
  name: z.string(),
  source: z.int(),
  /** The step that called it or created its task; -1 if that was a library. */
  caller: z.int(),
})
export type RecordedCall = z.infer<typeof callSchema>

/** [DB12] One evaluation of the condition of an `if`, `elif` or `while`. */
export const conditionSchema = z.object({
  /** Its first and last line. */
  from: z.int(),
  to: z.int(),
  /** What it reads: the line, the expression, and a `Value` as JSON. */
  values: z.array(z.tuple([z.int(), z.string(), z.string()])),
  /** Null if it raised an exception, or if its end was not recorded. */
  outcome: z.nullable(z.boolean()),
})
export type RecordedCondition = z.infer<typeof conditionSchema>

const stepSchema = z.object({
  call: z.int(),
  line: z.int(),
  /** A `line` is about to run. `skip`: it has run so often that its further rounds at this instant are left out. */
  kind: z.enum(['line', 'return', 'raise', 'skip']),
  t: z.number(),
  /** The length of the log when the step ran. */
  events: z.int(),
  /**
   * The variables that differ from the previous step of the call, each a `Value` as JSON, or null if it was deleted.
   * The name of a global starts with a dot.
   */
  changes: z.array(z.tuple([z.string(), z.nullable(z.string())])),
  /** What was returned or raised, in the same form. */
  result: z.optional(z.string()),
  /** The condition that begins at this step. */
  condition: z.optional(conditionSchema),
  /** What the process was working on: see `WorkedOn`. */
  work: z.optional(z.tuple([z.number(), z.number()])),
  /** The connections on which the line has sent data, with the time of each send. */
  sends: z.optional(z.array(z.tuple([z.number(), z.number()]))),
  /** What the line has handed to a library that sends from a task of its own. */
  hands: z.optional(z.enum(['message', 'grpc'])),
})
export type RecordedStep = z.infer<typeof stepSchema>

export const recordingSchema = z.object({
  /** The files as they were when they ran. One that was edited during the run appears once for each version. */
  sources: z.array(z.object({ path: z.string(), text: z.string() })),
  calls: z.array(callSchema),
  /** In the order in which they ran. */
  steps: z.array(stepSchema),
  /** The events after those that the sender has seen. */
  later: z.array(labEventSchema),
  /** Where the recording of a process ends early, because it reached the limit or its replay differed from the run. */
  gaps: z.array(z.object({ process: z.string(), t: z.number(), reason: z.enum(['limit', 'diverged']) })),
})
export type Recording = z.infer<typeof recordingSchema>

export const probeResultSchema = z.object({
  values: z.array(z.object({ step: z.int(), value: z.string(), isError: z.boolean() })),
  /** The expression has changed what the program did afterwards, so later values are missing. */
  hasDiverged: z.boolean(),
})
export type ProbeResult = z.infer<typeof probeResultSchema>

/** A value as a tree of text. `more`: how many items are left out. */
export interface Value {
  text: string
  items?: [name: string, value: Value][] | undefined
  more?: number | undefined
}
