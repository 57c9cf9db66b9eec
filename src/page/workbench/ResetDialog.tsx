import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLessonStores, useWorkspace, type LessonStores } from '../lab/index.ts'
import { needsFreshStart, startOver } from './stores/start-over.ts'
import { keepReplaced } from './versions/stores/keep-replaced.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, plainToast } from '../design/index.ts'
import { offerUndo } from './commands/undo.ts'
import { countEdited } from './count-edited.ts'
import type { VersionedStores } from './versions/stores/versions.ts'

function beginningOf({ kind, folder, lesson }: LessonStores): string {
  if (lesson.milestone) return 'before any code was written for the project'
  if (kind === 'project' || kind === 'draft') return 'when you created the project'
  return folder === null ? 'at the start of the lesson' : 'when this page opened the folder'
}

/** Asks before discarding edits, and offers to restore them afterwards. */
export function ResetDialog({ what, onClose }: { what: 'file' | 'all' | null; onClose(): void }) {
  const stores = useLessonStores<VersionedStores>()
  const { lesson, workspace } = stores
  const { progress } = useAppStores()
  const isFreshStart = useProgress(({ byLesson }) => what === 'all' && needsFreshStart(byLesson[lesson.id]))
  const when = beginningOf(stores)
  const active = useWorkspace((state) => state.active)
  const edited = useWorkspace(countEdited)
  const isNew = useWorkspace((state) => state.start[state.active] === undefined)
  const reset = () => {
    const { files, resetFile, resetAll } = workspace.getState()
    if (what === 'file') {
      keepReplaced(stores, files)
      resetFile(active)
    } else startOver(stores, progress, Date.now(), resetAll)
    const done =
      what === 'all'
        ? `All files are as they were ${when}.`
        : isNew
          ? `Deleted ${active}.`
          : `${active} is as it was ${when}.`
    offerUndo(workspace, done, plainToast)
    onClose()
  }
  const title = what === 'all' ? 'Reset all files?' : isNew ? `Delete ${active}?` : `Reset ${active}?`
  return (
    <Dialog
      title={title}
      isOpen={what !== null}
      onClose={onClose}
      role="alertdialog"
      actions={
        <>
          <Button onPress={onClose}>Keep my edits</Button>
          <Button variant="danger" onPress={reset}>
            {what === 'file' && isNew ? 'Delete' : 'Reset'}
          </Button>
        </>
      }
    >
      {what === 'all'
        ? `${edited} ${edited === 1 ? 'file goes back to how it was' : 'files go back to how they were'} ${when}, and files that you added are deleted.`
        : isNew
          ? 'You added this file, so there is nothing to go back to.'
          : `It goes back to how it was ${when}.`}{' '}
      {stores.versions ? 'Your work is kept as an earlier version.' : 'You can undo this while the page is open.'}
      {isFreshStart &&
        ' If you then pass without viewing the solution or an earlier version, your pass is no longer marked as using the solution.'}
    </Dialog>
  )
}
