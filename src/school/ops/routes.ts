import { HttpError, route } from '../http/route.ts'
import { checkSchoolHealth, type Health } from './health.ts'

const PROBLEMS = {
  'cannot-store': 'The school cannot write to its database. Its log says why.',
  'cannot-grade': 'Submissions are waiting, and no grader is making progress. Check the workers and their logs.',
}

const probe = (path: string, tolerated?: Health) =>
  route({
    method: 'GET',
    path,
    access: 'anyone',
    async handle({ school }) {
      const health = await checkSchoolHealth(school)
      if (health !== 'ok' && health !== tolerated) throw new HttpError(503, PROBLEMS[health])
      return { status: 'ok' }
    },
  })

/** [SC55] One for monitors, and one for load balancers: without a grader, a server still takes work and keeps it. */
export const HEALTH_ROUTES = [probe('/healthz'), probe('/readyz', 'cannot-grade')]

export const isProbe = (path: string): boolean => HEALTH_ROUTES.some((one) => one.path === path)
