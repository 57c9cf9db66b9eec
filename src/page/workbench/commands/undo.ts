import type { Loss } from '../../lab/index.ts'
import { undoLoss, type UndoableWorkspace as Workspace } from '../../lab/stores/undo-loss.ts'
import type { ShowToast } from '../../shared/command.ts'

/** Deletes a file or a folder, and says how to get it back. */
export function deleteFile(workspace: Workspace, path: string, tell: ShowToast): void {
  workspace.getState().remove(path)
  offerUndo(workspace, `Deleted ${path}.`, tell)
}

/** Shows a message with a button that undoes the latest loss. */
export function offerUndo(workspace: Workspace, words: string, tell: ShowToast): void {
  const loss = workspace.getState().lost.at(-1)
  if (loss === undefined) tell(words)
  else tell(words, { title: 'Undo', run: () => bringBack(workspace, loss, tell) })
}

/** Returns one command for each loss, the latest first. */
export function listUndoCommands(workspace: Workspace, tell: ShowToast) {
  return workspace
    .getState()
    .lost.map((loss, i) => ({
      id: `undo:${i}`,
      title: namesOf(loss).length === 0 ? `Undo adding ${addedBy(loss)}` : `Undo ${loss.how} ${nameOf(loss)}`,
      group: 'Files' as const,
      paletteOnly: true,
      run: () => bringBack(workspace, loss, tell),
    }))
    .reverse()
}

function bringBack(workspace: Workspace, loss: Loss, tell: ShowToast): void {
  const names = namesOf(loss)
  const words =
    names.length === 0 ? `Removed ${addedBy(loss)}.` : `${nameOf(loss)} ${names.length === 1 ? 'is' : 'are'} back.`
  void undoOrAsk(workspace, loss, tell, () => tell(words))
}

/** [PG25] Undoes a loss, and asks first if that would take away later edits. */
export async function undoOrAsk(
  workspace: Workspace,
  loss: Loss,
  tell: ShowToast,
  onDone: () => void,
  isAgreed = false,
): Promise<void> {
  // The loss may have been undone in the palette while the notice is still shown.
  if (!workspace.getState().lost.includes(loss)) return
  const result = await undoLoss(workspace, loss, { isAgreed })
  if (result.kind === 'done') onDone()
  else if (result.kind === 'refused') tell(`Nothing was undone. ${result.why}`)
  else
    tell(`Undoing this would also discard your later edits to ${result.paths.join(', ')}.`, {
      title: 'Undo anyway',
      run: () => void undoOrAsk(workspace, loss, tell, onDone, true),
    })
}

/** Returns the files that had content before the loss. */
const namesOf = ({ before }: Loss): string[] => Object.keys(before).filter((path) => before[path] !== null)

const listed = (names: string[]): string => (names.length === 1 ? names[0]! : `${names.length} files`)
const nameOf = (loss: Loss): string => listed(namesOf(loss))
const addedBy = ({ after }: Loss): string => listed(Object.keys(after))
