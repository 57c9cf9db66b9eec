import type { Loss, WorkspaceState } from '../../../stores/index.ts'

/** Shows a short message about what was done, with a button for the next action. */
export type ShowToast = (words: string, action?: { title: string; run(): void }) => void

interface Workspace {
  getState(): WorkspaceState
}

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
  // The loss may have been undone in the palette while the notice is still shown.
  if (!workspace.getState().lost.includes(loss)) return
  const problem = workspace.getState().bringBack(loss)
  if (problem !== '') tell(`Cannot bring back ${nameOf(loss)}: ${problem}`)
  else if (workspace.getState().lost.includes(loss))
    tell('Another tab is editing these files. Choose “Edit here” first.')
  else if (namesOf(loss).length === 0) tell(`Removed ${addedBy(loss)}.`)
  else tell(`${nameOf(loss)} ${namesOf(loss).length === 1 ? 'is' : 'are'} back.`)
}

/** Returns the files that had content before the loss. */
const namesOf = ({ before }: Loss): string[] => Object.keys(before).filter((path) => before[path] !== null)

const listed = (names: string[]): string => (names.length === 1 ? names[0]! : `${names.length} files`)
const nameOf = (loss: Loss): string => listed(namesOf(loss))
const addedBy = ({ after }: Loss): string => listed(Object.keys(after))
