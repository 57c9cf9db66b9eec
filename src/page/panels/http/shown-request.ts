import type { LabEvent } from '../../../contract/events.ts'
import type { SavedRequest } from '../../../contract/lesson.ts'
import { headersText, withContentType } from './headers.ts'
import type { SentRequest } from './history.ts'

type Content = Pick<SavedRequest, 'method' | 'url' | 'headers' | 'body'>

/** Returns the sent request that an event belongs to: its command, its arrival or its outcome. */
export function requestOfEvent(sent: readonly SentRequest[], event: LabEvent | undefined): SentRequest | undefined {
  if (event === undefined) return undefined
  const id = 'request' in event ? event.request : undefined
  return sent.findLast((one) => one.seq === event.seq || one.id === id)
}

/** Returns the requests that were sent together with this one, in order. A single request is a burst of one. */
export function findRequestBurst(sent: readonly SentRequest[], one: SentRequest): SentRequest[] {
  const isPart = (other: SentRequest | undefined) =>
    other !== undefined &&
    (firstId(other) === firstId(one) ||
      // Checks number the requests of a burst like any others, but send them at one instant.
      (other.t === one.t && !other.id.includes('+') && !one.id.includes('+') && isSame(other.request, one.request)))
  let from = sent.lastIndexOf(one)
  let to = from + 1
  while (isPart(sent[from - 1])) from--
  while (isPart(sent[to])) to++
  return sent.slice(from, to)
}

const firstId = ({ id }: SentRequest): string => id.split('+')[0]!

/** Gives a request the name of the saved request that it equals, or else ''. */
export function asSaved(request: Omit<SavedRequest, 'name'>, saved: readonly SavedRequest[]): SavedRequest {
  const { method, url, headers, body, timeout, times = 1 } = request
  const equal = saved.filter((one) => isSame(one, request))
  const named = equal.find((one) => (one.times ?? 1) === times) ?? equal[0]
  return { name: named?.name ?? '', method, url, headers, body, times, ...(timeout === undefined ? {} : { timeout }) }
}

const isSame = (a: Content, b: Content): boolean =>
  a.url === b.url &&
  a.body === b.body &&
  a.method.toUpperCase() === b.method.toUpperCase() &&
  headersText(withContentType(a.headers, a.body)) === headersText(withContentType(b.headers, b.body))

/** Splits http://orders:8001/orders?page=2 into `orders` and `/orders?page=2`. */
export function splitRequestUrl(url: string): { service: string; path: string } {
  const [, service = '', path = url] = /^https?:\/\/([^/:?]*)[^/?]*(.*)$/s.exec(url) ?? []
  return { service, path: path === '' ? '/' : path }
}
