import type { EventOf } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { reducer, type View } from './reducer.ts'

/** A fault's effect on a connection or a process. */
export interface Hit {
  event: EventOf<'fault.hit'>
  /** When the process exited, or when the next request on the connection arrived or was given up. */
  until: Ns
}

export interface FaultHitsView extends View {
  byConnection: Map<number, Hit[]>
  byProcess: Map<string, Hit[]>
  /** Hits on what a service has sent for a request, by the connection on which that request came. */
  byWork: Map<number, Hit[]>
  /** The connection of each `http` command that a fault has hit. */
  connectionOf: Map<string, number>
}

/** Lists where faults took effect. */
export const faultHits = reducer<FaultHitsView>(
  () => ({ version: 0, byConnection: new Map(), byProcess: new Map(), byWork: new Map(), connectionOf: new Map() }),
  (state, event) => {
    if (event.kind === 'process.exit') end(state.byProcess.get(event.process), event.t)
    if (event.kind === 'http.request' || event.kind === 'http.failed') end(state.byConnection.get(event.conn), event.t)
    if (event.kind !== 'fault.hit') return
    const hit = { event, until: Infinity }
    const { conn, process, aside } = event
    if (conn === undefined) return add(state.byProcess, process, hit)
    add(state.byConnection, conn, hit)
    if (aside?.work) add(state.byWork, aside.work[0], hit)
    if (aside?.request !== undefined) state.connectionOf.set(aside.request, conn)
  },
)

function add<K>(lists: Map<K, Hit[]>, key: K, hit: Hit): void {
  if (!lists.get(key)?.push(hit)) lists.set(key, [hit])
}

function end(hits: Hit[] = [], t: Ns): void {
  for (let i = hits.length - 1; hits[i]?.until === Infinity; i--) hits[i]!.until = t
}
