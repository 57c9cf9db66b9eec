import * as z from 'zod/mini'
import { debugTargetSchema } from './debug-target.ts'
import { filesSchema } from './files.ts'
import { runRequestSchema } from './run.ts'

/**
 * The grader's input: the run from which each world is created, and the files of the checks (paths relative to the
 * lesson's root).
 */
export const checkRequestSchema = z.object({
  run: runRequestSchema,
  checks: filesSchema,
  /** Seeds for checks that name none. */
  seeds: z.array(z.int()),
  /** [G36] Checks that draw their data run once more, with data from this seed. The result is reported under it. */
  unseenSeed: z.optional(z.int()),
  /** [G84] The checks are a lesson's, so one that skips itself after it has seen the services fails. */
  isGraded: z.optional(z.boolean()),
  /** pytest's -k, to run only some of the checks. */
  only: z.optional(z.string()),
  /** Run only the checks whose functions have these names. */
  names: z.optional(z.array(z.string())),
  /** The first check that fails is the last one: for those who ask only whether all pass. */
  untilFailed: z.optional(z.boolean()),
  /** [G70] Run only these, in this order, and report only their outcomes: no logs, and no shrinking. */
  plan: z.optional(z.array(z.object({ id: z.string(), seed: z.int() }))),
  /** Ids of checks to run first, such as those that failed last time. The verdict keeps its usual order. */
  first: z.optional(z.array(z.string())),
  /** The seed to begin with. */
  firstSeed: z.optional(z.int()),
  /** Names of the checks to run after `first`, such as those of the current step, and of those to run last. */
  early: z.optional(z.array(z.string())),
  late: z.optional(z.array(z.string())),
  /** How many runs with random faults a check makes that judges services by its objectives; RANDOM_RUNS by default. */
  randomRuns: z.optional(z.int().check(z.minimum(1))),
  /**
   * [G39] Asks for the `cause` of each failure. `starter`: the text files that the learner began with, which tell their
   * own lines from the lesson's.
   */
  explain: z.optional(z.object({ starter: z.record(z.string(), z.string()) })),
  /** [G49] Asks for the `instructions` of each result. */
  countInstructions: z.optional(z.boolean()),
  /** [DF4] The checks may do only what a caller of the services can, and each only this many times. */
  callerLimit: z.optional(z.int()),
  /** Untrusted services: where the runtime can, it runs them in another thread than the kernel and the grader. */
  apart: z.optional(z.array(z.string())),
})
/** Enough to find what is often wrong, in seconds. Grading also finds what is rarely wrong. */
export const RANDOM_RUNS = 20
export const GRADED_RUNS = 1000
export type CheckRequest = z.infer<typeof checkRequestSchema>
/** The parts of a request that never change its verdict. A runtime may ignore them. */
export type CheckOrder = Pick<CheckRequest, 'first' | 'firstSeed' | 'early' | 'late'>

/** [G23] A guard has 0 `points`, and takes `cost` off the score if it fails. Runtimes set neither: see guards.ts. */
const guarding = { guard: z.optional(z.literal(true)), cost: z.optional(z.number()) }

/** [G51] Set for a check that generates traffic. It runs last, and only on the first seed. */
const isGenerated = z.optional(z.literal(true))

/** A check that is going to run on one seed. */
export const plannedCheckSchema = z.object({
  id: z.string(),
  title: z.string(),
  seed: z.int(),
  points: z.number(),
  hidden: z.boolean(),
  isGenerated,
  ...guarding,
})
export type PlannedCheck = z.infer<typeof plannedCheckSchema>

/** [G21] A service that did not start. `file` is a path of the learner's project. */
const startFailureSchema = z.object({
  service: z.string(),
  /** The last lines of its log, without the frames of libraries; '' if it printed nothing. */
  traceback: z.string(),
  file: z.optional(z.string()),
  line: z.optional(z.number()),
})
export type StartFailure = z.infer<typeof startFailureSchema>

/** [G39] Something that the lab knows about a failure: a sentence, the lines that it is about, and their variables. */
const findingSchema = z.object({
  text: z.string(),
  code: z.array(z.object({ file: z.string(), line: z.number(), text: z.string() })),
  variables: z.array(z.tuple([z.string(), z.string()])),
})
export type Finding = z.infer<typeof findingSchema>

export const causeSchema = z.object({
  /** The most telling first. A hidden check has none. */
  findings: z.array(findingSchema),
  /**
   * [G45] Set if the first finding is a mistake whatever the lesson is about, so that its hint does not apply. Checks
   * that fail for the same mistake have the same text here.
   */
  mistake: z.optional(z.string()),
  /** [G60] The `process.exit` of the crash that the failure is about, and the words that name its lines. */
  crash: z.optional(z.object({ seq: z.int(), text: z.string() })),
  /** [DB10] Where the debugger opens, unless that is at the first of the result's `events`. */
  debug: z.optional(debugTargetSchema),
})
export type Cause = z.infer<typeof causeSchema>

/** The result of one check on one seed. */
export const checkResultSchema = z.object({
  /** pytest's node id without the seed: checks/test_timeout.py::test_answers_in_budget */
  id: z.string(),
  /** The docstring's first line, or the name in words. */
  title: z.string(),
  seed: z.int(),
  /** [G87] A check is undecided if the lab gave up on an assertion. It earns no points, and work with it gets no grade. */
  outcome: z.enum(['passed', 'failed', 'undecided', 'error', 'skipped']),
  points: z.number(),
  ...guarding,
  hidden: z.boolean(),
  isGenerated,
  /** [G50] Set if the check's own assertions passed, but its world broke the promise with this title. */
  promise: z.optional(z.string()),
  /** The observed and the expected result, in a line. */
  message: z.string(),
  /** pytest's full explanation. */
  explanation: z.string(),
  hint: z.string(),
  /** `seq` of the events in this check's world that show the failure, the most telling first. */
  events: z.array(z.int()),
  /** [G29] The id of the request that the failure is about, if there is one. The first of `events` is its outcome. */
  request: z.optional(z.string()),
  /** Virtual ns at which it failed (or ended). */
  at: z.number(),
  /** Hash of the log of this check's world. */
  hash: z.string(),
  /** Set if the check failed because a service did not start. `message` says so, too. */
  notStarted: z.optional(startFailureSchema),
  /** [G39] Set if the request asks to `explain`, and the lab knows more than the check has said. */
  cause: z.optional(causeSchema),
  /** [G49] The work of the services during the check, if the request asks for it. */
  instructions: z.optional(z.number()),
  /** [G51] What the author should know about generated traffic. It comes with `instructions`. */
  notes: z.optional(z.array(z.string())),
})
export type CheckResult = z.infer<typeof checkResultSchema>

export interface Verdict {
  results: CheckResult[]
  points: number
  pointsMax: number
  /** Set if pytest could not run at all (a broken check file, a lab that does not start). */
  error: string
}
