import { useStore } from 'zustand/react'
import { useWorkspace, type OpenFolder } from '../lab/index.ts'
import { Notice } from '../workbench/Notice.tsx'
import { useDraft } from './context.ts'

/** Says what the editor cannot do with a lesson's folder. */
export function FolderNotices() {
  const { folder } = useDraft()
  const isReadOnly = useWorkspace(({ hold }) => hold === 'viewing')
  return (
    folder && (
      <>
        {isReadOnly && (
          <Notice title="This lesson is built in, so it is read-only.">
            To go on from it, use <code>faultline new lesson --from</code>.
          </Notice>
        )}
        <LeftOut folder={folder} />
      </>
    )
  )
}

function LeftOut({ folder }: { folder: OpenFolder }) {
  const left = useStore(folder.store, (state) => state.left)
  return (
    left.length > 0 && (
      <Notice meaning="degraded" title="Some files are left out.">
        {left.map(({ path, why }) => `${path}: ${why}.`).join(' ')}
      </Notice>
    )
  )
}
