import * as z from 'zod/mini'
import { runRequestSchema } from './run.ts'

/** [U60] A `pytest` command for the learner's own tests. It has no access to a lesson's checks. */
export const pytestRequestSchema = z.object({
  /** Its files are pytest's working directory. A test that takes the `lab` fixture gets a fresh copy of its lab. */
  run: runRequestSchema,
  args: z.array(z.string()),
  env: z.record(z.string(), z.string()),
  /** Why tests cannot have the `lab` fixture, in words for the learner. Absent if they can. */
  noLab: z.optional(z.string()),
})
export type PytestRequest = z.infer<typeof pytestRequestSchema>

export interface PytestListener {
  output(stream: 'stdout' | 'stderr', text: string): void
  /** Ends pytest, at the latest when the present test has finished. */
  signal?: AbortSignal
}
