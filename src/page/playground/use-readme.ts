import { useEffect, useState } from 'react'
import { getFileText } from '../../contract/files.ts'
import type { ProseSection } from '../../contract/lesson.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useWorkspace } from '../lab/index.ts'
import type { FolderApp } from './folder/stores/ports.ts'

/** Returns the workspace's README.md as safe HTML, and follows its edits. */
export function useReadme(): readonly ProseSection[] {
  const { renderReadme } = useAppStores<FolderApp>()
  const text = useWorkspace((workspace) => getFileText(workspace.files, 'README.md') ?? '')
  const [sections, setSections] = useState<readonly ProseSection[]>([])
  useEffect(() => {
    let left = false
    if (text.trim() === '') setSections([])
    else
      void renderReadme(text).then(
        (next) => {
          if (!left) setSections(next)
        },
        () => {},
      )
    return () => {
      left = true
    }
  }, [renderReadme, text])
  return sections
}
