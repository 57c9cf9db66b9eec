import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { MAX_VERSIONS } from './stores/merge.ts'
import type { VersionsStore, VersionedStores } from './stores/versions.ts'
import { plainToast } from '../../design/index.ts'
import { restoreVersion } from './restore.ts'
import { VersionBrowser } from './VersionBrowser.tsx'

const LIMIT = `Every Check saves a version of your files. This lesson keeps the latest ${MAX_VERSIONS}, and always the last one that passed.`

/** [U59] Lists the versions that Check has kept, and compares one of them with the learner's present files. */
export default function VersionsDialog({ onClose }: { onClose(): void }) {
  const { versions } = useLessonStores<VersionedStores>()
  const [store, setStore] = useState<VersionsStore | null>(null)
  useEffect(() => {
    versions?.()
      .then(async (opened) => {
        await opened.getState().load()
        setStore(opened)
      })
      .catch(() => {
        onClose()
        plainToast('Your versions could not be loaded. Check the connection and try again.')
      })
  }, [versions, onClose])
  return store && <Versions store={store} onClose={onClose} />
}

function Versions({ store, onClose }: { store: VersionsStore; onClose(): void }) {
  const stores = useLessonStores()
  const { versions, problem } = useStore(store)
  const { start, files, active, hold } = useWorkspace((workspace) => workspace)
  return (
    <VersionBrowser
      title="Your versions"
      note={problem || LIMIT}
      empty={`You have no versions of this lesson yet. ${LIMIT} ${problem}`}
      {...{ versions, start, files, active, onClose }}
      isEditing={canEdit(hold)}
      onRestore={(version, name) => restoreVersion(stores, store, version, name, plainToast)}
    />
  )
}
