import { keepDesign } from '../../../contract/milestones.ts'
import { capturePassedWork, isCopyOfSolution, isTryingSolution } from '../../lab/stores/completed-work.ts'
import type { Lesson, LessonCard, Verdict } from '../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { openOwnRun } from '../../lab/stores/own-run.ts'
import { locateMistakes } from '../locator/stores/locate-mistakes.ts'
import { loadDraft, openWork } from '../../lab/stores/saving/autosave.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { keepReplaced } from '../../workbench/versions/stores/keep-replaced.ts'
import type { VersionsStore } from '../../workbench/versions/stores/versions.ts'
import { computeLoss, getInitialContent } from '../../lab/stores/workspace.ts'
import type { LessonPorts } from './ports.ts'
import { createLessonStores } from './create-stores.ts'
import type { MilestoneStores } from './milestones.ts'
import { listDoneSteps } from '../../course/stores/passed-steps.ts'

interface Lessons {
  cards: readonly LessonCard[]
  loadLesson(id: string): Promise<Lesson>
}

/** Lets the learner undo the replacement in the lesson, like any other loss. */
export function withReplaced(stores: MilestoneStores, replaced: Map<string, Draft>): MilestoneStores {
  const { lesson, workspace } = stores
  const former = replaced.get(lesson.id)
  replaced.delete(lesson.id)
  if (former === undefined) return stores
  const content = getInitialContent(lesson, former)
  workspace.setState({ lost: [computeLoss('replacing', content, workspace.getState().files)] })
  keepReplaced(stores, content.files)
  return stores
}

/** A milestone of a project begins with the files of an earlier one. */
async function carriedOver(lesson: Lesson, draft: Draft | null, course: Lessons, { drafts, journal }: LessonPorts) {
  if (!lesson.milestone?.earlier.length) return { opened: draft }
  const { findStartingPoints, draftToOpen } = await import('./milestones.ts')
  const loadLesson = async (id: string) => (course.cards.some((card) => card.id === id) ? course.loadLesson(id) : null)
  const beginnings = await findStartingPoints(lesson, lesson.milestone, { drafts, journal, loadLesson })
  return { beginnings, opened: draftToOpen(lesson, draft, beginnings) }
}

/** [U83] Whether a learner can begin the course here: only optional lessons come before it. */
function isFirstLesson(cards: Lessons['cards'], id: string): boolean {
  const at = cards.findIndex((card) => card.id === id)
  return at >= 0 && cards.slice(0, at).every(({ isOptional }) => isOptional)
}

export async function openLesson(
  lesson: Lesson,
  course: Lessons,
  settings: SettingsStore,
  progress: ProgressStore,
  ports: LessonPorts,
): Promise<MilestoneStores> {
  const loaded = await loadDraft(lesson.id, ports)
  const { beginnings, opened } = await carriedOver(lesson, keepDesign(lesson, loaded.draft), course, ports)
  const { workspace, autosave } = openWork(lesson, loaded, ports, opened)
  const files = () => workspace.getState().files
  const onVerdict = (verdict: Verdict, checked: ProjectFiles) => {
    if (isCopyOfSolution(lesson, checked)) void progress.getState().noteSolutionUsed(lesson.id)
    const capture = () => capturePassedWork(lesson, checked, verdict, ports)
    const isTrying = isTryingSolution(lesson, checked, progress.getState().byLesson[lesson.id])
    void progress.getState().record(lesson.id, verdict, isTrying ? undefined : capture)
    const { school } = ports
    if (school)
      import('./report-check-run.ts')
        .then(({ reportCheckRun }) => reportCheckRun(school, { lesson, verdict, files: checked }, ports))
        .catch(() => {
          /* Nothing depends on a report, and the next run replaces it. */
        })
  }
  let kept: VersionsStore | undefined
  const versions = async () => {
    const { createVersions } = await import('../../workbench/versions/stores/versions.ts')
    return (kept ??= createVersions(lesson.id, workspace, progress, ports))
  }
  const onChecked = (checked: ProjectFiles, verdict: Verdict | null) =>
    void versions().then(
      (store) => store.getState().keep(checked, verdict),
      () => {
        /* The page itself reports code that it cannot load. */
      },
    )
  const doneSteps = () => listDoneSteps(lesson, progress.getState().byLesson[lesson.id]?.steps)
  const own = openOwnRun(
    workspace,
    { lesson, files, checks: () => lesson.checks, doneSteps, onVerdict, onChecked },
    settings,
    ports,
  )
  locateMistakes(own, 'lesson')
  const run = own.run.store
  const { controls, lastLesson, setControls, setLastLesson } = settings.getState()
  if (controls === null) setControls(lastLesson === '' && isFirstLesson(course.cards, lesson.id) ? 'gradual' : 'usual')
  setLastLesson(lesson.id)

  return createLessonStores({ ...own, ports }, settings, {
    kind: 'lesson',
    lesson,
    workspace,
    autosave,
    ...(beginnings ? { beginnings } : {}),
    tryOut: own.tryOut,
    versions,
    async share(options) {
      const [state, view] = [run.getState(), own.ui.getState()]
      // The log keeps growing while the code loads.
      const recorded = { ...state, events: [...state.events] }
      return (await import('../../workbench/share/stores/share-link.ts')).buildSharePath(
        lesson,
        recorded,
        view,
        ports,
        options,
      )
    },
  })
}
