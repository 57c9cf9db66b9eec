import { createContext, useContext, useMemo, type KeyboardEvent, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Ns } from '../../../lib/time.ts'
import { useLessonStores, type LessonStores } from '../../lab/index.ts'
import { clockText, firstAfter } from '../../../views/reducers/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'

/** The moment that is pointed at in any of the charts; null for none. All of them show their values there. */
type Pointed = StoreApi<{ t: Ns | null }>

const PointedContext = createContext<Pointed | null>(null)

export function Crosshairs({ children }: { children: ReactNode }) {
  const pointed = useMemo(() => createStore<{ t: Ns | null }>(() => ({ t: null })), [])
  return <PointedContext value={pointed}>{children}</PointedContext>
}

export const useCrosshair = (): Pointed => useContext(PointedContext)!
/** The moment whose values are shown: the one that is pointed at, or that of the time bar. */
export const useShownTime = (now: Ns): Ns => useStore(useCrosshair(), ({ t }) => t) ?? now

/** The last of some times that is not after `t`, by its place; -1 before the first. */
export const findTimeIndex = (times: readonly Ns[], t: Ns): number => firstAfter(times.length, (i) => times[i]!, t) - 1

/** The nearest of some times. */
export function findNearestTime(times: readonly Ns[], t: Ns): Ns | null {
  const before = findTimeIndex(times, t)
  const [a, b] = [times[before], times[before + 1]]
  return a === undefined ? (b ?? null) : b !== undefined && b - t < t - a ? b : a
}

/** Shows a moment in the whole page. At the log's end the page follows the run again. */
export function goToMoment(ui: LessonStores['ui'], { end, source }: Pick<Moment, 'end' | 'source'>, t: Ns): void {
  if (t >= end && source.kind === 'run') ui.setState({ cursor: null, selectedSeq: null })
  else ui.setState({ cursor: Math.max(0, Math.min(t, end)), selectedSeq: null })
}

interface Readable {
  label: string
  times: readonly Ns[]
  moment: Moment
  /** The values at a moment, in words. */ read(t: Ns): string
}

/** What makes charts a slider over time: arrows point at the values one by one, Enter returns to that moment. */
export function useTimeKeys({ label, times, moment, read }: Readable) {
  const { ui } = useLessonStores()
  const crosshair = useCrosshair()
  const t = useShownTime(moment.now)
  const move = (key: string): Ns | null | undefined => {
    const at = findTimeIndex(times, t)
    switch (key) {
      case 'ArrowLeft':
      case 'ArrowDown':
        return times[Math.max(0, times[at] === t ? at - 1 : at)]
      case 'ArrowRight':
      case 'ArrowUp':
        return times[Math.min(times.length - 1, at + 1)]
      case 'PageDown':
        return times[Math.max(0, at - 10)]
      case 'PageUp':
        return times[Math.min(times.length - 1, at + 10)]
      case 'Home':
        return times[0]
      case 'End':
        return times.at(-1)
      case 'Escape':
        return crosshair.getState().t === null ? undefined : null
      default:
        return undefined
    }
  }
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': 0,
    'aria-valuemax': Math.round(moment.end / 1e6),
    'aria-valuenow': Math.round(t / 1e6),
    'aria-valuetext': `${clockText(t)}: ${read(t)}`,
    onBlur: () => {
      crosshair.setState({ t: null })
    },
    onKeyDown(event: KeyboardEvent) {
      if (event.ctrlKey || event.altKey || event.metaKey) return
      const to = move(event.key)
      if (event.key === 'Enter') goToMoment(ui, moment, t)
      else if (to === undefined) return
      else crosshair.setState({ t: to })
      event.preventDefault()
    },
  } as const
}
