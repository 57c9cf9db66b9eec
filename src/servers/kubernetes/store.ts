import type { Kind, KubeObject, ObjectOf } from '../../contract/kubernetes.ts'
import type { Cluster } from './state.ts'

/** Reading the cluster's objects, and reporting on them. The API server creates, updates and deletes them. */

/** The oldest events are dropped beyond this number. The real API server keeps each for an hour. */
const EVENTS = 500

export const get = <K extends Kind>({ state }: Cluster, kind: K, name: string): ObjectOf<K> | undefined =>
  state.objects[kind].get(name)

/** In the order of their creation. */
export const list = <K extends Kind>({ state }: Cluster, kind: K): ObjectOf<K>[] => [...state.objects[kind].values()]

/** Call it after changing a stored object in place. */
export function markChanged({ state }: Cluster): void {
  state.version++
}

export function recordEvent(
  { state, host }: Cluster,
  { kind, metadata: { name, uid = '' } }: KubeObject,
  from: string,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  const same = state.events.findLast((one) => one.uid === uid && one.reason === reason && one.message === message)
  if (same) Object.assign(same, { count: same.count + 1, last: host.now })
  else state.events.push({ kind, name, uid, type, reason, message, from, count: 1, first: host.now, last: host.now })
  if (state.events.length > EVENTS) state.events.shift()
  const object = `${kind.toLowerCase()}/${name}`
  host.emit('cluster.event', kind === 'Pod' ? name : '', { object, type, reason, message })
}

/** For a lasting state, which a controller meets again whenever it runs. Reports it unless that was the last event. */
export const recordOnce: typeof recordEvent = (c, object, from, type, reason, message) => {
  const own = c.state.events.filter(({ uid }) => uid === object.metadata.uid)
  const latest = Math.max(...own.map(({ last }) => last))
  if (!own.some((one) => one.message === message && one.last === latest))
    recordEvent(c, object, from, type, reason, message)
}
