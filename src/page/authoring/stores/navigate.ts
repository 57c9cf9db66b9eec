import { isSameFocus, placeInView, type Focus } from '../../../authoring/editing/editor-files.ts'
import { filesUnder } from '../../../course/lesson/overlay.ts'
import type { OpenDraft } from './open-draft.ts'

/** Shows a version of the services, with one of its files in front. */
export function focusOn({ state, workspace, files, ui }: OpenDraft, focus: Focus): void {
  if (!isSameFocus(focus, state.getState().focus)) state.setState({ focus })
  const { loaded } = state.getState().reading
  const mutant = focus.kind === 'mutant' ? loaded.mutants.find(({ name }) => name === focus.name) : undefined
  const own = Object.keys(mutant?.overlay ?? filesUnder(files.getState().files, 'solution'))
  const { active, show } = workspace.getState()
  const isCode = Object.hasOwn({ ...loaded.lesson.start, ...loaded.lesson.solution }, active)
  if (!own.includes(active) && (mutant || !isCode))
    show([...own, ...loaded.lesson.open].find((path) => path in workspace.getState().files) ?? active)
  ui.getState().showSheet('code')
}

/** Shows a line of a file of the lesson's folder, in the version of the services that has it. */
export function reveal({ state, workspace, ui }: OpenDraft, file: string, line = 1): void {
  const { path, focus } = placeInView(file)
  if (focus && !isSameFocus(focus, state.getState().focus)) state.setState({ focus })
  workspace.getState().show(path)
  ui.getState().raiseLab(false)
  if (Object.hasOwn(workspace.getState().files, path)) ui.getState().revealCode(path, line)
}
