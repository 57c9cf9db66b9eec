import * as z from 'zod/mini'
import type { TimedCommand } from './commands.ts'
import { debugTargetSchema } from './debug-target.ts'
import type { LabEvent } from './events.ts'
import type { Files } from './files.ts'

/** [IN6] The points of each part of an incident's mark. */
export const INCIDENT_POINTS = { stop: 20, cause: 20, repair: 20, test: 40 }
/** [IN6] What a hint takes off `cause`, and what a guess takes off `cause` and `repair` together. */
export const INCIDENT_COSTS = { hint: 5, guess: 30 }

/** One of the team's changes. Each patch replaces `lines.slice(start, end)` of the learner's own file. */
const teamChangeSchema = z.object({
  title: z.string(),
  file: z.string(),
  patches: z.array(z.object({ file: z.string(), start: z.int(), end: z.int(), lines: z.array(z.string()) })),
})

/** [IN2] Something ordinary that happens during a shift. python/incident/triggers.py brings it about. */
const triggerSchema = z.object({
  kind: z.enum([
    'slow',
    'silent',
    'outage',
    'errors',
    'lost-response',
    'crash',
    'redelivery',
    'crowd',
    'resend',
    /** One of the faults of the lesson's generated traffic. */
    'authored',
  ]),
  /** The service that calls, or that crashes. */
  from: z.optional(z.string()),
  /** Its dependency. */
  to: z.optional(z.string()),
  /** The places, in the lesson's generated traffic, of the routes for which a crowd competes. */
  routes: z.optional(z.array(z.int())),
  /** The place of an authored fault there. */
  place: z.optional(z.int()),
})
export type Trigger = z.infer<typeof triggerSchema>

/** What became of a customer's request. Their fates in two shifts are compared by `key`. */
export const fateSchema = z.object({
  key: z.string(),
  /** 0 without a response. */
  status: z.int(),
  seconds: z.number(),
  /** How many items the response lists. */
  listed: z.int(),
  /** What the services hold about it at the end: the name of a list, and the words in an item as JSON. */
  records: z.array(z.tuple([z.string(), z.string()])),
})
export type Fate = z.infer<typeof fateSchema>

/** [IN4] All that the learner is told at first. It never names the cause. */
const symptomSchema = z.object({
  kind: z.enum(['complaint', 'alert']),
  subject: z.string(),
  /** `code` stands between backticks. */
  text: z.string(),
  /** The ID of the customer's order, or whatever else they have asked for; '' if they never got one. */
  id: z.string(),
  /** When the customer came, and that event of the shift's log. */
  t: z.number(),
  seq: z.int(),
})
export type Symptom = z.infer<typeof symptomSchema>

export const brokenPromiseSchema = z.object({ title: z.string(), message: z.string() })
export type BrokenPromise = z.infer<typeof brokenPromiseSchema>

/** An event that shows what became of the customer. */
const clueSchema = z.object({
  where: z.enum(['logs', 'traces', 'data']),
  t: z.number(),
  seq: z.int(),
  text: z.string(),
})
export type Clue = z.infer<typeof clueSchema>

/** [IN3] What the lab has seen. Times and events are those of the release's shift. */
const proofSchema = z.object({
  /** The hashes of two logs: the release and the learner's own code, each with the trigger. */
  hashes: z.object({ release: z.string(), own: z.string() }),
  broken: z.array(brokenPromiseSchema),
  customers: z.int(),
  hurt: z.int(),
  clues: z.array(clueSchema),
})

/** [IN1] It fits only the files from which it was drawn. At first, show only `changes` and `symptom`. */
export const incidentSchema = z.object({
  /** Names the mistake, whatever the seed. */
  id: z.string(),
  changes: z.array(teamChangeSchema),
  symptom: symptomSchema,
  /** [IN5] From where to look to the line. `code` stands between backticks. */
  hints: z.array(z.string()),
  /** A file of tests to begin with. */
  template: z.string(),
  trigger: z.extend(triggerSchema, { words: z.string() }),
  cause: z.object({
    /** Such as `lost-lock`. */
    kind: z.string(),
    /** Such as "A lost lock". */
    name: z.string(),
    explanation: z.string(),
    /** The built-in lesson that teaches it. An author's course may lack it. */
    lesson: z.string(),
    /** An index into `changes`. */
    change: z.int(),
    /** Where the mistake is in the release. */
    file: z.string(),
    line: z.int(),
    /** The guilty change without its mistake. */
    repair: teamChangeSchema,
    /** Where the debugger opens in the release's shift. */
    debug: debugTargetSchema,
  }),
  /** How the customers fare with the learner's own code. */
  expected: z.array(fateSchema),
  proof: proofSchema,
})
export type Incident = z.infer<typeof incidentSchema>

export interface Customer {
  /** When they came (ns), and that event. */
  t: number
  seq: number
  /** Such as `POST /orders`. */
  request: string
  id: string
  isHurt: boolean
}

/** [IN2] One version of the project has met an incident's customers and its trigger. */
export interface Shift {
  /** Why the shift could not be completed, such as a service that did not start; otherwise ''. */
  problem: string
  /** Whether it was completed, and every promise was kept. */
  isHealthy: boolean
  broken: BrokenPromise[]
  /** In order of arrival. Nobody is hurt in a healthy shift. */
  customers: Customer[]
  /** null if it is healthy, or has a `problem`. */
  symptom: Symptom | null
  /** When (ns) the first customer came, the trigger began and ended, the last customer left, and the log ends. */
  times: { opened: number; triggered: number; cleared: number; closed: number; ended: number }
  log: LabEvent[]
  hash: string
  /** A run of the same files with these commands has the same log. */
  commands: TimedCommand[]
}

export interface DrawnIncident {
  incident: Incident
  /** The release's shift, which has proved the incident. */
  shift: Shift
}

/** What the learner hands in. */
export interface IncidentWork {
  /** The whole project at each of their deployments, oldest first. The release is not one of them. */
  deployments: Files[]
  /** The index of the change that they blame; null for none. */
  accused: number | null
  /** '' for none. */
  tests: string
  /** How many hints they have read. */
  hints: number
}

export interface MarkPart {
  id: keyof typeof INCIDENT_POINTS
  title: string
  points: number
  max: number
  /** A sentence for the learner. `code` stands between backticks. */
  reason: string
}

/** A line of a post-mortem's timeline, with its event in the release's shift if it has one. */
export interface Moment {
  kind: 'release' | 'trigger' | 'harm' | 'clue' | 'cleared' | 'symptom'
  t: number
  seq?: number
  text: string
}
