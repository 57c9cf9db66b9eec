import { SECOND, type Ns } from '../../../lib/time.ts'

/**
 * A limit on a rate: `left` of it at `at`. It fills up continuously, and what is not used is not saved beyond `most`.
 */
export interface Bucket {
  left: number
  at: Ns
}
export interface Rate {
  most: number
  perSecond: number
}

/** Takes one. False if nothing is left. */
export function takeToken(bucket: Bucket, { most, perSecond }: Rate, now: Ns): boolean {
  const left = Math.min(most, bucket.left + ((now - bucket.at) / SECOND) * perSecond)
  bucket.at = now
  bucket.left = left < 1 ? left : left - 1
  return left >= 1
}
