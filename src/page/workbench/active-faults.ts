import { useRef } from 'react'
import type { SavedFault } from '../shared/stores/contract.ts'
import { useRun, isLive, type RunState } from '../lab/index.ts'
import { faults, type FaultView } from '../../views/reducers/faults.ts'
import { useMoment, useView } from './time/moment.ts'

/**
 * Returns the faults that are active at the moment in view. The array stays the same until one is injected or cleared.
 */
export function useArmedFaults(): readonly FaultView[] {
  const moment = useMoment()
  const view = useView(faults, moment)
  const live = useRun(isLive)
  const last = useRef<readonly FaultView[]>([])
  const armed = live && moment.source.kind !== 'check' ? [...view.armed.values()] : []
  if (armed.length !== last.current.length || armed.some(({ armedSeq }, i) => armedSeq !== last.current[i]!.armedSeq))
    last.current = armed
  return last.current
}

export const listArmedFaults = ({ events }: Pick<RunState, 'events'>): FaultView[] => [
  ...faults.apply(faults.create(), events).armed.values(),
]

/**
 * Returns the id under which a saved fault is active. Compares the parameters, because faults from the panel have other
 * ids.
 */
export function findArmedFaultId(saved: SavedFault, armed: Iterable<FaultView>): string | undefined {
  const wanted = sameText(saved)
  for (const fault of armed) if (sameText(fault) === wanted) return fault.id
  return undefined
}

const sameText = ({ spec, scope }: Pick<SavedFault, 'spec' | 'scope'>): string =>
  JSON.stringify(
    [spec, scope].map((part) =>
      Object.entries(part)
        .filter(([, value]) => value !== undefined)
        .sort(),
    ),
  )
