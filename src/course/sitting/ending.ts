import { SECOND, type Ns } from '../../lib/time.ts'

/**
 * After handing in, the platform runs on by itself for so long. Only the last part of that decides, so that a late
 * repair can take effect.
 */
const HANDS_OFF: Ns = 90 * SECOND
export const DECIDING_PERIOD: Ns = 60 * SECOND

export const computeSittingEnd = (handedIn: Ns): Ns => handedIn + HANDS_OFF
