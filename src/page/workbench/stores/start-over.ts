import { computeFileEdits } from '../../shared/stores/files.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import { aidOfNextPass, NOTHING, type ProgressStore } from '../../shared/stores/progress/progress.ts'
import { keepReplaced } from '../versions/stores/keep-replaced.ts'
import type { VersionedStores } from '../versions/stores/versions.ts'

/** Whether only starting over lets the learner's next pass count as one without the solution. */
export const needsFreshStart = (progress: LessonProgress | undefined): boolean => aidOfNextPass(progress) !== 'none'

/**
 * [A22] Calls `replace`, which discards all of the learner's files, and forgets that they have seen the solution. That
 * lasts unless they undo it, which they can while the workspace is open.
 */
export function startOver(
  { lesson: { id: lessonId }, workspace, ui, versions }: VersionedStores,
  progress: ProgressStore,
  now: number,
  replace: () => void,
): void {
  const discarded = workspace.getState().files
  replace()
  const { files: fresh, lost: losses } = workspace.getState()
  // The version must count as one from before the fresh start, since it may contain the solution.
  if (fresh !== discarded) keepReplaced({ versions }, discarded, now - 1)
  const { byLesson, merge, noteSolutionUsed } = progress.getState()
  if (fresh === discarded || !needsFreshStart(byLesson[lessonId])) return
  ui.getState().compare(null)
  // Another device's clock may be ahead.
  const startedOver = Math.max(now, (byLesson[lessonId]!.startedOver ?? 0) + 1)
  void merge([{ ...NOTHING, lessonId, startedOver }])
  const stop = workspace.subscribe(({ files, lost }) => {
    // The editor's own undo brings the text back, but no loss.
    const isBack = Object.keys(computeFileEdits(discarded, files)).length === 0
    if (!isBack && losses.every((loss) => lost.includes(loss))) return
    stop()
    void noteSolutionUsed(lessonId)
  })
}
