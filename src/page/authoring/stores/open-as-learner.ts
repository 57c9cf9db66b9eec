import { pickPackageLock } from '../../../authoring/editing/editor-files.ts'
import type { Files } from '../../../contract/files.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import { PACKAGE_LOCK } from '../../../contract/packages.ts'
import { formatProblem } from '../../../contract/usage-error.ts'
import type { UntrustedLesson } from '../../../course/lesson/untrusted/read-folder.ts'
import { toLinkBaseLesson } from '../../playground/folder/stores/lesson.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import { openOwnRun } from '../../lab/stores/own-run.ts'
import { locateMistakes } from '../../lesson/locator/stores/locate-mistakes.ts'
import { openPackages, type PackageStores } from '../../playground/packages/stores/packages.ts'
import { loadDraft, NO_AUTOSAVE, openWork } from '../../lab/stores/saving/autosave.ts'
import { createProgress } from '../../shared/stores/progress/progress.ts'
import { isSharedLessonId } from '../../shared/stores/reserved-lesson-ids.ts'
import { buildSharePath } from '../../workbench/share/stores/share-link.ts'
import { createWorkspace } from '../../lab/stores/workspace.ts'
import type { Authoring } from './authoring.ts'
import { carryOverDraft } from './earlier-copy.ts'
import { createLiveFigures } from './live-figures.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'

/**
 * [AU11] The page's stores as a lesson from outside the course sees them. Its results reach neither a certificate nor a
 * school or a platform. [AU22] With `isKept`, they are stored in this browser, under an id that no course has.
 */
export function createIsolatedStores({ app, ports }: Authoring, isKept: boolean): AppStores {
  const load = async () => (await ports.progress.load()).filter(({ lessonId }) => isSharedLessonId(lessonId))
  const storage = isKept ? { ...ports.progress, load } : { load: async () => [], update: async () => {} }
  const progress = createProgress(storage, ports.now, [], ports.timers)
  const { schoolWork: _schoolWork, ...rest } = app
  return { ...rest, progress, answers: isKept ? app.answers : null, school: null, platform: null }
}

interface Visit {
  app: AppStores
  /** The lesson's folder, for its packages. */
  files: Files
  /** Whether the learner's files are saved in this browser. */
  isKept: boolean
}

/** [AU22] A copy with a corrected starter begins with the work and the results of the one before it. */
async function loadWork(
  lesson: Lesson,
  progress: AppStores['progress'],
  ports: PlaygroundPorts,
): ReturnType<typeof loadDraft> {
  const own = await loadDraft(lesson.id, ports)
  const earlier = own.draft === null ? await carryOverDraft(lesson, ports) : null
  if (earlier === null) return own
  const result = progress.getState().byLesson[earlier.from]
  if (result !== undefined) await progress.getState().merge([{ ...result, lessonId: lesson.id }])
  return { ...own, draft: earlier.draft, stored: earlier.isStored ? earlier.draft : null }
}

/** Opens a lesson that the course does not have, as a learner gets it. */
export async function openAsLearner(
  loaded: UntrustedLesson,
  authoring: Authoring,
  visit: Visit,
): Promise<PackageStores> {
  if (loaded.problems.length > 0) throw new Error(loaded.problems.slice(0, 3).map(formatProblem).join('\n'))
  const { settings, progress } = visit.app
  const links = await authoring.ports.links()
  const { sitting: _sitting, runtime: _runtime, ...given } = loaded.lesson
  // No lesson of a course has this id.
  const lesson: Lesson = { ...given, id: `shared/${given.id.split('/')[1]}~${links.computeFilesDigest(given.start)}` }
  let lock = pickPackageLock(visit.files)
  const ports: PlaygroundPorts = {
    ...authoring.ports,
    readLab: (files) => authoring.ports.readLab({ ...files, ...lock }),
    loadWorld: () => authoring.ports.loadWorld(loaded.worldOf ?? ''),
  }
  await progress.getState().load()
  const { workspace, autosave } = visit.isKept
    ? openWork(lesson, await loadWork(lesson, progress, ports), ports)
    : { workspace: createWorkspace(lesson, null), autosave: NO_AUTOSAVE }
  const files = () => workspace.getState().files
  const own = openOwnRun(
    workspace,
    {
      lesson,
      files,
      checks: () => lesson.checks,
      onVerdict: (verdict) => void progress.getState().record(lesson.id, verdict),
    },
    settings,
    ports,
  )
  locateMistakes(own, 'lesson')
  const run = own.run.store
  const saveLock = (text: string): void => void (lock = { [PACKAGE_LOCK]: text })
  const packages = openPackages(
    { workspace, run, files: () => ({ ...files(), ...lock }), starts: false, saveLock },
    ports,
  )
  const dispose = (): void => {
    packages.dispose()
    own.dispose()
    ports.runtime.release?.()
  }
  return createLessonStores({ ...own, ports, dispose }, settings, {
    kind: 'lesson',
    lesson,
    workspace,
    autosave,
    tryOut: own.tryOut,
    drawFigure: createLiveFigures(() => loaded, ports),
    ...packages.stores,
    share: (options) =>
      buildSharePath(toLinkBaseLesson(lesson), run.getState(), own.ui.getState(), ports, options, lesson),
  })
}
