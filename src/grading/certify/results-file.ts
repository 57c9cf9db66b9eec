import path from 'node:path'
import * as z from 'zod'
import { selfReportSchema } from '../../contract/self-report.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Score } from '../../course/certify/account.ts'
import { readJson } from './json-file.ts'

/** What `certify` reads of the results.json that `grade` writes. */
const sittingSchema = z.object({
  passed: z.boolean(),
  needed: z.number(),
  /** The rules under which it was taken. Early results lack them. */
  minutes: z.number().optional(),
  pause: z.number().nullable().optional(),
  skills: z.array(z.object({ name: z.string(), points: z.number(), pointsMax: z.number() })),
})
const rowSchema = z.object({
  learner: z.string(),
  /** Only if the name comes from a gradebook, a roster or a learning platform. */
  person: z.object({ name: z.string(), email: z.string().optional(), id: z.string().optional() }).optional(),
  lesson: z.string(),
  points: z.number(),
  pointsMax: z.number(),
  checked: z.object({ points: z.number(), pointsMax: z.number() }).optional(),
  evidence: z.string(),
  attempts: z.array(z.object({ place: z.string().optional() })).default([]),
  best: z
    .object({ grade: z.object({ sitting: sittingSchema.optional() }), reported: z.optional(selfReportSchema) })
    .nullish(),
  /** Present if the instructor set the points. */
  override: z.looseObject({}).nullish(),
})
const resultsSchema = z.object({
  format: z.literal('faultline-grades'),
  version: z.literal(1),
  edition: z.string().default(''),
  lessonEditions: z.record(z.string(), z.string()).default({}),
  results: z.array(rowSchema),
  similar: z.array(z.object({ lesson: z.string(), learners: z.array(z.string()), share: z.number() })).default([]),
  ungraded: z
    .array(z.object({ learner: z.string().nullish(), lesson: z.string().nullish(), problem: z.string() }))
    .default([]),
})
export type ResultRow = z.infer<typeof rowSchema> & {
  /** [A24] The defences that the issuer has supervised and marked. Only a school has any. */
  supervisedDefences?: readonly Score[]
}
export type ClassResults = z.infer<typeof resultsSchema>

export async function readResults(folder: string): Promise<ClassResults> {
  const grade = `npx faultline grade SUBMISSIONS --out ${folder}`
  const results = await readJson(path.join(folder, 'results.json'), resultsSchema, `Write it again: ${grade}`)
  if (results === null) throw new UsageError(`${folder} has no results.json. Grade first: ${grade}`)
  // A school's marks and bonus play no part in a certificate.
  return { ...results, results: results.results.map((row) => ({ ...row, ...row.checked })) }
}
