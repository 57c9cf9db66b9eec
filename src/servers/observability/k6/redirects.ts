import { getHeader } from '../../../protocols/http/header.ts'
import type { Outcome, OutgoingRequest } from '../../http/call.ts'

/**
 * The request that a response redirects to, as Go's client makes it; null if the response is final. Only 307 and 308
 * keep the method and the body. Source: https://pkg.go.dev/net/http#Client.Do
 */
export function buildRedirectRequest(request: OutgoingRequest, outcome: Outcome): OutgoingRequest | null {
  if ('error' in outcome || ![301, 302, 303, 307, 308].includes(outcome.status)) return null
  const location = getHeader(outcome, 'location')
  const next = location ? URL.parse(location, request.url) : null
  if (!next) return null
  const isSameHost = next.hostname === new URL(request.url).hostname
  const headers = Object.entries(request.headers).filter(
    ([name]) => isSameHost || !/^(authorization|cookie)$/i.test(name),
  )
  const same = { ...request, url: next.href, headers: Object.fromEntries(headers) }
  if (outcome.status >= 307) return same
  return { ...same, method: request.method === 'HEAD' ? 'HEAD' : 'GET', body: new Uint8Array() }
}
