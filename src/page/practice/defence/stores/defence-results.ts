import type { DefenceResult } from '../../../shared/stores/ports.ts'
import { NOTHING, type ProgressStore } from '../../../shared/stores/progress/progress.ts'

/** [A20] Adds a finished defence to the lesson's progress, which backups and schools hold. */
export const noteDefence = (progress: ProgressStore, lessonId: string, result: DefenceResult): Promise<void> =>
  progress.getState().merge([{ ...NOTHING, lessonId, defences: [result] }])

/** [A20] Adds challenges, by their ids, to those that later defences avoid. */
export const notePractised = (progress: ProgressStore, lessonId: string, ids: readonly string[]): Promise<void> =>
  progress.getState().merge([{ ...NOTHING, lessonId, practised: ids.toSorted() }])
