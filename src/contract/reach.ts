import type { Reach } from './workload.ts'

export const hasSucceeded = ({ result }: Reach): boolean => result === 'reached' || result === 'once'

/** [E21] Whether all requests that are sent during faults fail anyway, so that every run fails in the same way. */
export const isHopeless = (reach: readonly Reach[]): boolean =>
  reach.some(({ result }) => result === 'failed') && !reach.some(({ result }) => result === 'reached')
