import type { Feedback } from './feedback.ts'

type Environment = Record<string, string | undefined>

/** Classroom 50 takes only whole numbers. Returns the factor for checks that are worth these points. */
export const computePointScale = (points: number[]): number =>
  [1, 10].find((scale) => points.every((one) => Math.abs(one * scale - Math.round(one * scale)) < 1e-6)) ?? 100

/**
 * result.json, as schemas/result-v1.schema.json in foundation50/classroom50 defines it. The runner sets the variables,
 * and afterwards replaces `datetime` with the time of the commit.
 */
export function classroom50Result(feedback: Feedback, scale: number, env: Environment, now: Date) {
  const { points, pointsMax, blocker, rows } = feedback
  const scores = (score: number, max: number) => ({
    score: Math.round(score * scale),
    'max-score': Math.round(max * scale),
  })
  const tests = rows.map((row) => ({ 'test-name': row.name, passed: row.passed, ...scores(row.points, row.pointsMax) }))
  // The runner reports success unless a test has failed.
  if (blocker) {
    const blocked = rows.reduce((rest, row) => rest - row.pointsMax, pointsMax)
    tests.unshift({ 'test-name': blocker.title, passed: false, ...scores(0, Math.max(0, blocked)) })
  }
  return {
    schema: 'classroom50/result/v1',
    classroom: env['CLASSROOM'],
    assignment: env['ASSIGNMENT'],
    assignment_type: env['ASSIGNMENT_TYPE'],
    owner: env['OWNER'] ?? env['USERNAME'],
    submission: env['SUBMISSION_TAG'],
    commit: env['COMMIT_URL'],
    release: env['RELEASE_URL'],
    review: env['REVIEW_URL'] || env['COMMIT_URL'],
    datetime: now.toISOString().replace(/\.\d+Z$/, 'Z'),
    ...scores(points, pointsMax),
    tests,
  }
}
