import { useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand/react'
import { canEdit } from '../lab/index.ts'
import { MAX_VERSIONS } from '../workbench/versions/stores/merge.ts'
import type { Version } from '../workbench/versions/stores/types.ts'
import { plainToast, toast } from '../design/index.ts'
import { VersionBrowser } from '../workbench/versions/VersionBrowser.tsx'
import { VERSION_MINUTES, pickVersionedFiles } from './stores/history.ts'
import { useDraft } from './context.ts'

const NOTE = `A version is saved every ${VERSION_MINUTES} minutes, and before your first edit after opening the draft or switching between the starter, the solution and mutants. The last ${MAX_VERSIONS} are kept. Restoring one does not change pictures.`
const NO_STORAGE = 'The browser’s storage for this site is full or blocked.'
const NOTHING = {}

export function HistoryDialog({ onClose }: { onClose(): void }) {
  const { files: folder, history, write } = useDraft()
  const { files: draft, hold } = useStore(folder)
  const files = useMemo(() => pickVersionedFiles(draft), [draft])
  const [versions, setVersions] = useState<Version[] | null>(null)
  useEffect(
    () => void history.load().then(setVersions, () => toast(`The history could not be read. ${NO_STORAGE}`, 'failed')),
    [history],
  )
  const restore = (version: Version, name: string) =>
    void history.leaveFor(version, draft).then(
      (edits) => write(edits) && plainToast(`Restored ${name}. Your previous files are in the history.`),
      () => toast(`Nothing was restored, because your current files could not be saved. ${NO_STORAGE}`, 'failed'),
    )
  return (
    versions && (
      <VersionBrowser
        title="History of this draft"
        note={NOTE}
        empty={`This draft has no earlier version yet. ${NOTE}`}
        {...{ versions, files, onClose }}
        start={NOTHING}
        active="lesson.md"
        isEditing={canEdit(hold)}
        onRestore={restore}
      />
    )
  )
}
