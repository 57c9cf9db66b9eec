import * as z from 'zod/mini'
import { busMessageSchema, busReplaySchema } from '../../contract/bus.ts'

/**
 * The requests of the judge's Python (python/faultline/lab/wire.py). Each is one JSON text and gets one JSON answer.
 * The judge runs an instructor's code, so each request is validated before use.
 */
const checkSchema = z.object({
  id: z.string(),
  title: z.string(),
  seed: z.int(),
  points: z.number().check(z.minimum(0)),
  hidden: z.boolean(),
  hint: z.string(),
  /** The run whose data comes from the request's `unseenSeed`. `seed` is that of its world. */
  unseen: z.optional(z.boolean()),
  isGenerated: z.optional(z.literal(true)),
})
export type Check = z.infer<typeof checkSchema>

const error = 'must be a number of seconds from 0 to 1,000,000'
const seconds = z.number({ error }).check(z.minimum(0, { error }), z.maximum(1e6, { error }))
const textFiles = z.record(z.string(), z.string())
const httpShape = {
  method: z.string(),
  url: z.string(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string(),
  timeout: seconds,
}
const name = z.string()
const few = 'must be a whole number from 0 to 5'
const count = z.int({ error: few }).check(z.minimum(0, { error: few }), z.maximum(5, { error: few }))
const plainRequest = z.object({
  method: z.string(),
  url: z.string(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string(),
})

const judgeRequestSchema = z.discriminatedUnion('op', [
  // the course of a session
  z.object({ op: z.literal('collected'), checks: z.array(checkSchema) }),
  z.object({ op: z.literal('broken'), message: z.string() }),
  z.object({ op: z.literal('alive') }),
  /** All checks are collected, and none has run. */
  z.object({ op: z.literal('ready') }),
  z.object({ op: z.literal('next') }),
  z.extend(checkSchema, { op: z.literal('started') }),
  z.extend(checkSchema, {
    op: z.literal('finished'),
    outcome: z.enum(['passed', 'failed', 'error', 'skipped']),
    message: z.string(),
    explanation: z.string(),
    promise: z.optional(z.string()),
    /** `seq` of the answers that the failing check was examining. */
    looked_at: z.array(z.int()),
  }),
  /** [G87] The check may still fail, but it can no longer pass. */
  z.object({ op: z.literal('undecided'), reason: z.string() }),
  z.object({ op: z.literal('unseen_seed') }),
  // the world of a check
  z.object({ op: z.literal('open'), seed: z.int() }),
  /** `files`: the files of a service that the check provides, identified by `name`. */
  z.object({
    op: z.literal('experiment'),
    seed: z.int(),
    file: z.string(),
    name: z.string(),
    files: z.record(z.string(), z.string()),
  }),
  /** Tests that the learner has written, for the learner's services; `files` and `name` as above. */
  z.object({
    op: z.literal('run_tests'),
    seed: z.int(),
    file: z.string(),
    name: z.string(),
    files: z.record(z.string(), z.string()),
  }),
  /** Searches, whose worlds the check looks at one by one. */
  z.object({
    op: z.literal('every_order'),
    seed: z.int(),
    requests: z.array(plainRequest),
    setup: z.array(plainRequest),
    within: seconds,
    recovery: seconds,
    crashes: count,
    reorders: count,
    crash: z.nullable(z.array(name)),
    most: z.int().check(z.minimum(1), z.maximum(100_000)),
  }),
  z.object({ op: z.literal('random_faults'), seed: z.int(), seconds, crash: z.nullable(z.array(name)) }),
  z.object({ op: z.literal('next_world') }),
  /** Remembers the present world by a name, to show it in the end if the check fails. */
  z.object({ op: z.literal('keep_world'), name: z.string() }),
  z.object({ op: z.literal('show_world'), name: z.string() }),
  /** Unit tests for rules. `text`: of a file that the check brings; null for one of the learner's. */
  z.object({ op: z.literal('test_rules'), file: z.string(), text: z.nullable(z.string()) }),
  /** `files` replace the learner's for this build. */
  z.object({ op: z.literal('image'), folder: z.string(), files: z.record(z.string(), z.string()) }),
  z.object({ op: z.literal('sleep'), seconds }),
  z.object({ op: z.literal('kubectl'), args: z.array(z.string()), files: textFiles }),
  z.object({
    op: z.literal('deploy'),
    ...httpShape,
    commands: z.array(z.array(z.string())),
    files: textFiles,
    /** Stop at a command that fails. */
    check: z.boolean(),
    every: seconds,
    within: seconds,
    after: seconds,
  }),
  z.object({
    op: z.literal('send'),
    ...httpShape,
    /** The number of requests; null: as many as fit into `seconds`. */
    times: z.nullable(z.int().check(z.minimum(1), z.maximum(100_000))),
    every: seconds,
    seconds,
  }),
  z.object({ op: z.literal('at_once'), requests: z.array(z.object(httpShape)) }),
  /** Generated traffic begins. Its requests are sent without waiting, until `drain` waits for those that are awaited. */
  z.object({ op: z.literal('generate') }),
  z.object({ op: z.literal('dispatch'), ...httpShape, isAwaited: z.boolean() }),
  z.object({ op: z.literal('drain'), within: seconds }),
  z.object({ op: z.literal('limits'), path: z.string() }),
  z.object({ op: z.literal('note'), text: z.string() }),
  /** `route`: a regular expression for METHOD PATH. */
  z.object({ op: z.literal('exchanges'), from: z.nullable(name), route: z.string() }),
  z.object({ op: z.literal('disturbances') }),
  /** `seq`: that of a response whose body is cut in the log. */
  z.object({ op: z.literal('long_body'), seq: z.int() }),
  /** A fault draws its random numbers by its `id`, which is otherwise made up. */
  z.object({
    op: z.literal('arm'),
    id: z.optional(z.string()),
    spec: z.looseObject({ type: z.string() }),
    scope: z.looseObject({}),
  }),
  z.object({ op: z.literal('clear'), id: z.string() }),
  z.object({
    op: z.literal('publish'),
    process: name,
    message: busMessageSchema,
    times: z.int().check(z.minimum(1), z.maximum(100_000)),
  }),
  z.object({ op: z.literal('lag'), process: name, queue: z.string(), channel: z.optional(z.string()) }),
  z.object({ op: z.literal('replay'), process: name, from: busReplaySchema }),
  z.object({ op: z.literal('crash'), process: name }),
  z.object({ op: z.literal('stop'), process: name }),
  z.object({ op: z.literal('restart'), process: name }),
  z.object({ op: z.literal('wait_ready'), process: name, within: seconds }),
  z.object({ op: z.literal('running'), process: name }),
  z.object({ op: z.literal('logs'), process: name }),
  z.object({ op: z.literal('bill'), since: z.number() }),
  z.object({
    op: z.literal('events'),
    since: z.number(),
    kind: z.optional(z.string()),
    from: z.optional(name),
    to: z.optional(name),
    process: z.optional(name),
  }),
])
export type JudgeRequest = z.infer<typeof judgeRequestSchema>
export type RequestOf<Op extends JudgeRequest['op']> = Extract<JudgeRequest, { op: Op }>

/**
 * The answer to a request: its result, a mistake of the check, or the end of the world. Each includes the time, once
 * there is a world.
 */
export type Answer = Record<string, unknown> | { error: string } | { ended: string }

/** A mistake in the check, which receives it as a LabError. */
export class CheckMistake extends Error {}

/** The world ended during a check (a livelock, a limit of the run). */
export class WorldEnded extends Error {}

export function readRequest(text: string): JudgeRequest {
  const parsed = judgeRequestSchema.safeParse(JSON.parse(text))
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw new CheckMistake(`${issue?.path.join('.') || 'the call'}: ${issue?.message ?? 'not a request'}`)
}

/** These report the judge's progress, and are not about a world. */
const PROGRESS = new Set(['alive', 'ready', 'collected', 'broken', 'started', 'finished'])

/** [G4] Ends the current check at its next call, and pytest after it, so that the interpreter can be used again. */
export function answerWhenInterrupted(text: string): Answer {
  const { op } = JSON.parse(text) as { op: string }
  if (op === 'next') return { place: null }
  return PROGRESS.has(op) ? {} : { ended: 'the check was interrupted' }
}
