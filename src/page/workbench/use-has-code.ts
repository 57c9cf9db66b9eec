import { useEffect, useLayoutEffect } from 'react'
import { useLessonStores, useRun, useUi } from '../lab/index.ts'
import { useLayout } from './layout-mode.ts'
import { PANE_ATTRIBUTE } from './panes.ts'

/** Whether a layout with panes shows the code. It also raises a lab that starts, and keeps the focus in view. */
export function useHasCode(): boolean {
  const stores = useLessonStores()
  const enlarged = useUi((ui) => ui.enlarged)
  const isWatching = useLayout() === 'watch'
  const hasCode = enlarged === null ? !isWatching : enlarged === 'code'
  const isStarting = useRun(({ status }) => status === 'starting')
  useEffect(() => {
    if (isStarting) stores.ui.getState().raiseLab(true)
  }, [isStarting, stores])
  useLayoutEffect(() => {
    // A hidden pane cannot keep the focus.
    if (document.activeElement?.checkVisibility() === false)
      document.querySelector<HTMLElement>(`[${PANE_ATTRIBUTE}="${hasCode ? 'code' : 'panels'}"]`)?.focus()
  }, [hasCode, enlarged])
  return hasCode
}
