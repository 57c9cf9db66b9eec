/**
 * Requests to GitHub, without credentials. Its API and its raw files allow requests from any origin. Its archives, on
 * codeload.github.com, do not, so a repository is fetched file by file. The only header sent is Accept, which needs no
 * preflight. Sources:
 * https://docs.github.com/en/rest/using-the-rest-api/using-cors-and-jsonp-to-make-cross-origin-requests
 * https://docs.github.com/en/rest/using-the-rest-api/rate-limits-for-the-rest-api
 * https://github.com/octokit/rest.js/issues/3
 */
export const GITHUB_API_URL = 'https://api.github.com'
export const GITHUB_RAW_URL = 'https://raw.githubusercontent.com'

export const ZIP_INSTEAD = 'choose Code, then Download ZIP, on the repository’s page, and import that file'

export interface Network {
  fetch(url: string, init: RequestInit): Promise<Response>
  /** In ms since 1970. */
  now(): number
}

interface Asking {
  signal: AbortSignal
  accept?: string
  /** Error statuses that the caller handles. */
  expected?: readonly number[]
}

/** [PG12] Gets a whole response. Rejects with a message for the learner. */
export async function fetchFromGitHub(
  network: Network,
  url: string,
  { signal, accept = '*/*', expected = [] }: Asking,
): Promise<{ status: number; body: Uint8Array }> {
  const { host } = new URL(url)
  const unreachable = (cause: unknown): never => {
    signal.throwIfAborted()
    // A page cannot tell a failed connection from a response without CORS headers.
    throw new Error(
      `The browser could not fetch from ${host}. You may be offline, your network may block GitHub, or GitHub may be limiting requests. Try again later, or ${ZIP_INSTEAD}.`,
      { cause },
    )
  }
  const response = await network
    .fetch(url, { signal, headers: { accept }, credentials: 'omit', referrerPolicy: 'no-referrer' })
    .catch(unreachable)
  const { status, headers } = response
  const body = new Uint8Array(await response.arrayBuffer().catch(unreachable))
  if (response.ok || expected.includes(status)) return { status, body }
  const said = messageIn(body)
  if (status === 429 || (status === 403 && (headers.has('retry-after') || /rate limit/i.test(said))))
    throw new Error(`${rateLimitOf(headers, network.now())}, or ${ZIP_INSTEAD}.`)
  throw new Error(
    `GitHub responded with status ${status}${said && ` (${said})`} for ${url}. Try again later, or ${ZIP_INSTEAD}.`,
  )
}

function messageIn(body: Uint8Array): string {
  try {
    const { message } = JSON.parse(new TextDecoder().decode(body)) as { message?: unknown }
    return typeof message === 'string' ? message.slice(0, 200) : ''
  } catch {
    return ''
  }
}

function rateLimitOf(headers: Headers, now: number): string {
  const inMinutes = (ms: number): string => (ms > 60_000 ? `in ${Math.ceil(ms / 60_000)} minutes` : 'in a minute')
  const reset = Number(headers.get('x-ratelimit-reset')) * 1000
  if (headers.get('x-ratelimit-remaining') === '0' && reset > 0) {
    const minute = new Date(Math.ceil(reset / 60_000) * 60_000).toLocaleTimeString('en-GB', { timeStyle: 'short' })
    return `GitHub allows ${headers.get('x-ratelimit-limit') ?? 60} requests an hour from your network, and that limit has been reached. It resets at ${minute}, ${inMinutes(reset - now)}. Try again then`
  }
  const wait = Number(headers.get('retry-after')) * 1000
  return `GitHub is limiting requests from your network. Try again ${wait > 0 ? inMinutes(wait) : 'in a few minutes'}`
}
