import { createContext, useContext, useEffect, useMemo, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { StoreApi } from 'zustand/vanilla'
import { useLessonStores } from '../../lab/index.ts'
import { createTurns, type ViewPosition } from './render-turns.ts'

const PlaceContext = createContext<StoreApi<ViewPosition> | null>(null)

const takeTurns = createTurns({
  next(action) {
    const frame = requestAnimationFrame(action)
    return () => cancelAnimationFrame(frame)
  },
  now: () => performance.now(),
})

/** Wraps a part of the page that takes turns with others to show a new moment. */
export function InTurn({ children }: { children: ReactNode }) {
  const { ui } = useLessonStores()
  const turn = useMemo(() => takeTurns(ui), [ui])
  useEffect(() => turn.connect(), [turn])
  return <PlaceContext value={turn.place}>{children}</PlaceContext>
}

/** Returns the moment that this part of the page shows. */
export function useViewPosition(): ViewPosition {
  const { ui } = useLessonStores()
  const store: StoreApi<ViewPosition> = useContext(PlaceContext) ?? ui
  const cursor = useStore(store, (place) => place.cursor)
  const selectedSeq = useStore(store, (place) => place.selectedSeq)
  return { cursor, selectedSeq }
}
