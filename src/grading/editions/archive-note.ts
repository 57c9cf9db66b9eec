import { Archive } from '../../course/lesson/archive/archive.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { shownPath } from './update-commands.ts'

/** [D42] Reminds the author of a lesson that has been published before to archive it as it is now. */
export function archiveNote({ folder, chosenBy, variants, isArchived }: LessonOnDisk): string {
  const isMissing = (variants ?? [{ isArchived }]).some((one) => one.isArchived === false)
  if (!isMissing || chosenBy !== undefined || !Archive.ofLesson(folder).exists) return ''
  return `This edition is not archived yet. Before you publish it, run: npx faultline archive ${shownPath(folder)}`
}
