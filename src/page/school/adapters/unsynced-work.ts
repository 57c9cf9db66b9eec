import { tryWebStorage, readJson } from '../../shared/stores/storage/storage.ts'
import { readProgress } from '../../device/backup/stores/progress-file.ts'
import { typedPrefix } from '../stores/typed-marks.ts'
import type { SchoolWork } from '../../shared/stores/school/work.ts'
import { OF_LESSON_DRAFT, type DraftSync } from './sync-lesson-drafts.ts'
import type { BackupApp } from '../../device/backup/stores/reminder.ts'

/** Whether localStorage has a value under a key that begins like this. */
const hasValue = (start: string, rest = /^/): boolean =>
  (tryWebStorage(Object.keys) ?? []).some(
    (key) => key.startsWith(start) && rest.test(key.slice(start.length)) && readJson(key) !== null,
  )

const quoted = (names: readonly string[]): string => names.map((name) => `“${name}”`).join(', ')

/** [SC74] Sends what the school can keep, and then names what erasing this browser's storage would lose. */
export async function listUnsyncedWork(
  stores: BackupApp,
  work: Pick<SchoolWork, 'store' | 'sync'>,
  drafts: Pick<DraftSync, 'listUnsaved'>,
): Promise<string[]> {
  const unreadable: string[] = []
  const backup = await stores.saveProgress((problem) => unreadable.push(problem))
  await work.sync()
  const { projects, sittings, incidents, answers, puzzles, drafts: ofLessons } = readProgress(backup)
  const { isSaved, problem, refused } = work.store.getState()
  const [unsaved, ofPlayground] = [
    await drafts.listUnsaved(),
    projects.flatMap(({ name, kind }) => (kind ? [] : [name])),
  ]
  const isOutside = ofLessons.some(
    ({ lessonId, edits }) => Object.keys(edits).length > 0 && !stores.cards.some(({ id }) => id === lessonId),
  )
  // A backup leaves out defences, and the exams that the school deals, whose names end in a class.
  const hasSitting = (name: RegExp) =>
    hasValue(`faultline:sitting:school ${stores.school!.store.getState().account!.id}:`, name)
  return [
    (!isSaved || problem !== '') && `Any edits and results since the last save. ${problem}`.trim(),
    ...Object.entries(refused).flatMap(([key, text]) => (key.startsWith(OF_LESSON_DRAFT) ? [] : [text])),
    unsaved.length > 0 && `The latest edits to your lesson drafts: ${quoted(unsaved)}.`,
    ofPlayground.length > 0 && `Your playground projects: ${quoted(ofPlayground)}.`,
    sittings.length + incidents.length > 0 && 'Your drills, incidents and practice exams, unless you handed them in.',
    answers.length > 0 && 'Your answers to the questions in the lessons’ text.',
    puzzles.length > 0 && 'Your solved puzzles.',
    isOutside && 'Your files for shared lessons, or for lessons that this class does not have.',
    hasSitting(/^defence:/) && 'A practice defence that you have not finished. Backups do not include it either.',
    hasValue(typedPrefix(stores.school!.store.getState().account!.id)) &&
      'Marks and answers that you have typed, but not saved.',
    hasValue('faultline:folder:') && 'Edits that are not yet written to a folder on this computer. Reopen the folder.',
    stores.progress.getState().problem !== '' && 'Results that this browser could not store.',
    hasSitting(/@/) &&
      'If an exam is still running: edits that you have not deployed. Backups do not include them either.',
    unreadable.length > 0 && `Work that could not be read: ${unreadable[0]}`,
  ].filter((what) => what !== false)
}
