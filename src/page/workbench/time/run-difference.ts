import { useMemo } from 'react'
import { commonPrefixLength, useDisplayedLog, useRun, type AbandonedRun } from '../../lab/index.ts'
import { firstDifference, type Difference } from '../../../views/reducers/index.ts'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

/**
 * Returns the last run that the learner left by going back, and the first difference from it since then; null if there
 * is none.
 */
export function useAbandonedRun(): { run: AbandonedRun; difference: Difference | null } | null {
  const run = useRun((state) => state.left.at(-1))
  const events = useDisplayedLog((log) => log.events)
  const version = useDisplayedLog((log) => log.version)
  const look = useMemo(
    () => (run === undefined ? null : firstDifference(run.events, commonPrefixLength(run.events, events))),
    [run, events],
  )
  return useKeyedMemo(
    () => (run === undefined || look === null ? null : { run, difference: look(events) }),
    [run, look, events, version],
  )
}
