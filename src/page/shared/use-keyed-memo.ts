import { useMemo, type DependencyList } from 'react'

/**
 * Computes a value again only when one of the keys changes. Use it instead of `useMemo` if the keys are not what the
 * computation reads: logs and their views grow in place, so a version number has to stand for their contents.
 */
export function useKeyedMemo<T>(compute: () => T, keys: DependencyList): T {
  // oxlint-disable-next-line react/exhaustive-deps -- the caller names the keys
  return useMemo(compute, keys)
}
