import { viewOf, writtenBack, type Focus, type Ground } from '../../../authoring/editing/view.ts'
import { editsOf, type FileEdits, type Files } from '../../../contract/files.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { createWorkspace, type WorkspaceStore } from '../../stores/workspace.ts'

interface Source {
  folder: WorkspaceStore
  view(): { focus: Focus; ground: Ground }
  write(edits: FileEdits): void
  /** Is told of files that the author has deleted, but that a layer below still provides. */
  cameBack(paths: string[]): void
}

/**
 * [AU5] Returns the workspace that the editor shows of a draft. Its edits go into the draft's folder at once, and
 * `refresh` brings in what has changed there.
 */
export function showFiles(
  lesson: Lesson,
  { folder, view, write, cameBack }: Source,
): { workspace: WorkspaceStore; refresh(): void } {
  const present = (): Files => viewOf(folder.getState().files, view().focus, view().ground)
  let shown = present()
  const workspace = createWorkspace({ ...lesson, start: shown }, null)
  // There is nothing to reset a draft to; it has a history instead.
  workspace.setState({ isChanged: () => false, isEdited: () => false })

  function refresh(): void {
    const { files, open: tabs, active, revision } = workspace.getState()
    const next = present()
    shown = Object.keys(editsOf(files, next)).length === 0 ? files : next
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

  workspace.subscribe(({ files }) => {
    if (files === shown) return
    const edits = editsOf(shown, files)
    shown = files
    write(writtenBack(folder.getState().files, view().focus, view().ground, edits))
    refresh()
    const back = Object.keys(edits).filter((path) => edits[path] === null && Object.hasOwn(shown, path))
    if (back.length > 0) cameBack(back)
  })
  refresh()
  return { workspace, refresh }
}
