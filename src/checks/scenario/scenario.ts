import type { WorldCommand } from '../../contract/commands.ts'
import type { PlainRequest, PlannedRequest, Probe, Scenario } from '../../contract/swarm.ts'
import type { Step } from '../../contract/workload.ts'
import { SECOND, type Ns } from '../../lib/time.ts'

export type { PlainRequest, PlannedRequest, Probe, Scenario }
export type Header = PlainRequest['headers'][number]

/** What applies where a scenario file says nothing. */
export const DEFAULT_SCENARIO: Scenario = {
  requests: [],
  invariants: [],
  length: 10 * SECOND,
  recovery: 10 * SECOND,
  crash: null,
}
/** The number of different requests to take from checks and other sources that nobody wrote for a swarm. */
export const MAX_GATHERED = 20
/** The interval between requests without a time of their own. */
export const DEFAULT_REQUEST_INTERVAL: Ns = SECOND / 2

/**
 * Spreads requests without a time of their own over the length, and repeats them from the start once all have been
 * sent. The steps of a workload follow them in each round.
 */
export function spreadRequests(requests: PlainRequest[], length: Ns, steps: Step[] = []): PlannedRequest[] {
  const count = requests.length + steps.length
  if (count === 0) return []
  const times = Math.max(count, Math.floor(length / DEFAULT_REQUEST_INTERVAL))
  const every = Math.floor(length / times)
  return Array.from({ length: times }, (_, i) => {
    const step = (i % count) - requests.length
    if (step < 0) return { at: i * every, request: requests[i % count]! }
    return { at: i * every, request: steps[step]!.request, of: { step, round: Math.floor(i / count) + 1 } }
  })
}

/** Adds the headers that a request does not have yet. */
export function withHeaders(request: PlainRequest, headers: readonly Header[]): PlainRequest {
  const own = new Set(request.headers.map(([name]) => name.toLowerCase()))
  return { ...request, headers: [...request.headers, ...headers.filter(([name]) => !own.has(name.toLowerCase()))] }
}

/**
 * Puts the request's number in the place of `{n}` in its address and body, and into its Idempotency-Key, so that each
 * request can be recognised.
 */
export function numberRequest(request: PlainRequest, n: number): PlainRequest {
  if (!request.url.includes('{n}') && !request.body.includes('{n}')) return request
  const put = (text: string): string => text.replaceAll('{n}', String(n))
  return {
    ...request,
    url: put(request.url),
    body: put(request.body),
    headers: [...request.headers, ['Idempotency-Key', String(n)]],
  }
}

/** A scenario's kubectl commands, in order of time. */
export const kubectlCommands = ({ kubectl = [] }: Scenario): { at: Ns; command: WorldCommand }[] =>
  kubectl
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, args }, i) => ({ at, command: { type: 'kubectl', id: `kubectl-${i + 1}`, args } }))

/** Names a request for people: POST http://orders:8001/orders */
export const formatRequestLine = ({ method, url }: PlainRequest): string => `${method} ${url}`

/** Each of the requests once, in their order. */
export function dedupeRequests(requests: PlainRequest[]): PlainRequest[] {
  const seen = new Map<string, PlainRequest>()
  for (const request of requests) {
    const key = JSON.stringify([request.method, request.url, request.body, request.headers])
    if (!seen.has(key)) seen.set(key, request)
  }
  return [...seen.values()]
}
