import type { FaultSpec } from '../../contract/faults.ts'
import type { Trial, Violation } from '../../contract/swarm.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { getInjectionDuration } from './random-faults.ts'
import { formatRequestLine } from '../scenario/scenario.ts'
import type { Injected } from '../scenario/schedule.ts'
import { getEndpointName, type SentRequest } from '../scenario/sent-requests.ts'

/** In ms, as in a fault. */
const DAY = 86_400_000

const duration = (ns: Ns): string =>
  ns < SECOND ? `${Number((ns / MS).toFixed(ns < 10 * MS ? 1 : 0))} ms` : `${Number((ns / SECOND).toFixed(1))} s`

/** Shortens "POST http://orders:8001/items" to "POST /items". */
export const withoutHosts = (text: string): string => text.replaceAll(/\b([A-Z]+) https?:\/\/[^\s/]+\/?/g, '$1 /')

/** Names a request in a sentence: GET /items/{id} */
export const formatRequestLabel = (sent: SentRequest): string => withoutHosts(getEndpointName(sent))

/** What went wrong, as a heading. */
export const formatFindingTitle = ({ message }: Violation): string => withoutHosts(message.split('\n')[0]!)

/**
 * What was done to the lab: "kafka crashed and was restarted after 200 ms. POST /items was sent 120 ms after the
 * crash." `sentAt`: when the request was sent that shows the failure, if it is one of the trial's.
 */
export function narrateTrial({ faults, requests }: Trial, sentAt?: Ns): string {
  const [first] = faults
  if (first === undefined) return 'This happens without any fault.'
  const sentences = faults.map((fault, i) => {
    const gap = fault.at - (faults[i - 1]?.at ?? 0)
    const when = i === 0 ? '' : gap === 0 ? 'At the same time, ' : `${duration(gap)} later, `
    const words = faultInWords(fault)
    return `${when}${i === 0 ? words : words.replace(/^(The|Connections|Data|Requests) /, (word) => word.toLowerCase())}.`
  })
  const request =
    requests.find(({ at }) => at === sentAt) ??
    (requests.length === 1 ? requests[0] : requests.findLast(({ at }) => at <= first.at && first.at - at < 100 * MS))
  if (request !== undefined) {
    const fault = faults.findLast(({ at }) => at <= request.at) ?? first
    const what = `${faults.length === 1 ? 'the' : fault === first ? 'the first' : 'a later'} ${fault.kind === 'crash' && faults.length === 1 ? 'crash' : 'fault began'}`
    const isAtOnce = request.at === fault.at && fault.kind !== 'crash'
    const apart = `${duration(Math.abs(request.at - fault.at))} ${request.at < fault.at ? 'before' : 'after'}`
    sentences.push(`${withoutHosts(formatRequestLine(request.request))} was sent ${isAtOnce ? 'as' : apart} ${what}.`)
  }
  return sentences.join(' ')
}

export function faultInWords(fault: Injected): string {
  const time = duration(getInjectionDuration(fault))
  if (fault.kind === 'crash' && fault.restartAfter === 0) return `The pods of ${fault.process} crashed`
  if (fault.kind === 'crash') return `${fault.process} crashed and was restarted after ${time}`
  const { spec } = fault.command
  if (spec.type === 'clock_jump' && spec.offset >= DAY)
    return `The clock on ${fault.command.scope.to} was set ${Math.round(spec.offset / DAY)} days ahead, so that every time limit expired`
  const { from = 'every service', to = 'every service', toxicity = 1 } = fault.command.scope
  return `${effectOf(fault.command.spec, from, to)} for ${time}${toxicity < 1 ? ', on some connections' : ''}`
}

function effectOf(spec: FaultSpec, from: string, to: string): string {
  const link = `from ${from} to ${to}`
  switch (spec.type) {
    case 'latency':
      return `The link ${link} had ${duration(spec.latency * MS)} of latency`
    case 'loss':
      return `The link ${link} lost ${spec.percent} % of its packets`
    case 'reset_peer':
      // With a timeout, the fault discards data until the reset, and may end before it.
      return spec.timeout ? `The link ${link} discarded data or reset connections` : `Connections ${link} were reset`
    case 'timeout':
      if (spec.direction === 'downstream') return `The responses from ${to} to ${from} were lost`
      return `The link ${link} delivered nothing`
    case 'down':
      return `${to} dropped and refused connections from ${from}`
    case 'partition':
      return `The link ${link} was cut`
    case 'bandwidth':
      return `The link ${link} was limited to ${spec.rate} KB/s`
    case 'slicer':
      return `Data between ${from} and ${to} arrived in small pieces`
    case 'limit_data':
      return `Connections ${link} were closed after ${spec.bytes} bytes`
    case 'slow_close':
      return `Connections ${link} were slow to close`
    case 'dns':
      return `${from} could not look up the address of ${to}`
    case 'http_abort':
      return `Requests ${link} got status ${spec.httpStatus}`
    case 'http_delay':
      return `Requests ${link} were delayed`
    case 'duplicate':
      return `Requests ${link} arrived twice`
    case 'reorder':
      return `Requests ${link} arrived out of order`
    case 'throttle':
      return `Requests ${link} were throttled`
    case 'hang':
      return `${to} hung`
    case 'slow':
      return `${to} was slow`
    case 'redelivery':
      return `${to} delivered messages a second time`
    case 'clock_skew':
    case 'clock_jump':
      return `The clock on ${to} was wrong`
    case 'thread_switches':
      return 'Threads interrupted each other'
    case 'call_error':
      return `The call${spec.line ? ` at ${spec.line}` : ''} in ${to} raised ${spec.error ?? 'an error'}`
    case 'disk_full':
      return `The disk on ${to} was full`
    default:
      return `${to} had the fault ${spec.type}`
  }
}
