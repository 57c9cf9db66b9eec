import { isSameContent } from '../../shared/stores/files.ts'
import type { Loss, WorkspaceStore } from './workspace.ts'

export interface UndoableWorkspace extends Pick<WorkspaceStore, 'getState'> {
  /** Where a workspace shows one of several versions of the files: shows the one in which the loss happened. */
  showVersionOf?(loss: Loss): void
}

/** `asks`: nothing has changed, because undoing would take away later edits of these files. */
export type UndoResult = { kind: 'done' } | { kind: 'asks'; paths: string[] } | { kind: 'refused'; why: string }

function listLaterEdits(workspace: UndoableWorkspace, loss: Loss) {
  workspace.showVersionOf?.(loss)
  return Object.entries(loss.before).flatMap(([path, before]) => {
    const [now, after] = [workspace.getState().files[path], loss.after[path]]
    const isEdited = now !== undefined && !isSameContent(now, after) && !isSameContent(now, before)
    return isEdited ? [{ path, before, after, now }] : []
  })
}

/** [PG25] Undoes a change, and keeps what was edited since. Gives up later edits only if the user has agreed. */
export async function undoLoss(
  workspace: UndoableWorkspace,
  loss: Loss,
  { isAgreed = false } = {},
): Promise<UndoResult> {
  // Most undos need no merge. If its code cannot be loaded, the user is asked instead.
  const merging =
    listLaterEdits(workspace, loss).length > 0
      ? await import('../../shared/stores/merge-text.ts').catch(() => null)
      : null
  const merged = listLaterEdits(workspace, loss).map(({ path, before, after, now }) => {
    const areTexts = typeof now === 'string' && typeof after === 'string' && typeof before === 'string'
    return { path, text: areTexts && merging ? merging.mergeText(after, now, before) : null }
  })
  const { bringBack, edit } = workspace.getState()
  const paths = merged.filter(({ text }) => text === null).map(({ path }) => path)
  if (paths.length > 0 && !isAgreed) return { kind: 'asks', paths }
  const why = bringBack(loss)
  if (why !== '') return { kind: 'refused', why }
  if (workspace.getState().lost.includes(loss))
    return { kind: 'refused', why: 'Another tab is editing these files. Choose “Edit here” first.' }
  for (const { path, text } of merged) if (text !== null) edit(path, text)
  return { kind: 'done' }
}
