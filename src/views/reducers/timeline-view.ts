import type { EventOf } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { firstFrom } from './binary-search.ts'
import type { View } from './reducer.ts'

/**
 * The lab's load: each request that was not sent on behalf of another one, from sending to response. A request takes
 * the first free lane, so the number of used lanes is the number of requests that wait at once. Stored in columns,
 * because a long run has a hundred thousand.
 */
export interface Load {
  from: Ns[]
  /** Infinity while the request waits. */
  to: Ns[]
  lane: number[]
  failed: boolean[]
  /** Waiting requests by their exchange, or by the id of their command until there is an exchange. */
  waiting: Map<string | number, number>
  /** When each lane becomes free. */
  freeFrom: Ns[]
  /**
   * The process that works on each exchange. For each process: the number of its exchanges, and when the last one
   * ended.
   */
  worker: Map<number, string>
  busy: Map<string, { count: number; endedAt: Ns }>
}

/** The kinds of marks on the time bar. Errors are exchanges that failed; problems are reported by a process. */
export type MarkKind =
  | 'request'
  | 'error'
  | 'hit'
  | 'start'
  | 'restart'
  | 'ready'
  | 'stop'
  | 'crash'
  | 'unhealthy'
  | 'problem'
  | 'blocked'
  | 'arm'
  | 'clear'
  | 'command'
  | 'rollout'

/** Marks of one kind in columns, because 50,000 of them have to be counted into pixels within one frame. */
export interface MarkRow {
  t: Ns[]
  seq: number[]
}

/** A period in a process's life, for the lifelines. */
interface LifeSpan {
  process: string
  up: boolean
  from: Ns
  to: Ns | null
}

/** A period in which a process's event loop was blocked. It is known only when it is over, with the event `seq`. */
interface BlockedSpan {
  process: string
  from: Ns
  to: Ns
  what: string
  seq: number
}

/** The time in which a Deployment goes over to a revision. `replaced`: the next rollout began before it was complete. */
interface RolloutSpan {
  deployment: string
  revision: number
  image: string
  from: Ns
  to: Ns | null
  state: EventOf<'cluster.rollout'>['state'] | 'replaced'
}

export interface TimelineView extends View {
  rows: Record<MarkKind, MarkRow>
  lives: Map<string, LifeSpan[]>
  /** By process, in order. The periods of one process do not overlap. */
  blocked: Map<string, BlockedSpan[]>
  /** In the order of their beginning. A Deployment's first is left out, because it only starts the pods. */
  rollouts: RolloutSpan[]
  /** Waiting and finished requests, as the time bar draws them. */
  load: Load
  /** Time of the latest event. */
  end: Ns
}

const MARK_KINDS: readonly MarkKind[] = [
  'request',
  'error',
  'hit',
  'start',
  'restart',
  'ready',
  'stop',
  'crash',
  'unhealthy',
  'problem',
  'blocked',
  'arm',
  'clear',
  'command',
  'rollout',
]

const emptyRows = () =>
  Object.fromEntries(MARK_KINDS.map((k) => [k, { t: [], seq: [] }])) as unknown as Record<MarkKind, MarkRow>

const emptyLoad = (): Load => ({
  from: [],
  to: [],
  lane: [],
  failed: [],
  waiting: new Map(),
  freeFrom: [],
  worker: new Map(),
  busy: new Map(),
})

export const emptyTimeline = (): TimelineView => ({
  version: 0,
  rows: emptyRows(),
  lives: new Map(),
  blocked: new Map(),
  rollouts: [],
  load: emptyLoad(),
  end: 0,
})

/** What blocks a process's event loop at `t`. The first and last instant are included. */
export function blockedAt({ blocked }: Pick<TimelineView, 'blocked'>, process: string, t: Ns): BlockedSpan | null {
  const spans = blocked.get(process)
  if (spans === undefined) return null
  const span = spans[firstFrom(spans.length, (i) => spans[i]!.to, t)]
  return span !== undefined && span.from <= t ? span : null
}
