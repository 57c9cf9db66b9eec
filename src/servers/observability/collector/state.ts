import type { CollectorConfig } from '../../../contract/otel-collector.ts'
import type { Item, Signal } from '../../../protocols/otlp/telemetry.ts'
import type { Series } from '../../../protocols/otlp/prometheus.ts'
import type { Explained } from '../../explain-once.ts'
import type { Calls } from '../../http/call.ts'
import type { Requests, ServedRequest } from '../../http/serve.ts'

/** All that a Collector remembers, as plain data. */
export interface State extends Explained {
  config: CollectorConfig
  requests: Requests
  /** What processors hold back, by `processorBufferKey`. */
  held: Map<string, ProcessorBuffer>
  /** Exports that wait, are under way or are to be tried again, by their number. */
  exports: Map<number, Export>
  nextExport: number
  /** Those who wait for the result of their export, by their connection. */
  senders: Map<number, Sender>
  calls: Calls<number>
  /** What Prometheus can scrape, by exporter and series. */
  shown: Map<string, Map<string, Series & { since: number }>>
}

/** `open`: how many of its exports have not ended. `failure`: why the first of them was given up. */
export interface Sender {
  request: ServedRequest
  open: number
  failure: { refused: 500 | 503; message: string } | null
}

/** `timer`: when it is passed on. `traces`: a sampler's, each with its spans or, once decided, whether it is kept. */
export interface ProcessorBuffer {
  items: Item[]
  timer: number | null
  traces: Map<string, Item<'traces'>[] | boolean>
  /** The number of spans in `traces`. */
  spans: number
}

export interface Export {
  exporter: string
  signal: Signal
  body: Uint8Array
  /** How many spans, data points or log records. */
  count: number
  /** Virtual time in ns at which the first attempt began; null while it waits for its turn. */
  begun: number | null
  attempt: number
  /** The connection of the sender who waits for it. */
  sender?: number
}

/** What its timers are given. `pass`: a processor passes on what it has held; `trace`: of this trace alone. */
export type Alarm = { pass: { pipeline: number; place: number }; trace?: string } | { again: number }

export const processorBufferKey = (pipeline: number, place: number): string => `${pipeline} ${place}`
