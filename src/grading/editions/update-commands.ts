import path from 'node:path'
import type { Course } from '../../course/lesson/course.ts'
import type { Update } from './update.ts'

export const shownPath = (place: string): string => path.relative('.', place).replaceAll(path.sep, '/') || '.'

/** The folder of an update, as a command in the working directory names it. */
export const formatUpdateFolder = (course: Course, { folder }: Pick<Update, 'folder'>): string =>
  shownPath(
    folder.startsWith('lessons/')
      ? path.join(course.folder, folder.slice('lessons/'.length))
      : path.join(course.folder, '..', folder),
  )

/** [D42] The commands that make these updates, one on each line. */
export function formatUpdateCommands(course: Course, updates: readonly Update[]): string {
  const noteless = updates.filter(({ lacksNote }) => lacksNote)
  const commands = noteless.map((one) => `${formatUpdateFolder(course, one)} --message "What changes, for instructors"`)
  const rest = updates.filter((one) => !noteless.some(({ folder }) => [one.folder, ...one.sources].includes(folder)))
  if (rest.length > 0)
    commands.push(
      rest.length > 3 ? shownPath(course.folder) : rest.map((one) => formatUpdateFolder(course, one)).join(' '),
    )
  return commands.map((command) => `  npx faultline archive ${command}`).join('\n')
}
