import type { AlertmanagerConfig, AlertMatcher } from '../../../contract/alertmanager.ts'
import type { Explained } from '../../explain-once.ts'
import type { Calls, OutgoingRequest } from '../../http/call.ts'
import type { Requests } from '../../http/serve.ts'

/** An alert that somebody has sent. Moments are in ms since 1970. */
export interface Alert {
  fingerprint: string
  labels: Record<string, string>
  annotations: Record<string, string>
  generatorURL: string
  startsAt: number
  endsAt: number
  updatedAt: number
  /** Its end was not sent: it is over only if it does not come again. */
  timesOut: boolean
}

/** Alerts that are told together. `route`: the place of its route among all, from the root on. */
export interface AlertGroup {
  route: number
  labels: Record<string, string>
  alerts: Map<string, Alert>
  timer: number
}

/** What a webhook was told last of a group: the fingerprints of the alerts that were firing and over. */
export interface NotificationLogEntry {
  firing: string[]
  resolved: string[]
  at: number
}

export interface Silence {
  id: string
  matchers: AlertMatcher[]
  startsAt: number
  endsAt: number
  updatedAt: number
  createdBy: string
  comment: string
}

/**
 * The notifications of a group at one moment, while some of them are on their way. `resolved`: alerts that are
 * forgotten once all have heard of them.
 */
interface Flush {
  group: string
  open: number
  hasFailed: boolean
  resolved: Alert[]
}

/**
 * A notification on its way. `until`: when it is given up, in ms. `told`: what the log has under `key` once it has
 * arrived.
 */
export interface Delivery {
  flush: number
  key: string
  told: NotificationLogEntry
  request: OutgoingRequest
  attempt: number
  until: number
}

/** The whole state of an Alertmanager as plain data. */
export interface State extends Explained {
  name: string
  command: readonly string[]
  config: AlertmanagerConfig
  /** By fingerprint. */
  alerts: Map<string, Alert>
  /** When it last forgot the alerts that are over. */
  sweptAt?: number
  /** By route and labels. */
  groups: Map<string, AlertGroup>
  /** By group and webhook. */
  log: Map<string, NotificationLogEntry>
  silences: Map<string, Silence>
  flushes: Map<number, Flush>
  nextFlush: number
  requests: Requests
  calls: Calls<Delivery>
}

/** What survives a restart. */
export type Disk = Pick<State, 'log' | 'silences'>
