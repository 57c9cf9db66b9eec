import * as z from 'zod'
import { isFailure } from '../../contract/check-outcome.ts'
import { causeSchema } from '../../contract/grade.ts'

const checkSchema = z.object({
  id: z.string(),
  title: z.string(),
  seed: z.number(),
  outcome: z.string(),
  points: z.number(),
  hidden: z.boolean(),
  message: z.string(),
  hint: z.string(),
  cause: z.optional(causeSchema),
  guard: z.boolean().optional(),
  cost: z.number().optional(),
})
const gradeSchema = z.object({
  points: z.number(),
  pointsMax: z.number(),
  problem: z.string(),
  isUngraded: z.boolean().optional(),
  isTransient: z.boolean().optional(),
  checks: z.array(checkSchema),
  notStarted: z
    .object({
      service: z.string(),
      message: z.string(),
      traceback: z.string(),
      file: z.string().optional(),
      line: z.number().optional(),
    })
    .optional(),
  sitting: z
    .object({
      passed: z.boolean(),
      reason: z.string(),
      marks: z.array(z.object({ id: z.string(), points: z.number() })),
      /** For the examiner. */
      notes: z.array(z.string()).default([]),
    })
    .optional(),
})
const resultsSchema = z.object({
  results: z.array(z.object({ best: z.object({ grade: gradeSchema, notes: z.array(z.string()).default([]) }) })),
  ungraded: z.array(z.object({ problem: z.string(), isTransient: z.boolean().optional() })).default([]),
  unused: z.array(z.object({ place: z.string(), why: z.string() })).default([]),
})

export type Check = z.infer<typeof checkSchema>
/** `notes`: how the submitted files were placed, and which were not used. */
export type Grade = z.infer<typeof gradeSchema> & { notes?: string[] }

/** There is no grade if the submission is `unusable`, because it is unreadable or in doubt, or if the autograder is `broken`. */
export type Outcome = { kind: 'graded'; grade: Grade } | { kind: 'unusable' | 'broken'; problem: string }

/** The kernel sends SIGKILL to the largest process when a container runs out of memory. */
const KILLED = /process ended with SIGKILL/
export const OUT_OF_MEMORY = 'The grader was killed, most likely because the machine has too little memory.'
export const NO_FILES = 'No files were submitted.'

/** [AG5] Reads the results.json of a class of one learner. */
export function parseGradeOutcome(json: unknown): Outcome {
  const {
    results: [result],
    ungraded,
    unused,
  } = resultsSchema.parse(json)
  const notes = [
    ...(result?.best.notes ?? []),
    ...ungraded.map(({ problem }) => `Not graded: ${problem}`),
    ...unused.map(({ place, why }) => `${place} was not used: ${why}`),
  ]
  const grade = result && { ...result.best.grade, notes }
  const reasons = grade ? [grade] : ungraded
  const problem = reasons.map((one) => one.problem).join('\n')
  if (KILLED.test(problem)) return { kind: 'broken', problem: OUT_OF_MEMORY }
  if (reasons.some(({ isTransient }) => isTransient)) return { kind: 'broken', problem }
  if (grade && !grade.isUngraded) return { kind: 'graded', grade }
  return { kind: 'unusable', problem: problem || NO_FILES }
}

/** Everything that failed, for the instructor: unlike feedback, it hides nothing. */
export function listGradeFailures({ notStarted, problem, checks }: Grade): string[] {
  if (notStarted) return [notStarted.message]
  const failed = checks.filter(isFailure).map(({ id, seed, message }) => `${id}, seed ${seed}: ${message}`)
  return problem === '' ? failed : [problem, ...failed]
}
