import { applyEdits, computeFileEdits } from '../../shared/stores/files.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import type { WorkspaceState } from './workspace.ts'

/** Whether these are the very files with which the learner passed the lesson, on this visit or an earlier one. */
export function passedEarlier(
  progress: LessonProgress | undefined,
  { start, files }: Pick<WorkspaceState, 'start' | 'files'>,
): boolean {
  const work = progress?.work
  return work !== undefined && Object.keys(computeFileEdits(applyEdits(start, work.edits), files)).length === 0
}
