import { setUpForChecks } from '../../breaks/stores/set-up.ts'
import { selectPytestFiles, selectServiceFiles, selectTextFiles, type Folder } from '../../../shared/stores/contract.ts'
import { openOwnRun } from '../../../lab/stores/own-run.ts'
import { locateMistakes } from '../../../lesson/locator/stores/locate-mistakes.ts'
import { openPackages, type PackageStores } from '../../packages/stores/packages.ts'
import { contextFolder } from '../../../../lab/reload/affected-services.ts'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import { buildSharePath } from '../../../workbench/share/stores/share-link.ts'
import { openSynced } from './sync.ts'
import { chooseInitialFiles, toLinkBaseLesson, folderToLesson } from './lesson.ts'
import type { FolderPorts } from './ports.ts'
import { createLessonStores } from '../../../lesson/stores/create-stores.ts'
import { lazyBreaks } from '../../breaks/stores/lazy-breaks.ts'
import type { BreaksStores } from '../../breaks/stores/state.ts'

/** Opens a folder of the learner's machine and keeps it in step with the page. */
export async function openFolder(
  folder: Folder,
  settings: SettingsStore,
  ports: FolderPorts,
): Promise<BreaksStores & PackageStores> {
  const { files: found, left } = await folder.read()
  const { lab } = await ports.readLab(selectServiceFiles(found))
  const lesson = folderToLesson(folder.name, found, lab?.services.map(contextFolder))
  const { workspace, store, autosave } = openSynced(folder, lesson, left, ports)
  const all = () => workspace.getState().files
  const files = () => selectServiceFiles(all())
  const checks = () => selectPytestFiles(all())
  const setUp = setUpForChecks(ports)
  const own = openOwnRun(workspace, { lesson, files, checks, setUp, onVerdict: () => {} }, settings, ports)
  locateMistakes(own, 'project')
  const packages = openPackages({ workspace, run: own.run.store, files, starts: false }, ports)

  const dispose = (): void => {
    packages.dispose()
    own.dispose()
  }
  return createLessonStores({ ...own, ports, dispose }, settings, {
    kind: 'folder',
    lesson,
    workspace,
    autosave,
    ...lazyBreaks(workspace, own),
    folder: {
      name: folder.name,
      store,
      workspace,
      async addFirstFiles() {
        const first = await ports.folders.firstFiles()
        for (const [path, text] of Object.entries(first))
          if (all()[path] === undefined) workspace.getState().add(path, text)
        const open = chooseInitialFiles(first)
        workspace.setState({ open, active: open[0] ?? '' })
      },
    },
    ...packages.stores,
    project: () => ports.projectOf({ ...lesson, checks: selectTextFiles(checks()) }, files()),
    published: null,
    share: (options) =>
      buildSharePath(toLinkBaseLesson(lesson), own.run.store.getState(), own.ui.getState(), ports, options, null),
  })
}
