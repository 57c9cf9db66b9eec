import type { Ns } from '../../../../lib/time.ts'
import type { StreamReaderState } from '../streams/reader.ts'

/** An event source mapping: Lambda reads a queue or a stream, and calls a function with what it finds. Plain data. */
export interface Mapping {
  id: string
  function: string
  source: string
  isEnabled: boolean
  /** It goes when its function has ended the last batch. */
  isDeleted: boolean
  batchSize: number
  windowS: number
  maximumConcurrency: number | null
  reportsFailures: boolean
  /** Patterns in JSON, of which a message has to fit one. Streams have theirs in `stream`. */
  filters: string[]
  modified: number
  /** How many calls are under way. */
  running: number
  /** Since when there has always been work: with it grows the number of calls at a time. */
  busySince: Ns | null
  /** The timer for the end of the batching window. */
  window: number | null
  /**
   * `met`: its function's platform has been reached. `paused`: it was not there yet, and is called again a little
   * later.
   */
  platform?: 'met' | 'paused'
  /** How it reads its source, if that is a stream. */
  stream?: StreamReaderState
}
