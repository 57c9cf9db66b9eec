import { createStore } from 'zustand/vanilla'
import { PACKAGE_LOCK } from '../../../contract/packages.ts'
import { setUpForChecks, withSetUpCommands } from '../breaks/stores/set-up.ts'
import { createChecks } from '../../lab/stores/checks.ts'
import { DEFAULT_EPOCH, selectServiceFiles, getFileText } from '../../shared/stores/contract.ts'
import type { Lesson, RunLink } from '../../shared/stores/contract.ts'
import { applyEdits, computeFileEdits, type ProjectFiles } from '../../shared/stores/files.ts'
import { lessonOfLink } from '../folder/stores/lesson.ts'
import { followRuns } from '../../lab/stores/follow-runs.ts'
import { FOLDER_LINK_ID } from '../../shared/stores/reserved-lesson-ids.ts'
import type { SharedState } from '../../lab/stores/lesson-stores.ts'
import { replaceDraft } from '../../lab/stores/saving/replace-draft.ts'
import { loadDraft } from '../../lab/stores/saving/autosave.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import { openPackages, writeLock } from '../packages/stores/packages.ts'
import { filesAfter } from '../../lab/stores/run/past-run.ts'
import { loadProjectOrigin, type LoadLesson } from './origin.ts'
import { hasRun, projectLink } from './project-link.ts'
import { watchReplay } from '../../lab/stores/replay.ts'
import { createRun } from '../../lab/stores/run/index.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { buildRunLink, writeSharePath } from '../../workbench/share/stores/share-link.ts'
import { createUi } from '../../lab/stores/ui.ts'
import { createWorkspace } from '../../lab/stores/workspace.ts'
import type { PlaygroundPorts } from './ports.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'
import type { ProjectStores } from './types.ts'

interface Opening {
  /** Receives the learner's own work if they replace it with the shared files. */
  onReplaced?(own: Draft): void
  /** The lab does not start until the reader starts it. */
  waits?: boolean
  /** For somebody's project: the lesson that it was copied from, or null. */
  published?: Lesson | null
}

/** Opens a lesson from a link: shows its files and replays its run up to the shared moment. */
export async function openShared(
  lesson: Lesson,
  link: RunLink,
  settings: SettingsStore,
  ports: PlaygroundPorts,
  { onReplaced, waits = false, published = lesson }: Opening = {},
): Promise<ProjectStores> {
  const links = await ports.links()
  const began = applyEdits(lesson.start, link.edits)
  const shown = filesShown(began, link)
  // A folder's or a project's files are no edits of anything, so none is marked as changed.
  const base = lesson.id === FOLDER_LINK_ID ? { ...lesson, start: { ...shown } } : lesson
  const workspace = createWorkspace(base, draftOf(base, shown))
  workspace.setState({ hold: 'viewing' })
  const all = () => workspace.getState().files
  // A project's checks are among its files, but its services do not get them.
  const files = link.project === undefined ? all : () => selectServiceFiles(all())
  const replay = {
    files: began,
    epoch: link.epoch ?? DEFAULT_EPOCH,
    machinesDiffer: link.machinesDiffer,
    commands: link.commands,
    until: link.until,
  }
  // If the link does not pin its packages, the receiver's choice of versions applies to the replay.
  let lock: ProjectFiles = {}
  const readLab = (read: ProjectFiles) => {
    const plain = ports.readLab({ ...read, ...lock })
    const { before } = link
    return before ? Promise.resolve(plain).then((one) => withSetUpCommands(one, before, read, ports)) : plain
  }
  const run = createRun(
    { lessonId: lesson.id, seed: link.seed, files, ...(hasRun(link) ? { replay } : {}) },
    { ...ports, readLab },
  )
  // Somebody else's code passes these checks, so they do not count as the learner's progress.
  const checks = createChecks(
    {
      lesson,
      files,
      checks: () => lesson.checks,
      ...(link.project && { setUp: setUpForChecks(ports) }),
      onVerdict: () => {},
    },
    ports,
  )
  const ui = createUi()
  const store = createStore<SharedState>()(() => ({
    link,
    otherLesson: links.computeFilesDigest(lesson.start) !== link.start,
    otherLibraries: links.sandbox !== link.sandbox,
    arrival: { kind: hasRun(link) ? 'playing' : 'no-run' },
  }))
  const unsubscribe = [
    ...followRuns(run.store, checks.store, ui),
    ...(hasRun(link) ? [watchReplay(link, run.store, ui, links, (arrival) => store.setState({ arrival }))] : []),
  ]
  // This only reads the Compose file, for the map.
  if (waits) run.filesChanged()
  const packages = openPackages(
    {
      workspace,
      run: run.store,
      files: () => (hasRun(link) ? { ...began, ...lock } : files()),
      starts: !waits,
      saveLock(text) {
        lock = { [PACKAGE_LOCK]: text }
        if (all()[PACKAGE_LOCK] === began[PACKAGE_LOCK] || !hasRun(link)) writeLock(workspace, text)
      },
    },
    ports,
  )
  const dispose = (): void => {
    for (const stop of unsubscribe) stop()
    packages.dispose()
    run.dispose()
    checks.dispose()
  }
  return createLessonStores({ run, checks, ui, ports, dispose }, settings, {
    kind: 'link',
    lesson,
    workspace,
    ...packages.stores,
    shared: {
      store,
      ownEdits: async () => Object.keys((await loadDraft(lesson.id, ports)).draft?.edits ?? {}).length,
      async takeOver() {
        const { draft: own } = await loadDraft(lesson.id, ports)
        const problem = await replaceDraft(draftOf(lesson, files()), ports)
        if (problem === '' && own !== null) onReplaced?.(own)
        return problem
      },
    },
    project: () => ports.projectOf(lesson, { ...files() }),
    published,
    async share(options) {
      const shared = await buildRunLink(lesson, run.store.getState(), ui.getState(), ports)
      const { failure, moment } = link
      const isThere = link.hasStandIns ? shared.moment?.seq === moment?.seq : shared.moment?.hash === moment?.hash
      const again = { ...shared, ...(failure && isThere && { failure }) }
      return writeSharePath(
        link.project ? projectLink({ ...link.project, files: all() }, again, ui.getState(), links) : again,
        { published, events: run.store.getState().events },
        ports,
        options,
      )
    },
  })
}

/** Does the same for somebody's folder or project, which needs no lesson. */
export async function openSharedFolder(
  link: RunLink,
  settings: SettingsStore,
  ports: PlaygroundPorts,
  loadLesson: LoadLesson,
  how: Opening = {},
): Promise<ProjectStores> {
  const files = filesShown(applyEdits({}, link.edits), link)
  const readme = getFileText(files, 'README.md') ?? ''
  const [prose, origin] = await Promise.all([
    readme === '' ? [] : ports.renderReadme(readme),
    loadProjectOrigin({ lesson: link.project?.lesson, files }, loadLesson, ports),
  ])
  return openShared({ ...lessonOfLink(link, files, prose), ...origin.kept }, link, settings, origin.ports, {
    ...how,
    published: origin.published,
  })
}

const filesShown = (began: ProjectFiles, link: RunLink): ProjectFiles =>
  applyEdits(filesAtMoment(began, link), link.project?.edits ?? {})

/** Returns the files as the services knew them at the shared moment. Edits during the run are among its commands. */
export function filesAtMoment(began: ProjectFiles, { commands, moment, until }: RunLink): ProjectFiles {
  const at = moment?.t ?? until
  return filesAfter(
    began,
    commands.filter(({ t }) => t <= at),
  )
}

/** Makes a draft that opens the lesson's first file in front, and the changed files beside it. */
function draftOf(lesson: Lesson, files: ProjectFiles): Draft {
  const edits = computeFileEdits(lesson.start, files)
  const changed = Object.keys(edits).filter((path) => files[path] !== undefined && !lesson.open.includes(path))
  const open = [...lesson.open.filter((path) => files[path] !== undefined), ...changed]
  return { lessonId: lesson.id, version: 0, edits, open, active: open[0] ?? '', start: { ...lesson.start } }
}
