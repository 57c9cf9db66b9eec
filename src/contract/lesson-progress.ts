import * as z from 'zod/mini'
import { fileEditsSchema } from './files.ts'

const count = z.number().check(z.minimum(0))
const text = z.string()

/** [A21] Whether a lesson was passed with the model solution. Absent where that was not recorded. */
export const aidSchema = z.enum(['none', 'solution'])
export type Aid = z.infer<typeof aidSchema>

/** A learner's best result in a lesson, as a backup or a school holds it. */
export const lessonProgressSchema = z.object({
  lessonId: text,
  passed: z.array(text),
  total: count,
  points: count,
  pointsMax: count,
  scoring: z.optional(z.enum(['guards', 'estimate'])),
  steps: z.optional(z.array(text)),
  reviewed: z.optional(z.array(text)),
  defences: z.optional(z.array(z.object({ at: count, score: count, challenges: count }))),
  practised: z.optional(z.array(text)),
  usedSolution: z.optional(z.literal(true)),
  startedOver: z.optional(count),
  aid: z.optional(aidSchema),
  finished: z.optional(count),
  edition: z.optional(text),
  work: z.optional(
    z.object({
      edits: fileEditsSchema,
      edition: z.optional(text),
      version: text,
      sandbox: text,
      checks: z.array(z.object({ id: text, title: text, seed: z.number(), points: count, hash: text })),
    }),
  ),
})
