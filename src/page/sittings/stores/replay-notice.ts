import { minutesText } from '../../../course/sitting/action-text.ts'
import type { Ns } from '../../shared/stores/contract.ts'
import { CHECKPOINT_INTERVAL, type WhyReplayed } from './checkpoints.ts'

/** A replay of up to this much virtual time takes seconds, and needs no explanation. */
const SHORT: Ns = 2 * CHECKPOINT_INTERVAL

const REASONS: Record<WhyReplayed | 'over' | 'ended', string> = {
  none: 'This browser has no checkpoint to resume from',
  storage: 'This browser does not let the page read checkpoints',
  build: 'The site has been updated since the last checkpoint',
  run: 'The last checkpoint does not match your saved actions',
  damaged: 'The last checkpoint cannot be used',
  over: 'Checkpoints are deleted when a sitting ends',
  ended: 'The lab stopped unexpectedly',
}
const MEANWHILE = 'This can take a few minutes. Nothing is lost, and the clock is stopped meanwhile.'

/** Explains why a run takes long to reach `goal`; '' if it does not. `from`: where it starts, or why not there. */
export function replayNotice(from: Ns | keyof typeof REASONS, goal: Ns): string {
  if (goal - (typeof from === 'number' ? from : 0) <= SHORT) return ''
  return typeof from === 'number'
    ? `The last checkpoint is from ${minutesText(from)} into your sitting, so the lab is repeating your later actions to catch up. ${MEANWHILE}`
    : `${REASONS[from]}, so your sitting is replayed from the start: the lab repeats your actions to catch up. ${MEANWHILE}`
}

export const failureNotice = (isRefused: boolean): string =>
  `${isRefused ? 'This browser’s storage is full or blocked, so checkpoints cannot be saved' : 'A checkpoint could not be saved'}. ` +
  'Checkpoints only speed up resuming: if you close this tab, reopening the sitting may take a few minutes.'

/** [Z23] The page has not run for the time `stood`. The pause did not cover the part `lost` of it. */
export const frozenNotice = (stood: Ns, lost: Ns): string =>
  `This tab was frozen or asleep for ${minutesText(stood)}. ` +
  (lost > 0
    ? `That was more than your remaining pause time, so the clock has advanced by ${minutesText(lost)}.`
    : 'That counts as a pause.')
