/**
 * A benchmark. It measures our side and the peer in the same run, in turns, so that a busy machine slows both. It
 * returns the rounds as measured; line.ts computes medians and the ratio.
 */
export interface Bench<Sizes extends object = object> {
  name: string
  /** Describes what is measured on our side. */
  measures: string
  /** Describes the peer. */
  against: string
  unit: string
  better: 'less' | 'more'
  budget: Budget | null
  rounds: number
  /** How much work a round is: counts, durations, pauses. */
  full: Sizes
  /** The smallest sizes that still run both sides, for `--short`. */
  short: Sizes
  /** The benchmark opens the page, so it needs dist/. */
  browser: boolean
  /** The benchmark measures what visitors from other machines get. */
  forHosts?: boolean
  /** The peer is another program, which `--no-peer` leaves out. */
  startsPeer?: boolean
  measure(plan: Turns & Sizes): Promise<Rounds>
  /** Formats a separate table for all lines with the same function, if the usual table is not suitable. */
  table?(lines: Line[]): string
}

export interface Turns {
  rounds: number
  /** Whether each side first has a turn that does not count. */
  warmUp: boolean
  /** If false, only our side runs, and nothing of the peer is fetched or started. */
  withPeer: boolean
}

export interface Rounds {
  ours: number[]
  /** Empty if there is no peer. */
  peer: number[]
  /** Additional fields of the line. */
  extra?: Record<string, number | string>
}

export interface Budget {
  text: string
  met(line: Line): boolean
}

/** The output of `--json`. A ratio above 1 means that our side is better. */
export interface Line {
  name: string
  ours: number
  peer: number | null
  unit: string
  ratio: number | null
  [extra: string]: unknown
}

/** The usual budget: our side must be this many times better than the peer. */
export const times = (ratio: number): Budget => ({
  text: `${ratio.toLocaleString('en-US')} times`,
  met: (line) => line.ratio !== null && line.ratio >= ratio,
})
