/** What a lab's OpenTelemetry Collector is told by its own file. All times in ms. */
export interface CollectorConfig {
  /**
   * By name: the port on which it takes OTLP over HTTP, and the one for gRPC.
   */
  receivers: Record<string, { http: number | null; grpc: number | null }>
  processors: Record<string, CollectorProcessor>
  exporters: Record<string, CollectorExporter>
  pipelines: CollectorPipeline[]
  /** Where it says that it is well. */
  health: { port: number; path: string } | null
}

export type CollectorSignal = 'traces' | 'metrics' | 'logs'
export interface CollectorPipeline {
  name: string
  signal: CollectorSignal
  receivers: string[]
  processors: string[]
  exporters: string[]
}

export type CollectorProcessor =
  | { type: 'batch'; timeout: number; size: number; most: number }
  /** `limit`: the soft limit, in bytes. */
  | { type: 'memory_limiter'; limit: number }
  | { type: 'attributes' | 'resource'; actions: AttributeAction[] }
  /** Drops what one of these conditions holds for. */
  | { type: 'filter'; traces: Condition[]; metrics: Condition[]; logs: Condition[] }
  | { type: 'probabilistic_sampler'; percentage: number }
  /** `traces`: how many it remembers. */
  | { type: 'tail_sampling'; wait: number; traces: number; policies: SamplingPolicy[] }

/** `from`: the attribute that the value is taken of, instead of `value`. */
export interface AttributeAction {
  action: 'insert' | 'update' | 'upsert' | 'delete' | 'hash'
  key: string
  value?: Literal
  from?: string
}
export type Literal = string | number | boolean | null

/** A condition of the OpenTelemetry Transformation Language (OTTL). */
export type Condition =
  | { all: Condition[] }
  | { any: Condition[] }
  | { not: Condition }
  | { left: Operand; op: Comparison; right: Operand }
  | { match: Operand; pattern: string }
export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>='
/** `path`: name, status.code, resource.attributes and the like; `key`: of a map. */
export type Operand = { path: string; key?: string } | { literal: Literal }

export type SamplingPolicy =
  | { type: 'always_sample' }
  | { type: 'latency'; threshold: number }
  | { type: 'status_code'; codes: number[] }
  | { type: 'probabilistic'; percentage: number }
  | { type: 'string_attribute'; key: string; values: string[]; isPattern: boolean }
  | { type: 'numeric_attribute'; key: string; least: number; most: number }
  | { type: 'span_count'; least: number }
  | { type: 'and'; all: SamplingPolicy[] }

export type CollectorExporter =
  | { type: 'debug'; verbosity: 'basic' | 'normal' | 'detailed' }
  | { type: 'nop' }
  /** `urls`: by signal. `isGrpc`: as only the lab's own servers take it. */
  | (SendingQueue & {
      type: 'otlp'
      isGrpc: boolean
      isJson: boolean
      isGzip: boolean
      urls: Record<CollectorSignal, string>
      headers: Record<string, string>
      timeout: number
      retry: Backoff | null
    })
  | {
      type: 'prometheus'
      port: number
      namespace: string
      labels: Record<string, string>
      withResource: boolean
      withSuffixes: boolean
      withTimes: boolean
      expiry: number
    }

export interface SendingQueue {
  /** How many exports may wait, and how many of them are under way at once. */
  queue: number
  consumers: number
  /** A sender gets its response only when the export has succeeded or been given up. */
  isSynchronous: boolean
  /** The queue is on the disk, and survives a crash. */
  isPersistent?: boolean
}

/**
 * How an exporter goes on after a failure that may pass: from `initial` on each wait is longer, up to `interval`, until
 * `elapsed` is over. 0: for ever.
 */
export interface Backoff {
  initial: number
  interval: number
  elapsed: number
  multiplier: number
  spread: number
}
