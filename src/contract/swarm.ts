import * as z from 'zod/mini'
import { timedCommandSchema } from './commands.ts'
import { debugTargetSchema } from './debug-target.ts'
import { faultScopeSchema, faultSpecSchema } from './faults.ts'
import { filesSchema } from './files.ts'
import { runRequestSchema } from './run.ts'
import { plainRequestSchema, reachSchema, workloadSchema, type PlainRequest } from './workload.ts'

/** The kinds of violations (SPEC E2, E8 and E31 to E39). */
const RULES = [
  'ended',
  'stopped',
  'down',
  'unanswered',
  'recovery',
  'invariant',
  'anomaly',
  'unhandled',
  'kubectl',
  'client-error',
  'no-timeout',
  'blocked',
  'lost-write',
  'lost-task',
  'twice',
  'race',
  'exception',
] as const
/** What can go wrong with a log of messages (SPEC E8). */
export const ANOMALIES = ['lost-write', 'unobserved', 'non-monotonic', 'skip'] as const

export { plainRequestSchema, type PlainRequest }

/** A request that is sent `at` ns after the lab is ready. */
const plannedRequestSchema = z.object({
  at: z.number(),
  request: plainRequestSchema,
  /** If it is a step of the scenario's workload: its index there, and the round, from 1. */
  of: z.optional(z.object({ step: z.int(), round: z.int() })),
})
export type PlannedRequest = z.infer<typeof plannedRequestSchema>

/** A request and the response that it has to get. */
const probeSchema = z.object({
  name: z.string(),
  request: plainRequestSchema,
  status: z.number(),
  /** The expected body as JSON, if given. */
  json: z.optional(z.unknown()),
  /** A regular expression that the body has to match, if given. */
  body: z.optional(z.string()),
})
export type Probe = z.infer<typeof probeSchema>

/** The requests that are sent to a lab while it has faults, and what must hold at the end. */
const scenarioSchema = z.object({
  requests: z.array(plannedRequestSchema),
  /** The user's own requests that are sent once, as soon as the lab is ready. */
  setup: z.optional(z.array(plainRequestSchema)),
  /** Present if the search has made up requests. */
  workload: z.optional(workloadSchema),
  /** Headers for the requests that the search finds itself. */
  headers: z.optional(z.array(z.tuple([z.string(), z.string()]))),
  /** kubectl commands, each `at` ns after the lab is ready. */
  kubectl: z.optional(z.array(z.object({ at: z.number(), args: z.array(z.string()) }))),
  /** Have to hold at the end, whatever the faults were. */
  invariants: z.array(probeSchema),
  /** Faults begin and end within this time (ns) after the lab is ready. */
  length: z.number(),
  /** The time to recover before the last requests and the invariants. */
  recovery: z.number(),
  /** Services that may crash; null means all of them. */
  crash: z.nullable(z.array(z.string())),
  /** The message anomalies (E8) that must not occur. */
  anomalies: z.optional(z.array(z.enum(ANOMALIES))),
  /** Whether a response with status 500 is a failure even while a fault is active. */
  unhandled: z.optional(z.boolean()),
  /** Whether every run with faults also switches threads (F35). */
  races: z.optional(z.boolean()),
  /** Whether the search aims its faults, and judges by the general rules (E30) instead of by E2. */
  general: z.optional(z.boolean()),
})
export type Scenario = z.infer<typeof scenarioSchema>

/**
 * One action on the lab, `at` ns after it was ready. A crash includes its restart, unless `restartAfter` is 0: a
 * kubelet restarts its pods itself.
 */
export const injectedSchema = z.discriminatedUnion('kind', [
  z.object({
    at: z.number(),
    kind: z.literal('fault'),
    id: z.string(),
    command: z.object({ type: z.literal('arm'), id: z.string(), spec: faultSpecSchema, scope: faultScopeSchema }),
  }),
  z.object({ at: z.number(), kind: z.literal('crash'), id: z.string(), process: z.string(), restartAfter: z.number() }),
])
export type Injected = z.infer<typeof injectedSchema>

/** A way in which a lab left its steady state. `rule` and `subject` name it across runs. */
export const violationSchema = z.object({
  rule: z.enum(RULES),
  subject: z.string(),
  message: z.string(),
  /** The event that shows it, if there is one. */
  seq: z.nullable(z.number()),
  /** An invariant's request got the expected status, but another body. */
  wrongBody: z.optional(z.literal(true)),
})
export type Violation = z.infer<typeof violationSchema>

/** What is done to a lab in one run. Its times count from when the lab is ready, so it suits edited code too. */
const trialSchema = z.object({
  faults: z.array(injectedSchema),
  requests: z.array(plannedRequestSchema),
  /** Only in a trial of a general rule, which sends no further requests: how long it goes on after its last action. */
  rest: z.optional(z.number()),
})
export type Trial = z.infer<typeof trialSchema>

/** A run that the workbench can replay, and the event at which to open it. */
const recordingSchema = z.object({
  seed: z.int(),
  /** As in a RunRequest. */
  machinesDiffer: z.optional(z.boolean()),
  commands: z.array(timedCommandSchema),
  until: z.number(),
  moment: z.object({ seq: z.int(), t: z.number() }),
})
export type Recording = z.infer<typeof recordingSchema>

const codeSchema = z.object({ file: z.string(), line: z.int(), text: z.string() })
/** [E45] The lines between which a crash has struck, and a sentence that says so. */
export const crashLinesSchema = z.object({ text: z.string(), lines: z.array(codeSchema) })
export type CrashLines = z.infer<typeof crashLinesSchema>

/** A pytest check that should fail until a bug is fixed. It has to be tried (E48) before anybody gets it. */
const writtenCheckSchema = z.object({
  /** That of its function, without `test_`. */
  name: z.string().check(z.regex(/^\w+$/)),
  text: z.string(),
})
export type WrittenCheck = z.infer<typeof writtenCheckSchema>

/** One way in which a lab fails, with the shortest run found for it. */
export const findingSchema = z.object({
  /** The same for all runs that fail in this way. */
  cause: z.string(),
  rule: z.enum(RULES),
  /** What went wrong, and what was done to the lab, in plain words. */
  title: z.string(),
  story: z.string(),
  /** The swarm's seed, with the faults that it drew and the shortest trial that fails like them. */
  seed: z.int(),
  drawn: z.array(injectedSchema),
  trial: trialSchema,
  /** The id of the request that shows the failure, if one does. */
  request: z.optional(z.string()),
  recording: recordingSchema,
  /** The line of the project's code that is to blame, and the exception that was raised. */
  code: z.optional(codeSchema),
  exception: z.optional(z.string()),
  crash: z.optional(crashLinesSchema),
  /** Where the debugger opens, unless that is at the recording's moment. */
  debug: z.optional(debugTargetSchema),
  /** The shortest run, one line for each fault and request. */
  steps: z.optional(z.array(z.string())),
  /** The fix in one sentence, and the lesson that teaches it. */
  advice: z.optional(z.string()),
  lesson: z.optional(z.object({ id: z.string().check(z.regex(/^[\w-]+\/[\w-]+$/)), title: z.string() })),
  check: z.optional(writtenCheckSchema),
  /** [E48] Why its check was withdrawn, after a trial. */
  noCheck: z.optional(z.string()),
})
export type Finding = z.infer<typeof findingSchema>

const swarmTaskSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('search'),
    /** What swarm.yaml says, or an earlier search has planned; null for the defaults. */
    scenario: z.nullable(scenarioSchema),
    /** Sources of requests, for a scenario that has none. */
    sent: z.array(plainRequestSchema),
    checks: filesSchema,
    firstSeed: z.int(),
    /** The search ends after this many runs, or after this many ms of real time. */
    runs: z.int(),
    ms: z.number(),
    /** Causes that need no new finding. */
    known: z.array(z.string()),
  }),
  /** Repeats the runs of a finding on the request's files. */
  z.object({ kind: z.literal('retry'), scenario: scenarioSchema, finding: findingSchema }),
])
export type SwarmTask = z.infer<typeof swarmTaskSchema>

export const swarmRequestSchema = z.object({ run: runRequestSchema, task: swarmTaskSchema })
export type SwarmRequest = z.infer<typeof swarmRequestSchema>

export const swarmPlanSchema = z.object({
  scenario: scenarioSchema,
  /** Where its requests come from. */
  sources: z.array(z.enum(['file', 'sent', 'checks', 'openapi', 'source', 'root'])),
  /** What each endpoint got without faults. */
  reach: z._default(z.array(reachSchema), []),
  /** The titles of the checks that fail as they are. */
  failedChecks: z.array(z.string()),
  /** What was left out, and why. */
  notes: z.array(z.string()),
})
export type SwarmPlan = z.infer<typeof swarmPlanSchema>

/** What a swarm reports while it works. */
export const swarmNewsSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('phase'), phase: z.enum(['checking', 'starting', 'searching', 'shrinking']) }),
  z.object({ kind: z.literal('planned'), plan: swarmPlanSchema }),
  /** One run of a seed is over. `faults` are their types; `cause` is null if nothing broke. */
  z.object({
    kind: z.literal('ran'),
    seed: z.int(),
    faults: z.array(z.string()),
    cause: z.nullable(z.string()),
    /** The general rule that the run was aimed at, and how many aims come after it. */
    rule: z.optional(z.enum(RULES)),
    aimsLeft: z.optional(z.int()),
  }),
  /** A new cause is reported at once, and again when its run has been shortened. */
  z.object({ kind: z.literal('found'), finding: findingSchema, isShortest: z.boolean() }),
  /** How a finding's runs fail now, or else the run that has passed. */
  z.object({ kind: z.literal('failed-again'), finding: findingSchema }),
  z.object({ kind: z.literal('passed'), recording: recordingSchema }),
])
export type SwarmNews = z.infer<typeof swarmNewsSchema>
