import type { StoreApi } from 'zustand/vanilla'
import type { Milestone } from '../../../contract/lesson.ts'
import { buildStarterFiles, keepDesign } from '../../../contract/milestones.ts'
import { applyEdits, computeFileEdits, gradedFiles, type Lesson } from '../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { loadDraft } from '../../lab/stores/saving/autosave.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import type { WorkspaceState } from '../../lab/stores/workspace.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'
import type { VersionedStores } from '../../workbench/versions/stores/versions.ts'

/** Files with which a learner can begin a milestone. */
export interface StartingPoint {
  files: ProjectFiles
  /** The earlier milestone that they come from, if the course has it. */
  from: Pick<Lesson, 'id' | 'title'> | null
  /** Files that the learner edited there, but of which this milestone has its own version. */
  leftOut: readonly string[]
}

export interface StartingPoints {
  /** The learner's work in the latest milestone that has any. */
  own: StartingPoint | null
  /** The model solution of the previous milestone; null in a site without solutions. */
  model: StartingPoint | null
}

interface Sources extends Pick<BasePorts, 'drafts' | 'journal'> {
  /** Resolves to null for a lesson that the course leaves out. */
  loadLesson(id: string): Promise<Lesson | null>
}

export interface MilestoneStores extends VersionedStores {
  /** Only in the learner's own work on a milestone that continues another. */
  beginnings?: StartingPoints
}

export const areFilesEqual = (some: ProjectFiles, others: ProjectFiles): boolean =>
  Object.keys(computeFileEdits(some, others)).length === 0

/** Whether a draft has files of the learner's own, and not only what the milestone offers. */
function hasWork(lesson: Lesson, draft: Draft | null): draft is Draft {
  const files = applyEdits(lesson.start, draft?.edits ?? {})
  return !areFilesEqual(files, lesson.start) && !areFilesEqual(files, buildStarterFiles(lesson))
}

/** [D17] Finds what a learner can begin this milestone with. */
export async function findStartingPoints(
  lesson: Lesson,
  { earlier, model }: Milestone,
  sources: Sources,
): Promise<StartingPoints> {
  const lessons = await Promise.all(earlier.map((id) => sources.loadLesson(id)))
  const hasModel = Object.keys(model).length > 0
  const offered = hasModel ? { files: buildStarterFiles(lesson), from: lessons[0] ?? null, leftOut: [] } : null
  for (const from of lessons.filter((one) => one !== null)) {
    const draft = keepDesign(from, (await loadDraft(from.id, sources)).draft)
    if (!hasWork(from, draft)) continue
    // Files that are given only now fill the gaps. They replace none of the learner's, and revive none that they deleted.
    const added = Object.entries(lesson.start).filter(([path]) => !Object.hasOwn(from.start, path))
    const brought = applyEdits({ ...Object.fromEntries(added), ...from.start }, draft.edits)
    const { files, putBack } = gradedFiles(lesson, brought)
    return { own: { files, from, leftOut: putBack.filter((path) => Object.hasOwn(draft.edits, path)) }, model: offered }
  }
  return { own: null, model: offered }
}

/** [D17] Returns the draft to open. Work that the learner has done in this milestone is never replaced. */
export function draftToOpen(lesson: Lesson, draft: Draft | null, { own, model }: StartingPoints): Draft | null {
  const beginning = own ?? model
  if (hasWork(lesson, draft) || beginning === null) return draft
  const edits = computeFileEdits(lesson.start, beginning.files)
  return { lessonId: lesson.id, version: 0, open: lesson.open, active: lesson.open[0] ?? '', edits }
}

/** Replaces the workspace's files, in a step that can be undone. */
export function beginWith(workspace: StoreApi<WorkspaceState>, { files }: StartingPoint): void {
  workspace.getState().applyEdits(computeFileEdits(workspace.getState().files, files))
}
