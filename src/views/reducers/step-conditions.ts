import type { HttpRequest } from '../../contract/commands.ts'
import type { EventOf } from '../../contract/events.ts'
import type { CallPattern, Condition, ConditionOf, FaultPattern, Outcome } from '../../contract/lesson-steps.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { MS, type Ns } from '../../lib/time.ts'
import { faults, type FaultsView, type FaultView } from './faults.ts'
import { fitsTemplate } from './fill-request.ts'
import { reducer, type View } from './reducer.ts'

interface Call {
  sent: Ns
  /** The conditions that are about this request, and whether their faults were active. */
  fits: { i: number; isDuring: boolean }[]
}

/** What came of a request that has not met its condition. `status` is null if there was no response. */
export interface Miss {
  status: number | null
  body: string
  took: Ns
  isDuring: boolean
}

interface ConditionsView extends View {
  /** The indexes of the conditions that have come true. */
  met: Set<number>
  /** The latest miss of each condition. */
  misses: Map<number, Miss>
  faults: FaultsView
  /** The service of each process. */
  services: Map<string, string>
  /**
   * Requests that wait for a response, with the conditions that they may meet. The key is the exchange, or the command
   * until there is an exchange.
   */
  calls: Map<number | string, Call>
  /** The arguments of each kubectl command, by its id. */
  kubectl: Map<string, string[]>
  /** The pods that have been ready. */
  readyPods: Set<string>
}

/**
 * Finds which of a lesson's conditions the log meets. The log cannot tell this for conditions about files and checks.
 */
export const metConditions = (conditions: readonly Condition[]) =>
  reducer<ConditionsView>(
    () => ({
      version: 0,
      met: new Set(),
      misses: new Map(),
      faults: faults.create(),
      services: new Map(),
      calls: new Map(),
      kubectl: new Map(),
      readyPods: new Set(),
    }),
    (state, event) => {
      const isDuring = (i: number, since = event.t): boolean =>
        conditions[i]!.while?.every((fault) => isActive(state.faults, fault, since)) ?? true
      const each = <K extends Condition['on']>(on: K, isMet: (condition: ConditionOf<K>) => boolean): void => {
        for (const [i, condition] of conditions.entries())
          if (condition.on === on && isMet(condition as ConditionOf<K>) && isDuring(i)) state.met.add(i)
      }
      const settle = (key: number | string, status: number | null, body = ''): void => {
        const call = state.calls.get(key)
        if (call === undefined) return
        state.calls.delete(key)
        for (const { i, isDuring } of call.fits) {
          const got = { status, body, took: event.t - call.sent, isDuring }
          if (isDuring && isOutcome((conditions[i] as ConditionOf<'call'>).gets, got)) state.met.add(i)
          else state.misses.set(i, got)
        }
      }
      // A fault counts if it was active when the request was sent, because learners may clear it while they wait for
      // the response.
      const fitting = (request: SeenCall, sent = event.t): Call['fits'] =>
        conditions.flatMap((condition, i) =>
          condition.on === 'call' && isCall(condition.to, request) ? { i, isDuring: isDuring(i, sent) } : [],
        )

      switch (event.kind) {
        case 'fault.arm':
          faults.apply(state.faults, [event])
          return each('fault', ({ is, fault }) => is === 'armed' && fits(fault, event))
        case 'fault.clear': {
          const fault = state.faults.armed.get(event.id)
          faults.apply(state.faults, [event])
          return each(
            'fault',
            (condition) => condition.is === 'cleared' && fault !== undefined && fits(condition.fault, fault),
          )
        }
        case 'process.start':
          state.services.set(event.process, event.service)
          return each(
            'service',
            ({ service, is }) => is === 'restarted' && event.generation > 1 && service === event.service,
          )
        case 'process.ready':
        case 'process.exit':
          return each('service', ({ service, is }) => isNamed(state, service, event.process) && is === lifeOf(event))
        case 'stdout':
        case 'stderr':
          return each('log', ({ service, text }) => isNamed(state, service, event.process) && event.text.includes(text))
        case 'command':
          if (event.command.type === 'http')
            state.calls.set(event.command.request.id, { sent: event.t, fits: fitting(calledBy(event.command.request)) })
          if (event.command.type === 'kubectl') state.kubectl.set(event.command.id, event.command.args)
          return
        case 'kubectl': {
          if (event.code === undefined) return
          const args = state.kubectl.get(event.id) ?? []
          return each(
            'kubectl',
            ({ words, succeeds }) => succeeds === (event.code === 0) && words.every((word) => args.includes(word)),
          )
        }
        case 'cluster.rollout':
          if (event.state === 'complete' && event.revision === 1) return
          return each('rollout', ({ deployment, is }) => deployment === event.deployment && is === event.state)
        case 'cluster.pod':
          if (event.ready) state.readyPods.add(event.process)
          return each('pod', ({ workload, status }) => workload === event.workload && isPod(state, event, status))
        case 'http.request': {
          // A process's own health check does not count as a request.
          if (event.from === event.to) return
          const asked = event.request === undefined ? undefined : state.calls.get(event.request)
          if (event.request !== undefined) state.calls.delete(event.request)
          const service = state.services.get(event.to) ?? event.to
          const fits = asked?.fits ?? fitting({ ...event, service, body: event.body.text }, event.sent)
          state.calls.set(event.exchange, { sent: event.sent, fits })
          return
        }
        case 'http.response':
          return settle(event.exchange, event.status, event.body.text)
        case 'http.failed':
          if (event.request !== undefined) settle(event.request, null)
          return settle(event.exchange, null)
        case 'client.failed':
          return settle(event.request, null)
        case 'bus.produce':
        case 'bus.deliver':
        case 'bus.ack':
        case 'bus.dead':
          return each('message', ({ channel, is }) => is === stageOf(event) && isChannel(event, channel))
      }
    },
  )

/** Whether a fault has been active at some time since the given moment. */
function isActive({ armed }: FaultsView, pattern: FaultPattern, since: Ns): boolean {
  return [...armed.values()].some((fault) => fault.armedAt <= since && fits(pattern, fault))
}

export function fits({ spec, from, to }: FaultPattern, fault: Pick<FaultView, 'spec' | 'scope'>): boolean {
  const has = fault.spec as Record<string, unknown>
  return (
    Object.entries(spec).every(([key, value]) => JSON.stringify(has[key]) === JSON.stringify(value)) &&
    isEnd(from, fault.scope.from) &&
    isEnd(to, fault.scope.to)
  )
}

const isEnd = (wanted: string | undefined, end: string | undefined): boolean =>
  wanted === undefined || end === undefined || wanted === end

type SeenCall = Required<Omit<CallPattern, 'headers'>> & Pick<HttpRequest, 'headers'>

export function calledBy({ method, url, body, headers }: Omit<HttpRequest, 'id'>): SeenCall {
  if (!URL.canParse(url)) return { service: '', method, path: '', body, headers }
  const { hostname, pathname, search } = new URL(url)
  return { service: hostname, method, path: pathname + search, body, headers }
}

export const isCall = (wanted: CallPattern, request: SeenCall): boolean =>
  Object.entries(wanted.headers ?? {}).every(([name, value]) =>
    fitsTemplate(value, request.headers.find(([one]) => one.toLowerCase() === name)?.[1] ?? ''),
  ) &&
  wanted.service === request.service &&
  (wanted.method ?? request.method) === request.method &&
  (wanted.path === undefined || samePath(wanted.path, request.path)) &&
  (wanted.body === undefined || sameBody(wanted.body, request.body))

/** A placeholder stands for no more than one segment. */
const samePath = (wanted: string, path: string): boolean =>
  fitsTemplate(wanted, path) && wanted.split('/').length === path.split('/').length

/** Two JSON texts may differ in their layout. */
const sameBody = (wanted: string, body: string): boolean =>
  fitsTemplate(wanted.replace(/\s+/g, ''), body.replace(/\s+/g, ''))

function contains(value: unknown, wanted: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null) return value === wanted
  const isSameKind = Array.isArray(wanted) ? Array.isArray(value) && value.length === wanted.length : isRecord(value)
  return (
    isSameKind && Object.entries(wanted).every(([key, one]) => contains((value as Record<string, unknown>)[key], one))
  )
}

function isOutcome({ status, body, within, after }: Outcome, { status: got, body: text, took }: Miss): boolean {
  const isStatus =
    status === 'any'
      ? got !== null
      : status === 'none'
        ? got === null
        : got !== null && new RegExp(`^${status.replaceAll('x', '\\d')}$`).test(String(got))
  const isInTime = took <= (within ?? Infinity) * MS && took >= (after ?? 0) * MS
  return isStatus && isInTime && (body === undefined || contains(parseJson(text), body))
}

const isNamed = ({ services }: ConditionsView, name: string, process: string): boolean =>
  process === name || services.get(process) === name

function isPod({ readyPods }: ConditionsView, pod: EventOf<'cluster.pod'>, status: string): boolean {
  if (status === 'ready') return pod.ready
  if (status === 'unready') return !pod.ready && pod.status === 'Running' && readyPods.has(pod.process)
  return status === 'restarted' ? pod.restarts > 0 : pod.status === status
}

const lifeOf = (event: EventOf<'process.ready' | 'process.exit'>): ConditionOf<'service'>['is'] =>
  event.kind === 'process.ready'
    ? 'ready'
    : event.cause === 'stop' || (event.cause === 'exit' && event.code === 0)
      ? 'stopped'
      : 'crashed'

type BusEvent = EventOf<'bus.produce' | 'bus.deliver' | 'bus.ack' | 'bus.dead'>

function stageOf(event: BusEvent): ConditionOf<'message'>['is'] | null {
  if (event.kind === 'bus.produce') return 'sent'
  if (event.kind === 'bus.deliver') return 'delivered'
  if (event.kind === 'bus.dead') return 'dead-lettered'
  return event.outcome === 'ack' || event.outcome === 'commit' ? 'acknowledged' : null
}

/** Whether the name is the topic or exchange of an event, or one of the queues that the message reached. */
const isChannel = (event: BusEvent, name: string): boolean =>
  event.channel === name ||
  (event.kind === 'bus.produce' ? (event.queues?.includes(name) ?? false) : event.queue === name)
