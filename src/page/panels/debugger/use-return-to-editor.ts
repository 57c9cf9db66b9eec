import { useEffect } from 'react'
import type { DebugSession } from './stores/debug-session.ts'
import { useLessonStores } from '../../lab/index.ts'
import { useIsPhone } from '../../shared/use-media-query.ts'
import { editorActions } from '../../editor/actions.ts'
import { isFocusFree } from '../../shared/keep-focus.ts'

/**
 * [U108] When the debugger closes, the editor gets its focus. A phone would cover the code with its keyboard, so there
 * the editor only scrolls to the debugged line.
 */
export function useReturnToEditor(session: DebugSession | null): void {
  const { ui } = useLessonStores()
  const isPhone = useIsPhone()
  useEffect(
    () =>
      ui.subscribe(({ debugging, reveal }, before) => {
        if (debugging !== null || before.debugging === null || reveal !== before.reveal) return
        const place = isPhone && session?.findCurrentLine()
        // The editor is hidden until the next frame. A link or a key elsewhere may have closed the debugger.
        requestAnimationFrame(() => {
          if (ui.getState().reveal !== reveal) return
          if (place) ui.getState().showPlace(place.file, place.line)
          else if (isFocusFree()) editorActions.focus?.()
        })
      }),
    [ui, session, isPhone],
  )
}
