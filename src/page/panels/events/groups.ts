import type { EventKind, LabEvent } from '../../../contract/events.ts'
import type { Meaning } from '../../design/index.ts'

export type Group = 'requests' | 'messages' | 'processes' | 'faults' | 'problems' | 'output' | 'network' | 'run'

export const GROUPS: readonly { id: Group; title: string }[] = [
  { id: 'requests', title: 'Requests' },
  { id: 'messages', title: 'Messages' },
  { id: 'processes', title: 'Processes' },
  { id: 'faults', title: 'Faults' },
  { id: 'problems', title: 'Problems' },
  { id: 'run', title: 'Run' },
  { id: 'output', title: 'Output' },
  { id: 'network', title: 'Network' },
]

/** The groups that are shown first: they tell the story without the network's details. */
export const FIRST_SHOWN: readonly Group[] = ['requests', 'messages', 'processes', 'faults', 'problems', 'run']

export function getEventGroup(kind: EventKind): Group {
  const [family] = kind.split('.')
  switch (family) {
    case 'http':
    case 'client':
    case 'function':
    case 'model':
    case 'db':
      return 'requests'
    case 'bus':
      return 'messages'
    case 'process':
    case 'cluster':
      return 'processes'
    case 'fault':
    case 'thread':
      return 'faults'
    case 'problem':
    case 'alert':
      return 'problems'
    case 'stdout':
    case 'stderr':
    case 'kubectl':
      return 'output'
    case 'net':
    case 'dns':
      return 'network'
    case 'world':
      return kind === 'world.missing' ? 'problems' : 'requests'
    default:
      return 'run'
  }
}

/** Returns the kind as a word: http.request becomes "request". */
export const kindWord = (kind: EventKind): string => kind.slice(kind.indexOf('.') + 1)

export function getEventMeaning(event: LabEvent): Meaning | null {
  switch (event.kind) {
    case 'http.response':
      return event.status >= 500 ? 'failed' : event.status >= 400 ? 'degraded' : null
    case 'http.failed':
    case 'client.failed':
    case 'net.refused':
    case 'world.missing':
      return 'failed'
    case 'process.exit':
      return event.cause === 'stop' || (event.cause === 'exit' && event.code === 0) ? null : 'failed'
    case 'net.tls':
      return event.ok ? null : 'failed'
    case 'bus.dead':
    case 'bus.drop':
    case 'bus.error':
      return 'failed'
    case 'bus.requeue':
      return 'degraded'
    case 'function.end':
      return event.outcome === 'ok' ? null : 'failed'
    case 'function.dropped':
      return 'failed'
    case 'model.run':
      return event.error === undefined ? null : 'failed'
    case 'function.throttled':
    case 'function.retry':
      return 'degraded'
    case 'alert.firing':
      return 'failed'
    case 'db.statement':
    case 'db.disconnect':
      return event.error === undefined ? null : 'failed'
    case 'db.wait':
      return 'degraded'
    case 'alert.pending':
      return 'degraded'
    case 'process.ready':
    case 'process.healthy':
    case 'alert.inactive':
      return 'healthy'
    case 'process.unhealthy':
    case 'process.blocked':
    case 'problem':
    case 'net.reset':
    case 'net.retransmit':
      return 'degraded'
    case 'cluster.event':
      return event.type === 'Warning' ? 'degraded' : null
    case 'cluster.rollout':
      return event.state === 'stalled' ? 'failed' : event.state === 'complete' ? 'healthy' : null
    case 'fault.arm':
    case 'fault.hit':
      return 'injected'
    default:
      return null
  }
}
