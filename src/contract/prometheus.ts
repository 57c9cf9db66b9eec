import type { RelabelRule, RuleGroup } from './prometheus-rules.ts'

/** The configuration of a lab's Prometheus. All times are in ms. */
export interface PrometheusConfig {
  /** The image's major version. Version 2 takes any Content-Type, and stores bucket bounds as they are written. */
  version?: 2 | 3
  /** The port it listens on. */
  port: number
  targets: ScrapeTarget[]
  discoveries: TargetDiscovery[]
  groups: RuleGroup[]
  alertmanagers: AlertmanagerAddress[]
  /** What is done to the labels of an alert before Alertmanagers hear of it. */
  alertRelabelling: RelabelRule[]
  /** Go with each alert to Alertmanagers. */
  externalLabels: Record<string, string>
  /** `--web.external-url`, or where the lab reaches it. */
  externalUrl: string
  /** `--web.enable-lifecycle`: it can be told to read its files again. */
  lifecycle: boolean
  /** `--enable-feature=promql-experimental-functions`. */
  experimental: boolean
  /** How long a scraped value remains valid. */
  lookback: number
  /** `--query.max-samples`. */
  maxSamples?: number
}

export type ScrapeFormat = 'text' | 'openmetrics'

/** An address from which metrics are scraped. `params`: the query string of the address. */
export interface ScrapeTarget {
  job: string
  host: string
  port: number
  path: string
  params: string
  interval: number
  timeout: number
  /** The labels that each series gets: `job`, `instance` and those of the file. */
  labels: Record<string, string>
  /** If a series already has one of these labels, its own value is kept. */
  honorLabels: boolean
  /** `fallback_scrape_protocol`: how to read a response whose Content-Type is missing or unknown. */
  fallbackFormat?: ScrapeFormat
  /** What is done to the labels of each of its series. */
  relabelling: RelabelRule[]
}

/** What all targets of a job have in common. */
export type ScrapeJob = Omit<ScrapeTarget, 'host' | 'port' | 'labels'>

/** `dns_sd_configs`: each address behind the names is a target. The names are looked up again after each `refresh`. */
export interface TargetDiscovery {
  names: string[]
  port: number
  refresh: number
  job: ScrapeJob
  /** What is done to the labels of each target, before it is scraped. */
  relabelling: RelabelRule[]
}

export interface AlertmanagerAddress {
  host: string
  port: number
  path: string
  timeout: number
}
