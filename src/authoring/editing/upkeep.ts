import { applyEdits, getFileText, type FileEdits, type Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { checkLesson, type CheckOptions } from '../check-lesson.ts'
import type { LessonHost } from '../lesson-host.ts'
import { runnable } from '../runnable.ts'
import { followsResults } from './mutant-files.ts'
import { editsAfterReport, withoutRemovedChecks } from './sync-with-checks.ts'

/**
 * [AU24] Returns the edits with which the editor would bring a lesson's points, guards and mutants up to date, and
 * writes nothing. It checks the lesson, so `options` should remember the results of the check before it.
 */
export async function findUpkeep(
  host: LessonHost,
  files: Files,
  loaded: LoadedLesson,
  options: CheckOptions,
): Promise<FileEdits> {
  const edits = withoutRemovedChecks(files, loaded)
  if (Object.keys(edits).length > 0 || loaded.lesson.sitting) return edits
  const present = (): Files => applyEdits(files, edits)
  const unwritten: LessonHost = {
    ...host,
    pathOf: (file) => file,
    read: async (file) => getFileText(present(), file) ?? '',
    write: async (file, text) => void (edits[file] = text),
    load: async () => loaded,
  }
  const fixing = { ...options, fix: true, mayFix: (name: string) => followsResults(files, name) }
  const { variants } = await checkLesson(unwritten, runnable(loaded), fixing, () => {})
  for (const report of variants) Object.assign(edits, editsAfterReport(present(), loaded, report))
  return edits
}
