import { Hono, type Context, type MiddlewareHandler } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { routePath } from 'hono/route'
import type { ErrorResponseBody } from '../../contract/school.ts'
import { authenticateRequest } from '../accounts/sessions.ts'
import { schoolAtRevision } from '../lessons/class-view.ts'
import { LIMITS } from '../limits.ts'
import { isProbe } from '../ops/routes.ts'
import type { School } from '../school.ts'
import { ARCHIVED, authoriseCaller } from './authorisation.ts'
import { notFound, HttpError, MovedError, type Call, type Route } from './route.ts'
import { createRateLimit } from './rate-limit.ts'

/** `address`: where the request comes from. */
interface Environment {
  Bindings: { address: string }
  /** `delay`: the ms that the school has taken to admit the request. */
  Variables: { admitted: Pick<Call, 'caller' | 'inClass' | 'school'>; delay: number }
}

export type App = Hono<Environment>

const NOT_FRESH = 'Sign in again first, under “Signing in” on the school’s first page, to confirm that it is you.'

/** Is told of each response. */
export type Observer = (one: { method: string; route: string; status: number; ms: number }) => void

/** Serves the routes. Every request passes the same steps: rate limit, access, archive, size limit, schema. */
export function createApp(school: School, origin: string, routes: readonly Route[], observe?: Observer): App {
  const app: App = new Hono()
  const countRequest = createRateLimit()

  app.use(async (c, next) => {
    const began = performance.now()
    await next()
    c.header('cache-control', 'no-store')
    c.header('x-content-type-options', 'nosniff')
    // The route's pattern is logged instead of its path, which may contain a secret.
    const route = routePath(c, -1)
    const one = { method: c.req.method, route, status: c.res.status, ms: Math.round(performance.now() - began) }
    observe?.(one)
    if (!isProbe(route) || !c.res.ok) school.log.info({ ...one, user: c.get('admitted')?.caller?.id }, 'request')
  })
  for (const {
    method,
    path,
    access,
    worksWhenArchived,
    needsFreshSignIn,
    body,
    limit = LIMITS.body,
    handle,
  } of routes) {
    app.on(
      method,
      path,
      async (c, next) => {
        const began = school.now()
        const caller = await authenticateRequest(school, c.req.raw)
        await countRequest(caller, c.env.address)
        const inClass = await authoriseCaller(school.db, access, caller, c.req.param())
        if (inClass?.isArchived && method !== 'GET' && !worksWhenArchived) throw new HttpError(409, ARCHIVED)
        if (needsFreshSignIn && !caller?.isFresh) throw new HttpError(403, NOT_FRESH)
        const own = inClass ? await schoolAtRevision(school, inClass.id, inClass.revision) : school
        c.set('admitted', { caller, inClass, school: own })
        c.set('delay', school.now() - began)
        await next()
      },
      limitBody(limit),
      async (c) => {
        const call = { origin, params: c.req.param(), body: body && (await bodyOf(c, body)) }
        const arrivedAt = school.now() - c.get('delay')
        const result = await handle({
          ...call,
          ...c.get('admitted'),
          arrivedAt,
          request: c.req.raw,
          address: c.env.address,
        })
        if (result instanceof Response) return result
        return result === undefined ? c.body(null, 204) : Response.json(result)
      },
    )
  }
  app.notFound(() => responseTo(notFound('address')))
  app.onError((err) => {
    if (err instanceof HttpError) return responseTo(err)
    school.log.error({ err }, 'a request failed')
    return responseTo(new HttpError(500, 'The school’s server had an error. Try again in a moment.'))
  })
  return app
}

async function bodyOf(c: Context, schema: NonNullable<Route['body']>): Promise<unknown> {
  const json: unknown = await c.req.json().catch(async () => {
    if ((await c.req.text().catch(() => null)) === '' && schema.safeParse(undefined).success) return undefined
    throw new HttpError(400, 'The request’s body is not JSON.')
  })
  const { data, error } = schema.safeParse(json)
  if (error === undefined) return data
  const { path, message } = error.issues[0]!
  throw new HttpError(422, message.endsWith('.') ? message : `${path.join('.') || 'The body'}: ${message}.`)
}

/** Hono's own limit first makes a stream of the body, which costs as much as the rest of a small request. */
function limitBody(limit: number): MiddlewareHandler {
  const whileReading = bodyLimit({ maxSize: limit, onError: () => tooLarge(limit) })
  return (c, next) => {
    const length = c.req.header('content-length')
    if (length === undefined || c.req.header('transfer-encoding') !== undefined) return whileReading(c, next)
    return Number(length) > limit ? tooLarge(limit) : next()
  }
}

function tooLarge(limit: number): never {
  throw new HttpError(413, `The request is too large: the school accepts up to ${limit / 1024} KiB here.`)
}

function responseTo(error: HttpError): Response {
  const { status, message, retryAfter } = error
  const body: ErrorResponseBody = { message, ...(error instanceof MovedError && { movedTo: error.movedTo }) }
  return Response.json(body, { status, headers: retryAfter === undefined ? {} : { 'retry-after': String(retryAfter) } })
}
