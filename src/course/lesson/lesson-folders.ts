import { readdirSync, statSync, type Dirent, type Stats } from 'node:fs'

const PASSED_OVER = /^(__pycache__|node_modules|\.pytest_cache|\.git|\.DS_Store|\.venv|faultline\.lock)$|\.pyc$/

/** A folder's entries by name, without what tools leave behind. */
export const entriesIn = (folder: string): Dirent[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !PASSED_OVER.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))

export const foldersIn = (folder: string): string[] =>
  entriesIn(folder)
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)

export const isFolder = (path: string): boolean => statOf(path)?.isDirectory() ?? false
export const isFile = (path: string): boolean => statOf(path)?.isFile() ?? false

function statOf(path: string): Stats | null {
  try {
    return statSync(path)
  } catch {
    return null
  }
}
