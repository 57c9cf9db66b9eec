import { useState } from 'react'
import { useStore } from 'zustand/react'
import type { OpenFolder } from '../../../lab/index.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Tabs } from '../../../design/index.ts'
import { FileComparison } from '../../../workbench/FileComparison.tsx'

/** Shows both versions of the files that were changed in the page and in the folder. */
export default function ConflictDialog({ folder, onClose }: { folder: OpenFolder; onClose(): void }) {
  const conflicts = useStore(folder.store, (state) => state.conflicts)
  const files = useStore(folder.workspace, (workspace) => workspace.files)
  const [path, setPath] = useState(conflicts[0]?.path ?? '')
  return (
    <Dialog title="Yours and the folder’s" isOpen onClose={onClose} size="lg">
      <Tabs
        label="Files changed on both sides"
        selected={path}
        onSelect={setPath}
        items={conflicts.map(({ path: id, theirs }) => ({
          id,
          title: id,
          content: <FileComparison path={id} mine={files[id]} theirs={theirs} whose="The folder’s" />,
        }))}
      />
    </Dialog>
  )
}
