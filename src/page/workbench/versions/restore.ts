import type { Version } from './stores/types.ts'
import type { VersionsStore, VersionedStores } from './stores/versions.ts'
import { offerUndo } from '../commands/undo.ts'
import type { ShowToast } from '../../shared/command.ts'

/** Restores a version, and offers to undo that. `name`: what to call it, such as "your last passing version". */
export function restoreVersion(
  stores: VersionedStores,
  store: VersionsStore,
  version: Version,
  name: string,
  tell: ShowToast,
): void {
  const { workspace, ui } = stores
  const outcome = store.getState().restore(version)
  const proceed = () => restoreVersion(stores, store, version, name, tell)
  if (outcome === 'unconfirmed') return ui.setState({ solutionQuestion: { use: 'version', proceed } })
  if (outcome === 'same') return tell(`Your files are the same as ${name}.`)
  if (outcome === 'held') return tell('Another tab is editing these files. Choose “Edit here” first.')
  ui.getState().showSheet('code')
  offerUndo(workspace, `Restored ${name}.`, tell)
}

/** [U59] "Back to my last passing version" */
export async function restoreLastPassing(stores: VersionedStores, tell: ShowToast): Promise<void> {
  const store = await stores.versions!()
  await store.getState().load()
  const version = store.getState().versions.find(({ outcome }) => outcome === 'passed')
  if (version === undefined) tell('No version of this lesson has passed all checks yet.')
  else restoreVersion(stores, store, version, 'your last passing version', tell)
}
