import { useCallback } from 'react'
import { getFileText } from '../../contract/files.ts'
import type { ProseSection } from '../../contract/lesson.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useWorkspace } from '../lab/index.ts'
import { useLoaded } from '../shared/use-loaded.ts'
import type { FolderApp } from './folder/stores/ports.ts'

const NONE: readonly ProseSection[] = []

/** Returns the workspace's README.md as safe HTML, and follows its edits. */
export function useReadme(): readonly ProseSection[] {
  const { renderReadme } = useAppStores<FolderApp>()
  const text = useWorkspace((workspace) => getFileText(workspace.files, 'README.md') ?? '')
  const render = useCallback(async () => (text.trim() === '' ? NONE : renderReadme(text)), [renderReadme, text])
  return useLoaded(render).data ?? NONE
}
