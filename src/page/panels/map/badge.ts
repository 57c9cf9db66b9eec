import type { FaultSpec } from '../../../contract/faults.ts'
import { faultText, msText, type FaultView } from '../../../views/reducers/index.ts'

/** The badge of a link or a service with faults: the first fault, and the number of others. */
export interface Badge {
  glyph: 'clock' | 'cross' | 'drop' | 'hole' | 'status'
  text: string
  title: string
}

export function buildFaultBadge(faults: FaultView[]): Badge | null {
  const first = faults[0]
  if (!first) return null
  const more = faults.length > 1 ? ` +${faults.length - 1}` : ''
  return {
    ...badge(first.spec),
    title: faults.map((f) => faultText(f.spec)).join(', '),
    ...(more && { text: badge(first.spec).text + more }),
  }
}

/** Short names of faults. The badge's title has the full description. */
const SHORT = {
  slicer: 'slicer',
  limit_data: 'data limit',
  dns: 'DNS',
  duplicate: 'duplicates',
  reorder: 'reordered',
  memory_limit: 'memory limit',
  disk_full: 'disk full',
  call_error: 'errors',
  thread_switches: 'races',
  leader_election: 'no leader',
  rebalance: 'rebalance',
  redelivery: 'redelivery',
  lost_ack: 'lost acks',
  poison: 'poison',
  full_queue: 'full',
  eviction: 'eviction',
} as const

function badge(spec: FaultSpec): Pick<Badge, 'glyph' | 'text'> {
  switch (spec.type) {
    case 'latency':
      return { glyph: 'clock', text: `+${msText(spec.latency)}` }
    case 'http_delay':
      return { glyph: 'clock', text: `+${msText(spec.fixedDelay)}` }
    case 'loss':
      return { glyph: 'drop', text: `${spec.percent} % loss` }
    case 'reset_peer':
      return { glyph: 'cross', text: 'reset' }
    case 'timeout':
      return { glyph: 'hole', text: 'black hole' }
    case 'down':
      return { glyph: 'cross', text: 'down' }
    case 'partition':
      return { glyph: 'cross', text: 'cut' }
    case 'http_abort':
      return { glyph: 'status', text: String(spec.httpStatus) }
    case 'throttle':
      return { glyph: 'status', text: String(spec.httpStatus ?? 429) }
    case 'bandwidth':
    case 'slow':
    case 'slow_close':
    case 'cold_start':
      return { glyph: 'clock', text: faultText(spec) }
    case 'crash':
    case 'restart':
    case 'hang':
      return { glyph: 'cross', text: spec.type }
    case 'slow_broker':
      return { glyph: 'clock', text: `+${msText(spec.delay)}` }
    case 'clock_skew':
    case 'clock_jump':
      return { glyph: 'clock', text: 'clock' }
    default:
      return { glyph: 'drop', text: SHORT[spec.type] }
  }
}
