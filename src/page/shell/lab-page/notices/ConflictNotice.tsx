import { Suspense, useState } from 'react'
import { useStore } from 'zustand/react'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { FolderConflict, LessonStores, OpenFolder } from '../../../lab/index.ts'
import { Button } from '../../../design/index.ts'
import { Notice } from '../../../workbench/Notice.tsx'
import { lazyDialog } from '../../../design/lazy.tsx'

const ConflictDialog = lazyDialog(() => import('./ConflictDialog.tsx'))

/** Asks which version to keep of the files that were changed both here and in the open folder. */
export default function ConflictNotice({
  folder,
  autosave,
}: {
  folder: OpenFolder
  autosave: LessonStores['autosave']
}) {
  const conflicts = useStore(folder.store, (state) => state.conflicts)
  const [problem, setProblem] = useState('')
  const [isComparing, setComparing] = useState(false)
  if (conflicts.length === 0) return null
  const choose = (how: () => Promise<void>) => {
    setProblem('')
    how().catch((error: unknown) => setProblem(getErrorMessage(error)))
  }
  return (
    <Notice
      meaning="degraded"
      title={conflictTitle(conflicts)}
      actions={
        <>
          <Button size="sm" onPress={() => setComparing(true)}>
            Compare
          </Button>
          <Button size="sm" onPress={() => choose(autosave.yieldToOther)}>
            Use the folder’s
          </Button>
          <Button size="sm" variant="primary" onPress={() => choose(autosave.takeOver)}>
            Keep these
          </Button>
        </>
      }
    >
      Nothing is overwritten until you choose. {problem}
      {isComparing && (
        <Suspense>
          <ConflictDialog folder={folder} onClose={() => setComparing(false)} />
        </Suspense>
      )}
    </Notice>
  )
}

function conflictTitle(conflicts: readonly FolderConflict[]): string {
  const [one, ...others] = conflicts
  if (others.length > 0)
    return `Another program has changed ${conflicts.map(({ path }) => path).join(', ')} in the folder, and so have you.`
  return one!.theirs === null
    ? `Another program has deleted ${one!.path}, which you have edited.`
    : `Another program has changed ${one!.path} in the folder, and so have you.`
}
