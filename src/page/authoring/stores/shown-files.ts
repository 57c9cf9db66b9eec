import {
  isSameFocus,
  explainRejectedEdits,
  buildEditorFiles,
  toDraftEdits,
  type Focus,
  type BaseLayers,
} from '../../../authoring/editing/editor-files.ts'
import { computeFileEdits, type FileEdits, type Files } from '../../../contract/files.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { createWorkspace, type Loss, type WorkspaceStore } from '../../stores/workspace.ts'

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
): { workspace: WorkspaceStore; refresh(): void } {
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
  const { bringBack } = workspace.getState()
  workspace.setState({
    bringBack(loss) {
      const focus = lostIn.get(loss)!
      if (!isSameFocus(focus, view().focus)) show(focus)
      return bringBack(loss)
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
    if (refusal !== '') tell(refusal)
    else if (back.length > 0) tell(`${back.join(', ')}: this version now has the same as ${BELOW[focus.kind]}.`)
  })
  refresh()
  return { workspace, refresh }
}
