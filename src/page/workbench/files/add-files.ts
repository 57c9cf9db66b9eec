import { toFileContent, type FileEdits } from '../../../contract/files.ts'
import { LIMITS } from '../../../contract/limits.ts'
import { pathProblem } from '../../shared/stores/files.ts'
import { canEdit, type WorkspaceStore } from '../../lab/stores/workspace.ts'
import { offerUndo } from '../commands/undo.ts'
import type { ShowToast } from '../../shared/command.ts'

/** Opens the browser's file chooser. */
export function pickFiles(onPick: (files: File[]) => void): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true })
  input.addEventListener('change', () => onPick([...(input.files ?? [])]))
  input.click()
}

/** [U57] Puts files from the learner's computer beside the open file. */
export async function addFiles(workspace: WorkspaceStore, picked: readonly File[], tell: ShowToast): Promise<void> {
  if (picked.length === 0) return
  if (picked.reduce((sum, { size }) => sum + size, 0) > LIMITS.folderBytes)
    return tell(`Nothing was added: a project can be at most ${LIMITS.folderBytes / 2 ** 20} MB.`)
  const folder = workspace.getState().active.replace(/[^/]*$/, '')
  const edits: FileEdits = {}
  for (const file of picked) {
    const bytes = await file.arrayBuffer().catch(() => null)
    if (bytes === null) return tell(`Nothing was added: ${file.name} could not be read.`)
    edits[folder + file.name] = toFileContent(new Uint8Array(bytes))
  }
  const { files, hold, applyEdits } = workspace.getState()
  const paths = Object.keys(edits)
  const problem = canEdit(hold)
    ? paths.map((path) => (Object.hasOwn(files, path) ? '' : pathProblem(path, files))).find((one) => one !== '')
    : 'These files are read-only here.'
  if (problem !== undefined) return tell(`Nothing was added. ${problem}`)
  applyEdits(edits, paths[0])
  const done = paths.map((path) => `${Object.hasOwn(files, path) ? 'Replaced' : 'Added'} ${path}.`)
  offerUndo(workspace, done.join(' '), tell)
}
