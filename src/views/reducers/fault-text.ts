import { isBrokerFault, isProcessFault } from '../../contract/fault-targets.ts'
import type { FaultScope, FaultSpec, FaultType } from '../../contract/faults.ts'
import { bytesText, msText, whoText } from './units.ts'

/** Describes a fault with units: "3 s latency", "HTTP 503", "30 % loss". */
export function faultText(spec: FaultSpec): string {
  switch (spec.type) {
    case 'latency':
      return `${msText(spec.latency)} latency${spec.jitter ? ` \u00b1 ${msText(spec.jitter)}` : ''}${streamText(spec)}`
    case 'loss':
      return `${spec.percent} % loss${streamText(spec)}`
    case 'reset_peer':
      return spec.timeout ? `reset after ${msText(spec.timeout)}` : 'reset'
    case 'timeout':
      return `black hole${spec.timeout ? ` for ${msText(spec.timeout)}` : ''}${streamText(spec)}`
    case 'down':
      return 'down'
    case 'bandwidth':
      return `at most ${spec.rate} KB/s${streamText(spec)}`
    case 'slicer':
      return `slices of ${bytesText(spec.average_size)}${streamText(spec)}`
    case 'limit_data':
      return `closed after ${bytesText(spec.bytes)}${streamText(spec)}`
    case 'slow_close':
      return `${msText(spec.delay)} slower to close${streamText(spec)}`
    case 'partition': {
      const way = spec.direction && spec.direction !== 'both' ? ` (${spec.direction})` : ''
      return `${spec.hold ? 'packets held' : 'cut'}${way}`
    }
    case 'dns':
      return `${spec.action === 'timeout' ? 'no DNS response' : 'NXDOMAIN'} for ${spec.names?.join(', ') ?? 'every name'}`
    case 'http_abort':
      return `HTTP ${spec.httpStatus}${requestShare(spec)}`
    case 'http_delay':
      return `${msText(spec.fixedDelay)} HTTP delay${requestShare(spec)}`
    case 'duplicate':
      return `${spec.percent} % of requests sent twice`
    case 'reorder':
      return `${spec.percent} % of requests overtaken`
    case 'throttle':
      return `${spec.limit} requests at once${spec.queue ? `, ${spec.queue} queued` : ''}`
    case 'crash':
      return `crash${triggerText(spec)}`
    case 'restart':
      return `restart${triggerText(spec)}`
    case 'hang':
      return `hang${triggerText(spec)}`
    case 'slow':
      return `${spec.delay === undefined ? `${spec.factor} times slower` : `${msText(spec.delay)} a step`}${triggerText(spec)}`
    case 'clock_skew':
      return `clock ${[spec.offset && signedMs(spec.offset), spec.rate !== undefined && `at ${spec.rate} times its rate`].filter(Boolean).join(', ') || 'as it is'}`
    case 'clock_jump':
      return `clock jump of ${signedMs(spec.offset)}`
    case 'memory_limit':
      return `${spec.limit} MiB of memory`
    case 'disk_full':
      return spec.free ? `${spec.free} KiB of disk left` : 'disk full'
    case 'call_error':
      return `${spec.times === 0 ? 'watching calls' : (spec.error ?? 'errors')} in ${spec.calls?.join(', ') ?? 'SQLite and files'}${spec.line ? ` at ${spec.line}` : ''}`
    case 'thread_switches':
      return `thread switches${spec.at ? ` at ${spec.at.join(', ')}` : ''}${spec.schedule ? `, schedule ${spec.schedule}` : ''}`
    case 'leader_election':
      return `leader lost${spec.channel ? ` on ${spec.channel}` : ''}${spec.downtime ? ` for ${msText(spec.downtime)}` : ''}`
    case 'slow_broker':
      return `responds ${msText(spec.delay)} later`
    case 'rebalance':
      return `rebalance${spec.queue ? ` of ${spec.queue}` : ''}${spec.every ? ` every ${msText(spec.every)}` : ''}`
    case 'redelivery':
      return `${spec.percentage ?? 100} % redelivered`
    case 'lost_ack':
      return `${spec.percentage ?? 100} % of replies lost`
    case 'poison':
      return `poison message in ${spec.channel}`
    case 'full_queue':
      return `no room${spec.channel ? ` in ${spec.channel}` : ''}`
    case 'eviction':
      return `${spec.keys ?? 'keys'} evicted`
    case 'cold_start':
      return `starts ${msText(spec.startupDelay)} later`
  }
}

const streamText = ({ direction }: { direction?: string | undefined }): string =>
  direction && direction !== 'both' ? ` ${direction}` : ''
const signedMs = (ms: number): string => `${ms < 0 ? '\u2212' : '+'}${msText(Math.abs(ms))}`

function triggerText({
  after,
  at,
  nth = 1,
}: {
  after?: number | undefined
  at?: string | undefined
  nth?: number | undefined
}): string {
  return `${after ? ` after ${msText(after)}` : ''}${at === undefined ? '' : ` at ${at}${nth > 1 ? ` number ${nth}` : ''}`}`
}

/** The name of a fault by its id. The lesson's faults have names, those from the page have numbers. */
export const faultName = (id: string): string =>
  /^fault-\d+$/.test(id) ? id.replace('-', ' ') : `the fault \u201c${id}\u201d`

/**
 * Describes where a fault applies: "orders to payments", "all links to payments", "every link", or "payments" for a
 * process fault.
 */
export function scopeText(scope: FaultScope, type?: FaultType): string {
  if (type !== undefined && isBrokerFault(type)) return scope.to ?? 'every broker'
  if (type !== undefined && isProcessFault(type)) return scope.to ?? 'every service'
  if (scope.from === undefined && scope.to === undefined) return 'every link'
  if (scope.from === undefined) return `all links to ${scope.to}`
  return scope.to === undefined ? `all links from ${whoText(scope.from)}` : `${whoText(scope.from)} to ${scope.to}`
}

/** Further details of a scope; '' if there are none. */
export function scopeNote(scope: FaultScope): string {
  const parts: string[] = []
  if (scope.toxicity !== undefined && scope.toxicity < 1) parts.push(`${Math.round(scope.toxicity * 100)} % of them`)
  if (scope.mode !== undefined && scope.mode !== 'all') parts.push(modeText(scope.mode, scope.value ?? 0))
  if (scope.duration !== undefined) parts.push(`for ${msText(scope.duration)}`)
  return parts.join(', ')
}

const modeText = (mode: 'one' | 'fixed' | 'percent', value: number): string =>
  mode === 'one' ? 'one process' : mode === 'fixed' ? `${value} processes` : `${value} % of the processes`

function requestShare(spec: { percentage?: number; path?: string }): string {
  const share = spec.percentage !== undefined && spec.percentage < 100 ? ` for ${spec.percentage} % of requests` : ''
  return spec.path ? `${share} to ${spec.path}` : share
}
