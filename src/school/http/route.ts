import type { ContentfulStatusCode } from 'hono/utils/http-status'
import type * as z from 'zod/mini'
import type { Role } from '../../contract/school.ts'
import type { School } from '../school.ts'

/**
 * Who may call a route. `member`, `staff` (assistants and instructors) and `instructor` refer to the class in its path,
 * as `:class`. Whatever else the path names, the handler has to look for within that class, or among the caller's own
 * things.
 */
export type Access = 'anyone' | 'signed-in' | 'member' | 'staff' | 'instructor' | 'owner'

export interface Caller {
  id: string
  name: string
  isOwner: boolean
  /** The hash of the session's token. */
  session: string
  /** [SC140] They have only just proved who they are. */
  isFresh: boolean
}

export interface Call<Who extends Access = Access, Body = unknown> {
  /** [SC100] For a route within a class, its course and its syllabus are that class's. */
  school: School
  /** The school's public address, without a path. */
  origin: string
  request: Request
  /** [SC56] Where the request comes from. */
  address: string
  /** [SC4] When the request was complete, however long it has waited for the school since. */
  arrivedAt: number
  params: Record<string, string>
  body: Body
  caller: Who extends 'anyone' ? Caller | null : Caller
  /** The class in the path, and the caller's role there. */
  inClass: Who extends 'member' | 'staff' | 'instructor' ? { id: string; role: Role; isArchived: boolean } : null
}

export interface Route<Who extends Access = Access, Body = unknown> {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  path: string
  access: Who
  /** [SC125] It changes no work, grade, rule or member. An archived class refuses every other route but a GET. */
  worksWhenArchived?: true
  /** [SC140] Whoever finds a session open could otherwise take or destroy the account. */
  needsFreshSignIn?: true
  /** [SC144] It has a preview, and can be undone. Only `action` and the undo itself set this. */
  isAction?: true
  /** The schema of the JSON body, which may be empty if that has a default. Without one, the body is left in `request`. */
  body?: z.ZodMiniType<Body>
  /** The most bytes in the body, if that is more than usual. */
  limit?: number
  /** Returns a Response, a value to send as JSON, or nothing. */
  handle(call: Call<Who, Body>): Promise<unknown>
}

export const route = <Who extends Access, Body>(one: Route<Who, Body>): Route => one as unknown as Route

/** Ends a request with an error response. `message` says what happened and what the user can do. */
export class HttpError extends Error {
  readonly status: ContentfulStatusCode
  /** In seconds. */
  readonly retryAfter: number | undefined
  constructor(status: ContentfulStatusCode, message: string, retryAfter?: number) {
    super(message)
    this.status = status
    this.retryAfter = retryAfter
  }
}

export const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/

/** [SC180] The caller has been moved from the class that they asked about. */
export class MovedError extends HttpError {
  readonly movedTo: string
  constructor({ id, name }: { id: string; name: string }) {
    super(404, `Your instructor has moved you to “${name}”, with your work and your grades.`)
    this.movedTo = id
  }
}

/** Returns an id from a path. PostgreSQL would answer anything but a UUID with an error. */
export function requireUuid(text: string | undefined, what: string): string {
  if (!UUID.test(text ?? '')) throw notFound(what)
  return text!
}

export const notFound = (what: string): HttpError => new HttpError(404, `There is no such ${what}.`)
