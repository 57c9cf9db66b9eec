import type {
  AlertmanagerAddress,
  PrometheusConfig,
  ScrapeTarget,
  TargetDiscovery,
} from '../../../contract/prometheus.ts'
import type { RuleGroup } from '../../../contract/prometheus-rules.ts'
import type { StoredSeries } from '../../../protocols/promql/store.ts'
import type { GroupState } from '../../../protocols/rules/state.ts'
import type { HttpDecoder } from '../../../protocols/http/decoder.ts'
import type { Explained } from '../../explain-once.ts'
import type { Calls } from '../../http/call.ts'
import type { Requests } from '../../http/serve.ts'

/** A target and the result of its last scrape. */
interface TargetState {
  target: ScrapeTarget
  /** The series of the last scrape: the target's text for each, and its key in the store. */
  known: Map<string, string>
  health: 'unknown' | 'up' | 'down'
  error: string
  /** Wall clock in ms; null before the first scrape. */
  scraped: number | null
  seconds: number
}

/**
 * The addresses that each name of a discovery led to, and the lookups that have no answer yet. `timer`: the next
 * lookup.
 */
export interface DiscoveryState {
  discovery: TargetDiscovery
  addresses: Map<string, string[]>
  lookups: Map<number, string>
  timer: number
}

/**
 * A scrape in progress. `started`: wall clock in ms. `begun`: virtual time in ns. `url`: the current address after
 * redirections.
 */
export interface Scrape {
  target: number
  started: number
  begun: number
  timer: number
  url: string
  redirections: number
  response: HttpDecoder
}

/** A group of rules at work. `timer`: its next evaluation. */
export interface RunningGroup {
  group: RuleGroup
  state: GroupState
  timer: number
}

/** An alert as Alertmanager's API takes it. */
interface PostedAlert {
  labels: Record<string, string>
  annotations: Record<string, string>
  startsAt: string
  endsAt: string
  generatorURL: string
}

/** An Alertmanager, and the alerts that it has still to hear of. */
export interface Recipient {
  address: AlertmanagerAddress
  queue: PostedAlert[]
  isBusy: boolean
}

/** The whole state of a Prometheus as plain data. */
export interface State extends Explained {
  /** Its name in the lab and its command: where the configuration is read from again. */
  name: string
  command: readonly string[]
  config: PrometheusConfig
  series: Map<string, StoredSeries>
  /** How many values of each series the event log has, in the order of the series. */
  told: number[]
  /** It has dropped old samples. From then on, the event log gets no more. */
  isPastLimit?: true
  targets: Map<number, TargetState>
  nextTarget: number
  discoveries: DiscoveryState[]
  /** By file and name. */
  groups: Map<string, RunningGroup>
  recipients: Recipient[]
  /** By connection. */
  scrapes: Map<number, Scrape>
  requests: Requests
  /** To Alertmanagers, each by its URL. */
  calls: Calls<string>
}
