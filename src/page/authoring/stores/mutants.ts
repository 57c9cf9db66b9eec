import { pendingMutantYaml, freeMutantName, MUTANT_YAML, mutantEdits } from '../../../authoring/editing/mutant-files.ts'
import { getFirstCheckName } from '../../../authoring/editing/editor-files.ts'
import { getFileText } from '../../../contract/files.ts'
import { HARMLESS_FILE, withHarmlessEntry } from '../../../course/lesson/harmless-mutations.ts'
import type { Survivor } from './mutations.ts'
import { focusOn, reveal } from './navigate.ts'
import type { OpenDraft } from './open-draft.ts'

/** Shows the solution under a new name. The first edit makes it a mutant. */
export const beginMutant = (draft: OpenDraft, mistake: string): void =>
  focusOn(draft, { kind: 'mutant', name: freeMutantName(draft.files.getState().files, mistake) })

/** Keeps a mutant that `mutate` has found. It has only that mistake, even if the solution has changed since. */
export async function keepMutation(draft: OpenDraft, { file, source, what, line, solved }: Survivor): Promise<void> {
  const { draft: files } = await draft.read()
  const name = freeMutantName(files, what)
  draft.write(mutantEdits(files, name, solved, { ...solved, [file]: source }, getFirstCheckName(files)))
  draft.state.setState({ focus: { kind: 'mutant', name } })
  draft.ui.getState().revealCode(file, line)
}

/** Records a survivor as harmless, and shows the line on which the author has to say why. */
export function excuseMutation(draft: OpenDraft, { name }: Survivor): void {
  const text = withHarmlessEntry(getFileText(draft.files.getState().files, HARMLESS_FILE), name)
  draft.write({ [HARMLESS_FILE]: text })
  reveal(draft, HARMLESS_FILE, text.split('\n').findLastIndex((line) => line.includes('- why:')) + 1)
}

/** Deletes a mutant, and returns a function that brings it back. */
export function deleteMutant(draft: OpenDraft, name: string): () => void {
  const own = Object.entries(draft.files.getState().files).filter(([path]) => path.startsWith(`mutants/${name}/`))
  draft.state.setState({ focus: { kind: 'solution' } })
  draft.write(Object.fromEntries(own.map(([path]) => [path, null])))
  return () => void draft.write(Object.fromEntries(own))
}

/** Lets a mutant's mutant.yaml follow what the checks do with it. */
export const followResults = (draft: OpenDraft, name: string): void =>
  void draft.write({
    [`mutants/${name}/${MUTANT_YAML}`]: pendingMutantYaml(getFirstCheckName(draft.files.getState().files)),
  })
