import { useEffect } from 'react'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { useIsPhone } from '../../shared/use-media-query.ts'
import type { EditorHandle } from '../editor.ts'
import { diagnosticsStore } from './diagnostics-store.ts'
import { whenQuiet } from './when-idle.ts'
import { isLowMemoryMode } from '../../lab/memory/stores/low-memory-mode.ts'

/**
 * How long (ms) after opening a lesson the help loads on its own. Learners who run the lab at once need the whole
 * processor for it.
 */
const READING_MS = 15_000

/**
 * Provides completion, documentation, errors and formatting for the learner's Python once the learner turns to the
 * code. Phones and read-only files do without.
 */
export function usePython(editor: EditorHandle | null): void {
  const stores = useLessonStores()
  const isPhone = useIsPhone()
  const isEdited = useWorkspace(({ hold }) => canEdit(hold))
  useEffect(() => {
    if (editor === null || isPhone || !isEdited) return
    let stop = () => {}
    let isOver = false
    let cancel = () => {}
    const load = () => {
      clearTimeout(timer)
      forget()
      cancel = whenQuiet(
        stores,
        () =>
          void import('./index.ts').then(
            ({ startPython }) => {
              if (!isOver) stop = startPython(editor, stores)
            },
            () => diagnosticsStore.setState({ help: 'failed' }),
          ),
      )
    }
    // A sitting is mostly spent on dashboards and mails, and a cluster on manifests. Their labs need the memory.
    const hasCluster = () => stores.run.getState().lab?.cluster !== undefined
    const timer = setTimeout(() => {
      if (stores.kind !== 'sitting' && !hasCluster() && !isLowMemoryMode()) load()
    }, READING_MS)
    const forget = editor.whenApproached(() => {
      if (!hasCluster() || stores.workspace.getState().active.endsWith('.py')) load()
    })
    return () => {
      isOver = true
      clearTimeout(timer)
      forget()
      cancel()
      stop()
    }
  }, [editor, stores, isPhone, isEdited])
}
