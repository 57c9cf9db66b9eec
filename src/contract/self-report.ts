import * as z from 'zod/mini'
import { aidSchema } from './lesson-progress.ts'

const count = z.int().check(z.minimum(0), z.maximum(1000))

/** [A24] What a learner's browser says about a pass. It is printed on badges, but affects no grade. */
export const selfReportSchema = z.object({
  aid: z.optional(aidSchema),
  /** None of these was supervised, whatever a file says. */
  defences: z.optional(z.array(z.object({ score: count, challenges: count }))),
})
export type SelfReport = z.infer<typeof selfReportSchema>

/** Reads it from a lesson's progress or its entry in a record. Undefined if that says nothing, or is damaged. */
export function readSelfReport(value: unknown): SelfReport | undefined {
  const report = selfReportSchema.safeParse(value).data
  return report?.aid || report?.defences ? report : undefined
}
