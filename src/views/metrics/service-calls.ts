import type { Ns } from '../../lib/time.ts'
import { outcomeAt, type Span, type TracesView } from '../reducers/index.ts'
import { Durations } from './durations.ts'

/** The calls to one service, as its callers saw them, in the order in which they ended. */
export interface ServiceCalls {
  service: string
  /** When the first of them began. */
  since: Ns
  ended: Ns[]
  took: Durations
  /** At index i, how many of the first i calls failed. */
  failures: number[]
}

/** The calls of a run. The objects stay the same while it grows. */
export interface Calls {
  /** All of them, in the order in which they ended. */
  all: Span[]
  /** In the order in which the services were first called. */
  services: ServiceCalls[]
}

/** How much of a run's traces has been read: only what has ended since is new. */
const read = new WeakMap<TracesView, Calls & { count: number }>()

export function collectServiceCalls(view: TracesView): Calls {
  const known = read.get(view) ?? { count: 0, all: [], services: [] }
  read.set(view, known)
  for (; known.count < view.ended.length; known.count++) add(known, view, view.ended[known.count]!)
  known.services.sort((a, b) => a.since - b.since)
  return known
}

/** Messages are no calls, and neither is what a simulated server asks for, such as a Prometheus that scrapes. */
export const isServiceCall = ({ kind, from, to }: Span, { servers }: TracesView): boolean =>
  kind === 'call' && !servers.has(to) && !servers.has(from)

const serviceOf = ({ to }: Span, { services }: TracesView): string => services.get(to) ?? to

function add({ all, services }: Calls, view: TracesView, span: Span): void {
  if (!isServiceCall(span, view)) return
  all.push(span)
  const service = serviceOf(span, view)
  let calls = services.find((one) => one.service === service)
  if (!calls) services.push((calls = { service, since: span.start, ended: [], took: new Durations(), failures: [0] }))
  calls.since = Math.min(calls.since, span.start)
  calls.ended.push(span.end!)
  calls.took.add(span.end! - span.start)
  calls.failures.push(calls.failures.at(-1)! + (outcomeAt(span, span.end!) === 'ok' ? 0 : 1))
}

/** By service, how many calls that began before `t` have still not ended. They are in none of its figures. */
export function waitingSince(view: TracesView, t: Ns): Map<string, number> {
  const connecting = [...view.opened.values()].filter(({ isEstablished }) => !isEstablished).map(({ span }) => span)
  const counts = new Map<string, number>()
  for (const span of new Set([...view.exchanges.values(), ...view.asked.values(), ...connecting])) {
    if (span.end !== null || span.start >= t || !isServiceCall(span, view)) continue
    const service = serviceOf(span, view)
    counts.set(service, (counts.get(service) ?? 0) + 1)
  }
  return counts
}
