import * as z from 'zod/mini'
import { labEventSchema } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import {
  crashLinesSchema,
  injectedSchema,
  plainRequestSchema,
  swarmNewsSchema,
  swarmPlanSchema,
  violationSchema,
} from '../../contract/swarm.ts'
import { reachSchema } from '../../contract/workload.ts'
import type { ExploreBounds } from '../../checks/explore/explore.ts'
import type { Experiment } from '../../checks/chaos/experiment.ts'
import type { Injected } from '../../checks/scenario/schedule.ts'
import { scheduleSchema, type Schedule } from '../../checks/scenario/schedule.ts'
import type { PlainRequest, PlannedRequest, Scenario } from '../../checks/scenario/scenario.ts'

/** Calls from the command to a searching sandbox. Each has one result; some report progress before it. */
export interface Project {
  files: Files
  lab: Lab
}

export type Call =
  /** Returns the requests that a project's checks send on a lab without faults. */
  | { kind: 'requests'; project: Project; checks: Files }
  /** Finds requests for a scenario that has none. */
  | { kind: 'swarm.plan'; project: Project; scenario: Scenario; seed: number; checks: PlainRequest[] }
  /** Returns what the requests get without faults. */
  | { kind: 'swarm.reach'; seed: number }
  | { kind: 'swarm.open'; project: Project; scenario: Scenario }
  /** Searches by the general rules for this long. Its progress is a swarm's news. */
  | { kind: 'swarm.search'; ms: number }
  /** Searches with the random faults of these seeds. `schedules`: also tells what replays the runs that pass. */
  | { kind: 'swarm.seeds'; seeds: number[]; known: string[]; schedules: boolean }
  /** Runs each seed on a separately booted lab. A run whose hash is not the expected one tells its log. */
  | { kind: 'swarm.verify'; seeds: number[]; expected: Record<number, string> }
  | {
      kind: 'explore'
      project: Project
      scenario: Scenario
      setup: PlainRequest[]
      seed: number
      bounds: ExploreBounds
    }
  /** Finds the point of no return of a failing branch. */
  | { kind: 'bisect'; project: Project; scenario: Scenario; schedule: Schedule }
  /** Finds the lines between which a failing branch's crash has struck. */
  | { kind: 'crash'; project: Project; schedule: Schedule }
  | { kind: 'chaos'; project: Project; experiment: Experiment; seed: number }
  /** Returns the log of a seed's lab with these faults. The requests are the scenario's, unless others are given. */
  | { kind: 'swarm.replay'; seed: number; faults: Injected[]; requests?: PlannedRequest[] }

export interface SandboxFunctions {
  serve(call: Call): Promise<unknown>
}

export interface CommandFunctions {
  /** Reports on the call that is being served. */
  progress(value: unknown): void
  alive(): void
}

// These schemas validate every result, because it comes from a process that runs learners' code.
export const requestsSchema = z.array(plainRequestSchema)
export const plannedSchema = z.extend(z.omit(swarmPlanSchema, { failedChecks: true }), {
  problem: z.nullable(z.string()),
})
export const reachListSchema = z.array(reachSchema)

const seedRunSchema = z.object({
  seed: z.int(),
  hash: z.string(),
  broken: z.array(violationSchema),
  injected: z.array(injectedSchema),
})
/** A swarm's news, and each run of a seed. `again` is what replays that, if it has failed or if requested. */
export const seedNewsSchema = z.union([
  swarmNewsSchema,
  z.object({
    kind: z.literal('run'),
    run: seedRunSchema,
    isDrawn: z.boolean(),
    again: z.nullable(z.object({ schedule: scheduleSchema, count: z.int() })),
  }),
])
export const verifiedSchema = z.object({ seed: z.int(), hash: z.string(), events: z.nullable(z.array(labEventSchema)) })
export const replaySchema = z.array(labEventSchema)
export const nothingSchema = z.null()

const runSchema = z.object({
  activity: z.record(z.string(), z.unknown()),
  output: z.unknown(),
  start: z.string(),
  status: z.optional(z.enum(['succeeded', 'failed'])),
  exception: z.optional(z.array(z.string())),
  end: z.optional(z.string()),
  duration: z.optional(z.number()),
  tolerance_met: z.optional(z.boolean()),
})
const stateSchema = z.object({ steady_state_met: z.nullable(z.boolean()), probes: z.array(runSchema) })
/** The fields are in chaoslib's order, which the parser keeps. */
export const journalSchema = z.object({
  'chaoslib-version': z.string(),
  platform: z.string(),
  node: z.string(),
  experiment: z.record(z.string(), z.unknown()),
  start: z.string(),
  status: z.nullable(z.enum(['completed', 'failed', 'aborted'])),
  deviated: z.boolean(),
  steady_states: z.object({
    before: z.nullable(stateSchema),
    after: z.nullable(stateSchema),
    during: z.array(stateSchema),
  }),
  run: z.array(runSchema),
  rollbacks: z.array(runSchema),
  end: z.optional(z.string()),
  duration: z.optional(z.number()),
})
export const lineSchema = z.string()

const place = { position: z.int(), t: z.number(), words: z.string() }
const deviationSchema = z.discriminatedUnion('kind', [
  z.object({
    ...place,
    kind: z.literal('crash'),
    process: z.string(),
    restartAfter: z.number(),
    unsent: z.optional(z.literal(true)),
  }),
  z.object({
    ...place,
    kind: z.literal('delay'),
    conn: z.int(),
    to: z.union([z.literal(0), z.literal(1)]),
    ns: z.number(),
  }),
])
const coverageSchema = z.object({
  run: z.int(),
  pruned: z.object({ commuting: z.int(), silent: z.int(), seen: z.int() }),
  left: z.int(),
  wallMs: z.number(),
})
const failingSchema = z.object({
  deviations: z.array(deviationSchema),
  broken: z.array(violationSchema),
  schedule: scheduleSchema,
})
export const exploredSchema = z.object({
  coverage: coverageSchema,
  failing: z.array(failingSchema),
  problem: z.nullable(z.string()),
  base: z.object({ events: z.int(), from: z.number(), hash: z.string() }),
})
export const crashSchema = z.nullable(crashLinesSchema)
/** The number of runs so far. */
export const runsSchema = z.int()
/** What the requests get undisturbed, then each failing branch as soon as it is found; null is a heartbeat. */
export const foundSchema = z.nullable(z.union([reachListSchema, failingSchema]))
