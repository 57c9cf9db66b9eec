import type { FunctionSettings } from '../../../contract/functions.ts'

/** How a platform treats requests and instances. Times are in ms. */
export interface Rules {
  /** Where the function listens, if nothing else is set. */
  port: number
  /**
   * How many requests an instance works on at a time, and how many instances there are at most, unless the settings say
   * otherwise.
   */
  perInstance: number
  mostInstances: number
  /** How long a request waits for an instance, and what its caller gets then. */
  queueTimeoutMs: number
  full: Refusal
  /** What a caller gets whose request takes too long, or whose instance has died. */
  late: Refusal
  broken: Refusal
  /** An instance whose request takes too long is ended. */
  endsLate?: true
  /** The least time between the starts of two instances. */
  startEvery: number
  /** How long an instance without requests is kept. */
  idle: number
  /** Whether an instance has a processor only while it works on a request. */
  freezes: boolean
  /** A request is billed for at least this long, and up to the next multiple of `step`. */
  leastBilled: number
  step: number
}

interface Refusal {
  status: number
  body: string
}

const MINUTE = 60_000

/**
 * Cloud Run functions. Sources: https://cloud.google.com/run/docs/about-instance-autoscaling (waiting, 429, 15
 * minutes), https://cloud.google.com/functions/docs/configuring/concurrency (one request per instance),
 * https://cloud.google.com/run/docs/configuring/max-instances,
 * https://cloud.google.com/run/docs/configuring/request-timeout (504) and https://cloud.google.com/run/pricing (100 ms)
 */
const GEN2: Rules = {
  port: 8080,
  perInstance: 1,
  mostInstances: 100,
  queueTimeoutMs: 10_000,
  full: { status: 429, body: 'Rate exceeded.' },
  late: { status: 504, body: 'upstream request timeout' },
  broken: { status: 503, body: 'Service Unavailable' },
  startEvery: 0,
  idle: 15 * MINUTE,
  freezes: true,
  leastBilled: 100,
  step: 100,
}

/**
 * Sources: https://cloud.google.com/functions/1stgendocs/configuring/max-instances and
 * https://cloud.google.com/functions/1stgendocs/configuring/timeout
 */
const GEN1: Rules = { ...GEN2, mostInstances: 3000, late: { status: 408, body: 'Request Timeout' }, endsLate: true }

/**
 * Flex Consumption. Sources:
 * https://learn.microsoft.com/azure/azure-functions/functions-concurrency#http-trigger-concurrency (Python: one request
 * per instance), https://learn.microsoft.com/azure/azure-functions/flex-consumption-plan#billing (at least 1 s), and
 * for the load balancer's 230 s
 * https://learn.microsoft.com/azure/azure-functions/functions-bindings-http-webhook-trigger#limits
 */
const FLEX: Rules = {
  port: 80,
  perInstance: 1,
  mostInstances: 100,
  queueTimeoutMs: 230_000,
  full: { status: 502, body: '' },
  late: { status: 502, body: '' },
  broken: { status: 503, body: '' },
  startEvery: 0,
  idle: 10 * MINUTE,
  freezes: false,
  leastBilled: 1000,
  step: 100,
}

/**
 * Consumption. An instance takes many requests, and a new one comes once a second at most. Sources:
 * https://learn.microsoft.com/azure/azure-functions/event-driven-scaling and
 * https://learn.microsoft.com/azure/azure-functions/functions-host-json#http
 */
const CONSUMPTION: Rules = { ...FLEX, perInstance: 100, startEvery: 1000, leastBilled: 100, step: 1 }

export const getPlatformRules = ({ cloud, plan }: Pick<FunctionSettings, 'cloud' | 'plan'>): Rules =>
  cloud === 'google' ? (plan === 'gen1' ? GEN1 : GEN2) : plan === 'consumption' ? CONSUMPTION : FLEX

/** Longer starts let requests wait longer: Google lets them wait 3.5 times the average start. */
export const computeQueueTimeoutMs = (rules: Rules, cloud: FunctionSettings['cloud'], averageStartMs: number): number =>
  cloud === 'google' ? Math.max(rules.queueTimeoutMs, 3.5 * averageStartMs) : rules.queueTimeoutMs

export const billedMs = ({ leastBilled, step }: Rules, durationMs: number): number =>
  Math.max(leastBilled, Math.ceil(durationMs / step) * step)
