import { readdirSync, readFileSync, statSync, type Dirent, type Stats } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../../contract/decode-text.ts'

const PASSED_OVER = /^(__pycache__|node_modules|\.pytest_cache|\.git|\.DS_Store|\.venv|faultline\.lock)$|\.pyc$/

/** Whether a file or folder is one that tools leave behind. */
export const isPassedOver = (name: string): boolean => PASSED_OVER.test(name)

/** A folder's entries by name, without what tools leave behind. */
export const listFolderEntries = (folder: string): Dirent[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !isPassedOver(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))

export const listSubfolders = (folder: string): string[] =>
  listFolderEntries(folder)
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)

/** The lessons below a course's lessons/ that are not at PART/LESSON, so that the course does not have them. */
export function misplacedLessons(folder: string, depth = 0): string[] {
  if (isFile(join(folder, 'lesson.md'))) return depth === 2 ? [] : [folder]
  return listSubfolders(folder).flatMap((name) => misplacedLessons(join(folder, name), depth + 1))
}

export const isFolder = (path: string): boolean => statOf(path)?.isDirectory() ?? false
export const isFile = (path: string): boolean => statOf(path)?.isFile() ?? false

/** Returns null if there is no such file. */
export const readTextFile = (path: string): string | null => (isFile(path) ? decodeText(readFileSync(path)) : null)

function statOf(path: string): Stats | null {
  try {
    return statSync(path)
  } catch {
    return null
  }
}
