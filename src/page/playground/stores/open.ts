import { createStore } from 'zustand/vanilla'
import { contextFolder } from '../../../lab/reload/affected-services.ts'
import { setUpForChecks } from '../breaks/stores/set-up.ts'
import { showRecording } from '../breaks/stores/show-recording.ts'
import { selectPytestFiles, findLabFile, selectServiceFiles, selectTextFiles } from '../../shared/stores/contract.ts'
import type { Lesson, RunLink } from '../../shared/stores/contract.ts'
import { applyEdits } from '../../shared/stores/files.ts'
import { toLinkBaseLesson, folderToLesson } from '../folder/stores/lesson.ts'
import { openOwnRun } from '../../lab/stores/own-run.ts'
import { locateMistakes } from '../../lesson/locator/stores/locate-mistakes.ts'
import { openPackages } from '../packages/stores/packages.ts'
import { loadDraft, openWork } from '../../lab/stores/saving/autosave.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { buildRunLink, writeSharePath } from '../../workbench/share/stores/share-link.ts'
import type { ShareOptions } from '../../lab/stores/share-options.ts'
import { takeForkedRun } from './forked-run.ts'
import { toDraftId } from './ids.ts'
import { loadProjectOrigin, type LoadLesson } from './origin.ts'
import { projectLink } from './project-link.ts'
import { tidyName } from './projects.ts'
import type { ProjectCard, Projects, ProjectStores } from './types.ts'
import type { PlaygroundPorts } from './ports.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'
import { lazyBreaks } from '../breaks/stores/lazy-breaks.ts'

const NOT_HERE =
  'This project was not found in this browser. A project is stored only in the browser that created it: to open it in another one, press Share in the project and use that link.'

interface Playground {
  projects: Projects
  loadLesson: LoadLesson
  settings: SettingsStore
  ports: PlaygroundPorts
}

/**
 * Opens a project of the playground and starts its lab. It is saved like the work on a lesson whose files are the
 * project's first ones.
 */
export async function openProject(id: string, playground: Playground): Promise<ProjectStores> {
  const { projects, settings } = playground
  const storage = await playground.ports.projects()
  const project = await storage.read(id)
  if (project === null) throw new Error(NOT_HERE)
  const { files: start, ...about } = project
  const loaded = await loadDraft(toDraftId(id), { ...playground.ports, drafts: storage.drafts })
  const current = { ...about, files: applyEdits(start, loaded.draft?.edits ?? {}) }
  const origin = await loadProjectOrigin(current, playground.loadLesson, playground.ports)
  const ports = { ...origin.ports, drafts: storage.drafts }
  const { lab } = await ports.readLab(selectServiceFiles(start))
  const lesson: Lesson = {
    ...folderToLesson(project.name, start, lab?.services.map(contextFolder)),
    ...origin.kept,
    id: toDraftId(project.id),
    part: { id: 'playground', title: 'Playground', order: 0 },
  }
  const { workspace, autosave } = openWork(lesson, loaded, ports)
  const files = () => selectServiceFiles(workspace.getState().files)
  const checks = () => selectPytestFiles(workspace.getState().files)
  const setUp = setUpForChecks(ports)
  const own = openOwnRun(workspace, { lesson, files, checks, setUp, onVerdict: () => {} }, settings, ports)
  locateMistakes(own, 'project')
  const card = createStore<ProjectCard>()(() => about)
  const { published } = origin
  const share = async (run: RunLink | { seed: number }, options?: ShareOptions) => {
    const links = await ports.links()
    const now = { ...card.getState(), files: workspace.getState().files }
    const events = 'commands' in run ? own.run.store.getState().events : []
    return writeSharePath(projectLink(now, run, own.ui.getState(), links), { published, events }, ports, options)
  }
  const forked = takeForkedRun(id)
  const starts = forked === undefined && findLabFile(files()) !== undefined
  if (forked !== undefined) void showRecording(forked.recording, forked.request, own.run, own.ui)
  const packages = openPackages({ workspace, run: own.run.store, files, starts }, ports)

  const dispose = (): void => {
    packages.dispose()
    own.dispose()
  }
  return createLessonStores({ ...own, ports, dispose }, settings, {
    kind: 'project',
    lesson,
    workspace,
    autosave,
    ...lazyBreaks(workspace, own),
    playground: {
      card,
      shareFiles: (options?: ShareOptions) => share({ seed: own.run.store.getState().seed }, options),
      async rename(name: string) {
        await projects.rename(project.id, name)
        card.setState({ name: tidyName(name) })
      },
    },
    ...packages.stores,
    project: () =>
      ports.projectOf({ ...lesson, title: card.getState().name, checks: selectTextFiles(checks()) }, files()),
    published,
    share: async (options) =>
      share(await buildRunLink(toLinkBaseLesson(lesson), own.run.store.getState(), own.ui.getState(), ports), options),
  })
}
