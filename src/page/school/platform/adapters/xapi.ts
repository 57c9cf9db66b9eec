import type { Launch } from './cmi5-launch.ts'
import { OPEN_AGAIN, PlatformError, platformUnreachableError } from './session.ts'

/** A request with a `statement` posts it, one with a `document` puts it, and any other reads. */
interface XapiRequest {
  query?: Record<string, string>
  statement?: object
  document?: object
  /** A 404 gives null instead of an error. */
  mayBeMissing?: boolean
  /** The page is closing. */
  isLast?: boolean
}

export type XapiClient = (path: string, request: XapiRequest) => Promise<unknown>

/** A request that hangs would hold up every later result. */
const TIMEOUT_MS = 20_000

/** Fetches the token that every other request needs. The platform hands it out only once. */
export async function fetchToken({ fetch: address }: Launch, fetch: typeof globalThis.fetch): Promise<string> {
  const answer = (await bodyOf(fetch(address, { method: 'POST', credentials: 'omit' }))) as Record<
    string,
    unknown
  > | null
  const token = answer?.['auth-token']
  if (typeof token === 'string' && token !== '') return token
  const reason = answer?.['error-text'] == null ? '' : `: “${String(answer['error-text'])}”`
  throw new PlatformError(`The platform denied this page access${reason}. ${OPEN_AGAIN}`)
}

export const createXapiClient =
  ({ endpoint }: Launch, token: string, fetch: typeof globalThis.fetch): XapiClient =>
  (path, request) => {
    const { query, statement, document, mayBeMissing = false, isLast = false } = request
    const body = statement ?? document
    const address = `${endpoint.replace(/\/$/, '')}/${path}${query === undefined ? '' : `?${new URLSearchParams(query)}`}`
    return bodyOf(
      fetch(address, {
        method: statement !== undefined ? 'POST' : document !== undefined ? 'PUT' : 'GET',
        credentials: 'omit',
        cache: 'no-store',
        keepalive: isLast,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        headers: {
          authorization: `Basic ${token}`,
          'x-experience-api-version': '1.0.3',
          ...(body !== undefined && { 'content-type': 'application/json' }),
        },
        ...(body !== undefined && { body: JSON.stringify(body) }),
      }),
      mayBeMissing,
    )
  }

async function bodyOf(pending: Promise<Response>, mayBeMissing = false): Promise<unknown> {
  const response = await pending.catch(() => {
    throw platformUnreachableError()
  })
  if (response.status === 404 && mayBeMissing) return null
  if (response.status === 401) throw new PlatformError(`Your platform session has ended. ${OPEN_AGAIN}`)
  if (!response.ok) {
    const advice = 'If this continues, reopen this page from your course on the platform.'
    throw new PlatformError(`The platform responded with status ${response.status}. ${advice}`, { canRetry: true })
  }
  const text = await response.text().catch(() => {
    throw platformUnreachableError()
  })
  try {
    return JSON.parse(text) as unknown
  } catch {
    // The response to an accepted statement or document may have no body.
    return null
  }
}
