import { createStore, type StoreApi } from 'zustand/vanilla'
import type { UiState } from '../../lab/index.ts'

/** The state that determines the moment in view. */
export type ViewPosition = Pick<UiState, 'cursor' | 'selectedSeq'>

/** The page's animation frames and clock (ms). `next` passes the time of the frame. */
export interface Frames {
  next(action: (frame: number) => void): () => void
  now(): number
}

/** A part that has not changed for this long (ms) updates at once. */
const RESTED = 100

/**
 * While the learner drags along the time bar, every frame shows another moment. The parts of the page that are slow to
 * draw take turns, one per frame. Each follows at half the pace, which the eye does not notice, and no frame has to
 * draw them all.
 */
export function createTurns(
  frames: Frames,
): (ui: StoreApi<UiState>) => { place: StoreApi<ViewPosition>; connect(): () => void } {
  let taken = -1
  return (ui) => {
    const placeOf = ({ cursor, selectedSeq }: UiState): ViewPosition => ({ cursor, selectedSeq })
    const place = createStore<ViewPosition>(() => placeOf(ui.getState()))
    let last = -Infinity
    let cancel: (() => void) | null = null
    const move = () => {
      cancel?.()
      cancel = null
      last = frames.now()
      place.setState(placeOf(ui.getState()))
    }
    const wait = () => {
      cancel = frames.next((frame) => {
        if (frame === taken) return wait()
        taken = frame
        move()
      })
    }
    const changed = () => {
      const [wanted, shown] = [ui.getState(), place.getState()]
      if (wanted.cursor === shown.cursor && wanted.selectedSeq === shown.selectedSeq) return
      if (frames.now() - last > RESTED) move()
      else if (cancel === null) wait()
    }
    return {
      place,
      connect() {
        changed()
        const unsubscribe = ui.subscribe(changed)
        return () => {
          unsubscribe()
          cancel?.()
          cancel = null
        }
      },
    }
  }
}
