import type { Ns } from '../lib/time.ts'

/** [F35] A line at which threads switch, as in `store.py:41`. With `#3`, only its third switch point counts. */
export const SWITCH_PLACE = /^(.+):([1-9]\d{0,6})(?:#([1-9]\d{0,8}))?$/

/** What a process needs to switch its threads (python/faultline/emulation/thread_switches.py). */
export interface SwitchPlan {
  /** Draws the switches and the lengths of their pauses. null: every switch point pauses for `pause`. */
  seed: string | null
  /** The share of the points at which a drawn schedule switches. */
  share: number
  pause: Ns
  /** null: on all lines. */
  at: { file: string; line: number; visit?: number }[] | null
}
