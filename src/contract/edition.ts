import * as z from 'zod/mini'
import { filesSchema } from './files.ts'

/** [D42] The file in a lesson's folder that `faultline archive` writes. */
export const ARCHIVE = 'editions.jsonl'

const [text, number] = [z.string(), z.number()]
const service = z.object({ name: text, folder: text, inCluster: z.optional(z.literal(true)) })
const hunks = z.array(z.object({ path: text, before: z.nullable(text), after: z.nullable(text) }))

const taskSchema = z.object({
  name: text,
  title: text,
  skill: text,
  minutes: number,
  draw: z.record(text, z.array(text)),
  bug: hunks,
  deploy: hunks,
  probe: text,
  /** The service that the candidate's report has to name. */
  culprit: z.optional(text),
  kind: z.optional(text),
  services: z.optional(z.array(service)),
  releases: z.optional(z.object({ deployment: text, every: number })),
  retired: z.optional(text),
})

const sittingSchema = z.object({
  minutes: number,
  count: number,
  every: number,
  pause: z.nullable(number),
  pass: number,
  budget: number,
  report: z.boolean(),
  witness: service,
  services: z.array(service),
  worth: z.object({
    repaired: number,
    inTime: number,
    promises: number,
    budget: number,
    service: number,
    lines: number,
  }),
  guards: z.optional(z.literal(true)),
  always: z.optional(z.array(text)),
  tasksWithServices: z.optional(number),
  tasks: z.array(taskSchema),
})

/** Everything in a lesson that decides a result. */
export const termsSchema = z.object({
  start: filesSchema,
  checks: z.record(text, text),
  /** The paths of the files that the solution changes, and of the others in which edits count. */
  asked: z.array(text),
  editable: z.array(text),
  /** Absent if nothing is locked, and in what release 1.1 published, where new files could replace locked ones. */
  locked: z.optional(z.array(text)),
  seeds: z.array(z.int()),
  points: number,
  guards: z.array(text),
  machinesDiffer: z.boolean(),
  /** The text of world.ts, or in a site its script. Absent for a class's own lesson, which borrows the course's. */
  world: z.optional(z.nullable(text)),
  sitting: z.optional(sittingSchema),
})

/**
 * [D14] A lesson, a drill or an exam at one point in its history: its terms, and the words that certificates and
 * sittings quote. It has no solutions. Archives store this shape, which owes nothing to the loader.
 */
export const editionSchema = z.object({
  /** Work names its edition by this. Editions that differ only in their words share it. */
  id: text,
  /** The release that published it did not record editions in work. */
  isUnnamed: z.optional(z.literal(true)),
  ...termsSchema.shape,
  names: z.object({ title: text, objectives: z.array(text), part: text }),
  /** By the names of their tasks. */
  mails: z.optional(z.record(text, z.object({ from: text, subject: text, text }))),
})
export type Edition = z.infer<typeof editionSchema>
