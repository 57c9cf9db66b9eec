import { isIsolatedPage } from './isolated-address.ts'

const OPENER = 'cross-origin-opener-policy'
const EMBEDDER = 'cross-origin-embedder-policy'
/** Marks a response whose headers the service worker has added, for the self-test. */
export const ADDED_BY_WORKER = 'x-isolated-by-service-worker'

const hasOpenerPolicy = (headers: Headers): boolean => /^same-origin\s*(;|$)/i.test(headers.get(OPENER) ?? '')
const hasEmbedderPolicy = (headers: Headers): boolean =>
  /^(credentialless|require-corp)/i.test(headers.get(EMBEDDER) ?? '')

export const hasIsolationHeaders = (headers: Headers): boolean => hasOpenerPolicy(headers) && hasEmbedderPolicy(headers)

/**
 * [W17] Adds the headers for cross-origin isolation where the host has not: to isolated.html, and to the scripts of
 * workers, which that page accepts only with an embedder policy. No other page changes, because isolation would cut it
 * off from a learning platform's window. The policy is `require-corp`, because Safari knows no other.
 */
export function withIsolation(request: Pick<Request, 'url' | 'destination'>, response: Response): Response {
  const isPage = isIsolatedPage(new URL(request.url))
  const isLacking = isPage
    ? !hasIsolationHeaders(response.headers)
    : request.destination === 'worker' && !hasEmbedderPolicy(response.headers)
  // A redirect cannot be copied. The browser follows it, and asks again.
  if (!isLacking || response.status !== 200) return response
  const headers = new Headers(response.headers)
  if (isPage) headers.set(OPENER, 'same-origin')
  if (!hasEmbedderPolicy(headers)) headers.set(EMBEDDER, 'require-corp')
  headers.set(ADDED_BY_WORKER, 'yes')
  return new Response(response.body, { headers })
}
