import { useStore } from 'zustand/react'
import { createStore } from 'zustand/vanilla'
import { useWorkspace, type WorkspaceState } from '../lab/index.ts'

type Files = WorkspaceState['files']

const said = createStore<{ words: string; files: Files | null }>(() => ({ words: '', files: null }))

/** Marks the status line under the code. */
export const UNDER_CODE = 'data-under-code'

/**
 * Shows the effect of saving in the line under the code, until the next edit. Returns false if that line is not
 * visible.
 */
export function showStatusMessage(words: string, files: Files): boolean {
  if (document.querySelector(`[${UNDER_CODE}]`)?.checkVisibility() !== true) return false
  said.setState({ words, files })
  return true
}

export function useStatusMessage(): string {
  const { words, files } = useStore(said)
  return useWorkspace((workspace) => (workspace.files === files ? words : ''))
}
