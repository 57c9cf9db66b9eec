import * as z from 'zod/mini'
import { route, UUID, type Call, type Route } from '../http/route.ts'
import { perform, type Details, type Steps } from './perform.ts'

type Staff = 'staff' | 'instructor'

interface Action<Who extends Staff, Body, Acted extends Details, Concluded extends Details>
  extends
    Pick<Route<Who>, 'method' | 'path' | 'access' | 'limit' | 'worksWhenArchived'>,
    Steps<Call<Who, Body>, Acted, Concluded> {
  /** An object, without `isPreview`. */
  body?: z.ZodMiniType<Body>
  /** Runs before the transaction, also in a preview. Returns the other class that the action changes, if there is one. */
  prepare?(call: Call<Who, Body>): Promise<string | void>
  /** Runs once a change has been committed. */
  afterwards?(call: Call<Who, Body>): Promise<void>
}

const isPreview = z._default(z.boolean(), false)

/** For a route that needs nothing else, and so may have no body at all. */
const previewSchema = z._default(z.object({ isPreview }), { isPreview: false })

/**
 * [SC144] Declares a route that changes a class. It gets a preview (`isPreview` in its body), responds with its Effect,
 * and can be undone from the history.
 */
export function action<Who extends Staff, Body, Acted extends Details, Concluded extends Details = void>(
  one: Action<Who, Body, Acted, Concluded>,
): Route {
  const { what: _what, act: _act, conclude: _conclude, prepare, afterwards, body, ...rest } = one
  const schema = body ? z.extend(body as unknown as z.ZodMiniObject, { isPreview }) : previewSchema
  return route({
    ...rest,
    isAction: true,
    body: schema as z.ZodMiniType<{ isPreview: boolean }>,
    async handle({ body: { isPreview: isTrial, ...given }, ...others }) {
      const call = { ...others, body: given } as Call<Who, Body> & Call<Staff>
      const [other, user = ''] = [await prepare?.(call), call.params['user']]
      const scope = {
        classIds: [call.inClass.id, ...(other ? [other] : [])],
        users: UUID.test(user) ? [user] : undefined,
      }
      const effect = await perform(call, one, { scope, isPreview: isTrial })
      if (effect.action !== null) await afterwards?.(call)
      return effect
    },
  })
}
