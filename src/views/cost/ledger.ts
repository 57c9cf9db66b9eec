import type { EventOf, LabEvent } from '../../contract/events.ts'
import { plans, type Cloud } from '../../contract/functions.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { reducer, type View } from '../reducers/reducer.ts'
import { meterAwsCall, parseEventBatch, type Batch } from './aws-calls.ts'
import { roundedMs, usdPerUnit, computeVcpus, type FunctionPrices, type Rate } from './price-model.ts'
import { FUNCTION_PRICES } from './prices.ts'
import { addToSeries, emptySeries, type Series } from './series.ts'
import { addTo, emptyTally, type Tally } from './tally.ts'

/** Why something is billed. A retry counts as such with all that it costs. */
export const CAUSES = ['compute', 'requests', 'starts', 'retries', 'provisioned', 'messages'] as const
export type Cause = (typeof CAUSES)[number]
export const CAUSE_WORDS: Readonly<Record<Cause, string>> = {
  compute: 'Compute',
  requests: 'Requests',
  starts: 'Cold starts',
  retries: 'Retries',
  provisioned: 'Provisioned environments',
  messages: 'Queues and tables',
}

/** What one function (or queue service) has used of one thing, for one reason. */
export interface Account {
  owner: string
  cause: Cause
  rate: Rate
  used: Series
}

/** What is billed for as long as it is there: `perSecond` units of it. */
interface Standing {
  owner: string
  rate: Rate
  perSecond: number
  from: Ns
  to: Ns | null
}

interface Settings {
  cloud: Cloud
  memoryMb: number
  provisioned: number
  prices: FunctionPrices
}

interface Environment {
  /**
   * Requests that it is working on; since when it has been busy without a break, and how much of that time is counted
   * and billed.
   */
  running: number
  since: Ns
  countedTo: Ns
  billedMs: number
  /** It was started ahead of its first request, because the settings ask for it. */
  isKept: boolean
}

export interface FunctionAccount {
  settings: Settings
  environments: Map<string, Environment>
  /** Requests that have failed, and those with messages that did: if they run, that is a retry. */
  failed: Set<string>
  /** Batches of event sources that the platform has not taken yet, and those that it has, by request. */
  arrived: Batch[]
  taken: Map<string, Batch>
  /** The cold start that is to be billed with a request. */
  starts: Map<string, number>
  /** The requests that have ended, and the messages that they took from SQS. */
  calls: Tally
  messages: Tally
  busy: BusyTime[]
}

/**
 * For how long an environment was busy in a second of the run, as is known since `t`. Where the log tells waiting from
 * computing, only that counts.
 */
interface BusyTime {
  t: Ns
  second: number
  seconds: number
}

export interface Ledger extends View {
  accounts: Map<string, Account>
  standing: Standing[]
  functions: Map<string, FunctionAccount>
}

/** Everything in a log that costs money, by who used it and why. */
export const ledger = reducer<Ledger>(
  () => ({ version: 0, accounts: new Map(), standing: [], functions: new Map() }),
  take,
)

function take(state: Ledger, event: LabEvent): void {
  switch (event.kind) {
    case 'function.settings':
      return takeSettings(state, event)
    case 'function.environment':
      return takeEnvironment(state, event)
    case 'function.start':
      return takeStart(state, event)
    case 'function.end':
      return takeEnd(state, event)
    case 'function.request':
      return takeRequest(state, event)
    case 'http.request':
      arrive(state, event)
      for (const { owner, rate, amount } of meterAwsCall(event)) charge(state, event.t, owner, 'messages', rate, amount)
      return
    case 'http.response':
    case 'http.failed':
      return leave(state, event)
    case 'process.exit':
      return stop(state, event)
  }
}

function charge({ accounts }: Ledger, t: Ns, owner: string, cause: Cause, rate: Rate, amount: number): void {
  const key = JSON.stringify([owner, cause, rate.source, rate.unit, rate.usd])
  let account = accounts.get(key)
  if (!account) accounts.set(key, (account = { owner, cause, rate, used: emptySeries() }))
  addToSeries(account.used, t, amount)
}

function takeSettings(
  state: Ledger,
  { process, t, cloud, plan = plans[cloud][0], memoryMb, vcpus, provisioned = 0 }: EventOf<'function.settings'>,
): void {
  const prices =
    vcpus === undefined ? FUNCTION_PRICES[plan] : { ...FUNCTION_PRICES[plan], vcpus: [[memoryMb, vcpus] as const] }
  const settings = { cloud, memoryMb, provisioned, prices }
  const known = state.functions.get(process)
  if (known) known.settings = settings
  else
    state.functions.set(process, {
      settings,
      environments: new Map(),
      failed: new Set(),
      arrived: [],
      taken: new Map(),
      starts: new Map(),
      calls: emptyTally(),
      messages: emptyTally(),
      busy: [],
    })
  endStanding(state, process, t)
  const { kept } = settings.prices
  if (!kept || provisioned === 0) return
  const keep = (rate: Rate, perSecond: number) =>
    state.standing.push({ owner: process, rate, perSecond: provisioned * perSecond, from: t, to: null })
  keep(kept.memory, memoryMb / 1024)
  if (kept.processor) keep(kept.processor, processorIn(settings, memoryMb, kept.processor))
}

function endStanding({ standing }: Ledger, owner: string, t: Ns): void {
  for (const one of standing) if (one.owner === owner && one.to === null) one.to = t
}

/** A function that is gone costs nothing. */
function stop(state: Ledger, { process, t }: EventOf<'process.exit'>): void {
  const account = state.functions.get(process)
  if (!account) return
  account.environments.clear()
  account.arrived = []
  endStanding(state, process, t)
}

function takeEnvironment(
  state: Ledger,
  { process, t, environment, state: now, initMs }: EventOf<'function.environment'>,
): void {
  const account = state.functions.get(process)
  if (!account) return
  if (now === 'gone') account.environments.delete(environment)
  const kept = [...account.environments.values()].filter(({ isKept }) => isKept).length
  if (now !== 'ready' || kept >= account.settings.provisioned) return
  account.environments.set(environment, { ...idle(), isKept: true })
  const {
    memoryMb,
    prices: { kept: prices, startIsBilled, rounding },
  } = account.settings
  if (initMs !== undefined && startIsBilled && prices?.busyMemory)
    charge(state, t, process, 'starts', prices.busyMemory, (roundedMs(initMs, rounding) / 1000) * (memoryMb / 1024))
}

const idle = (): Environment => ({ running: 0, since: 0, countedTo: 0, billedMs: 0, isKept: false })

function arrive({ functions }: Ledger, event: EventOf<'http.request'>): void {
  const account = functions.get(event.to)
  const batch = account ? parseEventBatch(event) : null
  if (batch) account!.arrived.push(batch)
}

/** A batch that has its response already was refused before it became a request of the function. */
function leave({ functions }: Ledger, { to, exchange }: EventOf<'http.response' | 'http.failed'>): void {
  const account = functions.get(to)
  if (account && account.arrived.length > 0)
    account.arrived = account.arrived.filter((batch) => batch.exchange !== exchange)
}

/** The platform takes batches in the order in which they arrive. */
function takeRequest({ functions }: Ledger, { process, id, how }: EventOf<'function.request'>): void {
  const account = functions.get(process)
  const batch = how === 'source' ? account?.arrived.shift() : undefined
  if (batch?.isRedelivery) account!.failed.add(id)
  if (batch) account!.taken.set(id, batch)
}

function takeStart({ functions }: Ledger, event: EventOf<'function.start'>): void {
  const account = functions.get(event.process)
  if (!account) return
  const environment = account.environments.get(event.environment) ?? idle()
  account.environments.set(event.environment, environment)
  if (environment.running++ === 0) {
    // Time that is paid for already is not billed again.
    const isPaid = environment.billedMs > 0 && event.t <= environment.since + environment.billedMs * MS
    if (!isPaid) Object.assign(environment, { since: event.t, billedMs: 0 })
    environment.countedTo = event.t
  }
  if (event.initMs !== undefined) account.starts.set(event.id, event.initMs)
}

function takeEnd(state: Ledger, event: EventOf<'function.end'>): void {
  const account = state.functions.get(event.process)
  const environment = account?.environments.get(event.environment)
  if (!account || !environment) return
  const { prices } = account.settings
  const initMs = prices.startIsBilled ? (account.starts.get(event.id) ?? 0) : 0
  const isRetry = account.failed.has(event.id)
  const cost = { usd: 0, startUsd: 0 }
  const bill = (cause: Cause, rate: Rate, amount: number) => {
    charge(state, event.t, event.process, isRetry ? 'retries' : cause, rate, amount)
    cost[cause === 'starts' ? 'startUsd' : 'usd'] += amount * usdPerUnit(rate)
  }

  const [ms, startMs] = billedTime(environment, event, initMs, prices)
  const memoryMb = billedMemory(event, prices)
  const kept = environment.isKept ? prices.kept : undefined
  bill('requests', kept?.requests ?? prices.requests, 1)
  for (const [cause, time] of [
    ['compute', ms],
    ['starts', startMs],
  ] as const) {
    if (time === 0) continue
    bill(cause, kept?.busyMemory ?? prices.memory, (time / 1000) * (memoryMb / 1024))
    if (prices.processor)
      bill(cause, prices.processor, (time / 1000) * processorIn(account.settings, memoryMb, prices.processor))
  }
  if (kept?.whileBusy === false) giveBack(state, event, account.settings, ms)
  account.starts.delete(event.id)
  settleBatch(state, account, event, { ms, ...cost })
  if (event.outcome !== 'ok') account.failed.add(event.id)
  addTo(account.calls, event.t, { count: 1, failed: event.outcome === 'ok' ? 0 : 1, ms, ...cost })
  noteBusy(account.busy, environment.countedTo, event.t, event.aside?.computed)
  environment.countedTo = event.t
}

/** Deletes the messages of a call that has succeeded, and notes what they cost together with that call. */
function settleBatch(
  state: Ledger,
  account: FunctionAccount,
  { id, t, outcome }: EventOf<'function.end'>,
  call: { ms: number; usd: number; startUsd: number },
): void {
  const batch = account.taken.get(id)
  account.taken.delete(id)
  if (!batch?.queue) return
  const { messages, receipt, deletion } = batch.queue
  if (outcome === 'ok') charge(state, t, deletion.owner, 'messages', deletion.rate, deletion.amount)
  const usd = (outcome === 'ok' ? [receipt, deletion] : [receipt]).reduce(
    (sum, { amount, rate }) => sum + amount * usdPerUnit(rate),
    call.usd,
  )
  const count = batch.isRedelivery ? 0 : messages
  addTo(account.messages, t, { ...call, count, failed: outcome === 'ok' ? 0 : count, usd })
}

/**
 * The time that this end adds to the bill: of the work, and of the cold start before it. The two are rounded up as one.
 */
function billedTime(
  environment: Environment,
  { t, durationMs }: EventOf<'function.end'>,
  initMs: number,
  { rounding, billsEach }: FunctionPrices,
): [ms: number, startMs: number] {
  environment.running--
  const busyMs = billsEach ? durationMs : (t - environment.since) / MS
  const work = environment.running > 0 && !billsEach ? busyMs : roundedMs(busyMs, rounding)
  const startMs = initMs === 0 ? 0 : roundedMs(busyMs + initMs, rounding) - roundedMs(busyMs, rounding)
  if (billsEach) return [work, startMs]
  const ms = Math.max(0, work - environment.billedMs)
  environment.billedMs += ms
  return [ms, startMs]
}

const billedMemory = (
  { memoryMb, usedMb = memoryMb }: EventOf<'function.end'>,
  { usedMemoryStepMb: step }: FunctionPrices,
): number => (step === undefined ? memoryMb : Math.max(step, Math.ceil(usedMb / step) * step))

const GHZ_PER_VCPU = 2.4
const processorIn = ({ prices }: Settings, memoryMb: number, { unit }: Rate): number =>
  computeVcpus(prices, memoryMb) * (unit === 'GHz-second' ? GHZ_PER_VCPU : 1)

/** Where environments are kept at a price for idle time only: they were not idle for so long. */
function giveBack(state: Ledger, { t, process }: EventOf<'function.end'>, settings: Settings, ms: number): void {
  const {
    memoryMb,
    prices: { kept },
  } = settings
  charge(state, t, process, 'provisioned', kept!.memory, -(ms / 1000) * (memoryMb / 1024))
  if (kept!.processor)
    charge(
      state,
      t,
      process,
      'provisioned',
      kept!.processor,
      -(ms / 1000) * processorIn(settings, memoryMb, kept!.processor),
    )
}

function noteBusy(busy: BusyTime[], from: Ns, to: Ns, computed = to - from): void {
  const share = Math.min(1, computed / (to - from))
  for (let second = Math.floor(from / SECOND); second * SECOND < to; second++) {
    busy.push({
      t: to,
      second,
      seconds: (share * (Math.min(to, (second + 1) * SECOND) - Math.max(from, second * SECOND))) / SECOND,
    })
  }
}
