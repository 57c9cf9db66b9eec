import type { Ns } from '../../lib/time.ts'

/**
 * The journal of a run with virtual times. It has the same members as chaoslib's (chaostoolkit-lib 1.44.0, run.py and
 * activity.py), so that `chaos report` and other tools can read it.
 */
export interface Journal {
  'chaoslib-version': string
  platform: string
  node: string
  experiment: Record<string, unknown>
  start: string
  status: 'completed' | 'failed' | 'aborted' | null
  deviated: boolean
  steady_states: { before: HypothesisState | null; after: HypothesisState | null; during: HypothesisState[] }
  run: Run[]
  rollbacks: Run[]
  end?: string
  /** Seconds. */
  duration?: number
}

export interface HypothesisState {
  steady_state_met: boolean | null
  probes: Run[]
}

export interface Run {
  activity: Record<string, unknown>
  output: unknown
  start: string
  status?: 'succeeded' | 'failed'
  exception?: string[]
  end?: string
  duration?: number
  /** Only for probes of the hypothesis. */
  tolerance_met?: boolean
}

/** The version of chaoslib whose format the journal has. */
export const CHAOSLIB_VERSION = '1.44.0'

/**
 * Formats a time like Python's isoformat for an aware datetime: 2026-01-01T00:00:01.250000+00:00. Whole seconds have no
 * fraction.
 */
export function isoTime(epochMs: number, now: Ns): string {
  const micros = Math.floor(now / 1000)
  const whole = new Date(epochMs + Math.floor(micros / 1e6) * 1000).toISOString().slice(0, 19)
  const fraction = micros % 1e6
  return `${whole}${fraction === 0 ? '' : `.${String(fraction).padStart(6, '0')}`}+00:00`
}

/** Converts to seconds with microseconds, like timedelta.total_seconds(). */
export const toTotalSeconds = (ns: Ns): number => Math.floor(ns / 1000) / 1e6

/** Converts a text of `isoTime` back to virtual time, to the microsecond. */
export function parseIsoTime(epochMs: number, iso: string): Ns {
  const [, whole = '', fraction = ''] = /^([^.+]+)(?:\.(\d+))?\+/.exec(iso) ?? []
  return (Date.parse(`${whole}Z`) - epochMs) * 1e6 + Number(fraction) * 1000
}
