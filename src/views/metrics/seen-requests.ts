import type { Ns } from '../../lib/time.ts'
import type { Span, TracesView } from '../reducers/index.ts'
import { isServiceCall } from './service-calls.ts'
import { classifyCallError } from '../../contract/call-error-kinds.ts'

/** A request that has ended, as the network saw it: plain data for another thread. */
export interface SeenRequest {
  end: Ns
  /** Services, not their processes. */
  from: string
  to: string
  method: string
  /** The path without what names a single thing. */
  route: string
  status: number | null
  /** '' for none, a status from 500 on, or what happened instead of a response. */
  error: string
  /** How long the caller waited, and how long the service worked on it; null where it gave no response. */
  took: Ns
  answered: Ns | null
}

/** Of the `count` spans of a run that ended after the first `from`. */
export function seenRequests(view: TracesView, from = 0, count = Infinity): SeenRequest[] {
  return view.ended
    .slice(from, from + count)
    .filter((span) => isServiceCall(span, view))
    .map((span) => seen(span, view))
}

function seen(
  { from, to, name, start, end, arrived, answered, status, error }: Span,
  { services }: TracesView,
): SeenRequest {
  const [, method = '', path = ''] = /^(\S+) (.*)$/s.exec(name) ?? []
  return {
    end: end!,
    from: services.get(from) ?? from,
    to: services.get(to) ?? to,
    method,
    route: toRoutePattern(path),
    status,
    error:
      error !== null
        ? classifyCallError(error)?.cause === 'timed out'
          ? 'timeout'
          : 'connection_error'
        : status !== null && status >= 500
          ? String(status)
          : '',
    took: end! - start,
    answered: arrived === null || answered === null || status === null ? null : answered - arrived,
  }
}

const ID = /^(?:\d+|[\da-f]{8}-[\da-f-]{27}|(?=.*\d)[\da-f]{12,}|[A-Za-z]+[-_]\d+)$/i

/** `/orders/7?full=1` as `/orders/{id}`: the log does not know a service's own routes. */
export const toRoutePattern = (path: string): string =>
  path
    .replace(/[?#].*$/s, '')
    .split('/')
    .map((part) => (ID.test(part) ? '{id}' : part))
    .join('/')
