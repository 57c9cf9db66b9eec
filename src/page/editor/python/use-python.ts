import { useEffect } from 'react'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { useIsPhone } from '../../shared/use-media-query.ts'
import type { EditorHandle } from '../editor.ts'
import { diagnosticsStore } from './diagnostics-store.ts'

/**
 * Provides completion, documentation, errors and formatting for the learner's Python. Phones and read-only files do
 * without.
 */
export function usePython(editor: EditorHandle | null): void {
  const stores = useLessonStores()
  const isPhone = useIsPhone()
  const isEdited = useWorkspace(({ hold }) => canEdit(hold))
  useEffect(() => {
    if (editor === null || isPhone || !isEdited) return
    let remove = () => {}
    let isOver = false
    import('./index.ts').then(
      ({ addPython }) => {
        if (!isOver) remove = addPython(editor, stores)
      },
      () => diagnosticsStore.setState({ help: 'failed' }),
    )
    return () => {
      isOver = true
      remove()
    }
  }, [editor, stores, isPhone, isEdited])
}
