import { useEffect, useState } from 'react'
import { emptyTimeline, emptyTopology, reducer } from '../../../views/reducers/index.ts'
import { LoadError } from '../../design/renewable-lazy.tsx'
import { useStarting } from '../../lab/index.ts'
import { whenIdle } from '../../shared/idle.ts'
import type { Moment } from '../../workbench/time/moment.ts'

type RunCode = typeof import('./run-code.ts')

const BEFORE_A_RUN: RunCode = {
  timeline: reducer(emptyTimeline, () => {}),
  topology: reducer(emptyTopology, () => {}),
  handleStripKey: () => false,
}

let loaded = BEFORE_A_RUN

/**
 * [U18] What the map and the time bar do with events. The first screen has none, so this loads in idle time, or while
 * the lab starts if that comes first.
 */
export function useRunCode({ events }: Pick<Moment, 'events'>): RunCode {
  const isNeeded = useStarting() || events.length > 0
  const [, setArrived] = useState(loaded)
  const [failure, setFailure] = useState<LoadError>()
  useEffect(() => {
    const load = () =>
      void import('./run-code.ts').then(
        (code) => setArrived((loaded = code)),
        (error: unknown) => isNeeded && setFailure(new LoadError(error, () => {})),
      )
    if (!isNeeded) return whenIdle(load, 3000)
    load()
  }, [isNeeded])
  if (failure) throw failure
  return loaded
}
