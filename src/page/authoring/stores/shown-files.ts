import {
  isSameFocus,
  explainRejectedEdits,
  buildEditorFiles,
  toDraftEdits,
  type Focus,
  type BaseLayers,
} from '../../../authoring/editing/editor-files.ts'
import { renameInDraft } from '../../../authoring/editing/rename-file.ts'
import { computeFileEdits, type FileEdits, type Files } from '../../../contract/files.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { isWithin, pathProblem } from '../../shared/stores/files.ts'
import type { UndoableWorkspace } from '../../lab/stores/undo-loss.ts'
import { canEdit, createWorkspace, type Loss, type WorkspaceStore } from '../../lab/stores/workspace.ts'

interface Source {
  folder: WorkspaceStore
  view(): { focus: Focus; ground: BaseLayers }
  write(edits: FileEdits): void
  show(focus: Focus): void
  tell(text: string): void
}

const BELOW = { starter: 'the template', solution: 'the starter', mutant: 'the solution' }

/**
 * [AU5] Returns the workspace that the editor shows of a draft. Its edits go into the draft's folder at once, and
 * `refresh` brings in what has changed there.
 */
export function showFiles(
  lesson: Lesson,
  { folder, view, write, show, tell }: Source,
): { workspace: WorkspaceStore & UndoableWorkspace; refresh(): void } {
  const present = (): Files => buildEditorFiles(folder.getState().files, view().focus, view().ground)
  let shown = present()
  const workspace = createWorkspace({ ...lesson, start: shown }, null)
  // There is nothing to reset a draft to; it has a history instead.
  workspace.setState({ isChanged: () => false, isEdited: () => false })

  function refresh(): void {
    const { files, open: tabs, active, revision } = workspace.getState()
    const next = present()
    shown = Object.keys(computeFileEdits(files, next)).length === 0 ? files : next
    const open = tabs.filter((path) => Object.hasOwn(shown, path))
    const { hold, save } = folder.getState()
    workspace.setState({
      ...{ files: shown, start: shown, known: shown, hold, save },
      ...(shown !== files && {
        revision: revision + 1,
        open,
        active: open.includes(active) ? active : (open[0] ?? ''),
      }),
    })
  }

  // Undo returns to the version in which the files were lost, so that the solution's text never lands in the starter.
  const lostIn = new WeakMap<Loss, Focus>()
  function showVersionOf(loss: Loss): void {
    const focus = lostIn.get(loss)!
    if (!isSameFocus(focus, view().focus)) show(focus)
  }
  const { bringBack } = workspace.getState()
  workspace.setState({
    bringBack(loss) {
      showVersionOf(loss)
      return bringBack(loss)
    },
    rename(from, to) {
      const { files, open, active, hold } = workspace.getState()
      if (from === to || !canEdit(hold)) return ''
      const edits =
        pathProblem(to, files) || renameInDraft(folder.getState().files, view().focus, view().ground, { from, to })
      if (typeof edits === 'string') return edits
      write(edits)
      refresh()
      const moved = (path: string) => (isWithin(path, from) ? to + path.slice(from.length) : path)
      workspace.setState({ open: open.map(moved), active: moved(active) })
      return ''
    },
  })

  workspace.subscribe(({ files, lost }) => {
    const [{ focus, ground }, draft] = [view(), folder.getState().files]
    for (const loss of lost) if (!lostIn.has(loss)) lostIn.set(loss, focus)
    if (files === shown) return
    const edits = computeFileEdits(shown, files)
    shown = files
    const refusal = explainRejectedEdits(draft, focus, ground, edits)
    if (refusal === '') write(toDraftEdits(draft, focus, ground, edits))
    refresh()
    const back = Object.keys(edits).filter((path) => edits[path] === null && Object.hasOwn(shown, path))
    // The file of the version below is no later edit, about which Undo would have to ask.
    for (const path of back) if (lost.at(-1)?.after[path] === null) lost.at(-1)!.after[path] = shown[path]!
    if (refusal !== '') tell(refusal)
    else if (back.length > 0) tell(`${back.join(', ')}: reset to the version in ${BELOW[focus.kind]}.`)
  })
  refresh()
  return { workspace: Object.assign(workspace, { showVersionOf }), refresh }
}
