import { sql } from 'kysely'
import { HttpError, route } from '../http/route.ts'

export const HEALTH = '/healthz'

/** [SC55] For load balancers and monitors. */
export const HEALTH_ROUTES = [
  route({
    method: 'GET',
    path: HEALTH,
    access: 'anyone',
    async handle({ school }) {
      await sql`select 1`.execute(school.db).catch((err: unknown) => {
        school.log.error({ err }, 'the health check failed')
        throw new HttpError(503, 'The school cannot reach its database. Its log says why.')
      })
      return { status: 'ok' }
    },
  }),
]
