import type { ReactNode } from 'react'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { FoldablePane } from './FoldablePane.tsx'
import { BOUNDARIES, chosenShare, type Boundary } from './layout.ts'
import type { Side } from './Split.tsx'

export const side = (id: string, content: ReactNode, isFolded: boolean, onFold: () => void): Side => ({
  id,
  content: <FoldablePane isFolded={isFolded}>{content}</FoldablePane>,
  minSize: 100,
  isFolded,
  onFold,
})

/** Where the learner has put a boundary, if anywhere, and the way to store a new place. */
export function useBoundary(boundary: Boundary): { chosen: number | undefined; move(share: number): void } {
  const { settings } = useAppStores()
  return {
    chosen: useSettings((state) => chosenShare(state, boundary)),
    move(share) {
      const { layout, setLayout } = settings.getState()
      setLayout(BOUNDARIES, { ...layout[BOUNDARIES], [boundary]: share })
    },
  }
}
