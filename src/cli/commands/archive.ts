import path from 'node:path'
import { UsageError } from '../../contract/usage-error.ts'
import { isNumbered } from '../../course/lesson/archive/numbered-editions.ts'
import { formatUpdateCommands, formatUpdateFolder, shownPath } from '../../grading/editions/update-commands.ts'
import { applyUpdates, planUpdates, type Update } from '../../grading/editions/update.ts'
import type { Course } from '../../course/lesson/course.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { foldersToArchive } from '../input/archive-folders.ts'
import { dim, printLine } from '../output/print.ts'

export interface ArchiveCommand {
  message?: string
  check?: boolean
}

/** [D42] `faultline archive [PATH...]`: stores lessons as they are now, so that work on them survives later edits. */
export async function archiveCommand(paths: string[], options: ArchiveCommand): Promise<number> {
  const { course, folders } = foldersToArchive(paths)
  const message = options.message?.trim()
  if (message === '') throw new UsageError('--message is empty. Write a sentence that tells instructors what changed.')
  if (message !== undefined && !isNumbered(course))
    throw new UsageError('--message only applies to built-in lessons. Leave it out for lessons of your own.')
  const updates = await planUpdates(course, { folders, message })
  if (updates.length === 0) {
    printLine('Everything is already archived.')
    if (message !== undefined && folders?.length !== 1) printLine('To reword a message, pass only its folder.')
    return OK
  }
  if (options.check) {
    printLine(`Not everything is archived. Run:\n${formatUpdateCommands(course, updates)}`)
    return FAILED
  }
  if (updates.some(({ lacksNote }) => lacksNote))
    throw new UsageError(
      `nothing was archived, because a released folder needs a message. Run:\n${formatUpdateCommands(course, updates)}`,
    )
  applyUpdates(updates)
  for (const update of updates) sayUpdate(course, update)
  if (!isNumbered(course) && updates.some(({ isFirst }) => isFirst)) printLine(FIRST_TIME)
  printLine('Commit the archives with your change.')
  return OK
}

const FIRST_TIME =
  'A new archive begins with the lesson as it is now. If learners have used an earlier version that was never ' +
  'archived, check out that version and run this command on it too.'

function sayUpdate(course: Course, update: Update): void {
  printLine(`${formatUpdateFolder(course, update)}  ${dim(path.basename(update.file))}`)
  for (const file of update.moved) printLine(dim(`  Moved the archived versions to this file from ${shownPath(file)}.`))
  for (const note of update.notes) printLine(`  Instructors will read: ${note}`)
}
