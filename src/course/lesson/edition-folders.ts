import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { NumberedEditions } from './archive/numbered-editions.ts'
import { LAST_EDITION_OF_1_1 } from './archive/restore.ts'
import { digestOfFiles } from './archive/source-folders.ts'
import { BUILT_IN } from './built-in.ts'
import { inheritLocks } from './inherit-locks.ts'
import { isFile, isFolder } from './lesson-folders.ts'
import { renameWithRetry } from './rename-with-retry.ts'
import { userCache } from './user-cache.ts'

let builtIn: NumberedEditions | undefined
export const builtInEditions = (): NumberedEditions => (builtIn ??= new NumberedEditions(BUILT_IN))

const folders = new Map<string, string>()

/**
 * [D20] The folder of a built-in lesson in an edition. One that has changed since is written into the cache, with the
 * milestones and the template that it needs, so that it can be read like any other.
 */
export function folderInEdition(edition: number, id: string): string {
  const key = `${edition} ${id}`
  if (!folders.has(key)) {
    const editions = builtInEditions()
    const root = editions.hasChanged(edition, id) ? unpacked(readEdition(edition, id)) : BUILT_IN
    folders.set(key, path.join(root, 'lessons', id))
  }
  return folders.get(key)!
}

function readEdition(edition: number, id: string): Files {
  const editions = builtInEditions()
  const files = editions.filesIn(edition, editions.foldersOf(edition, id))
  if (edition > LAST_EDITION_OF_1_1) return files
  return inheritLocks(files, id, fs.readFileSync(path.join(BUILT_IN, 'lessons', id, 'lesson.md'), 'utf8'))
}

/** Whether a path lies in one of the folders that `folderInEdition` makes. */
export const isUnpackedEdition = (place: string): boolean =>
  [cacheOfEditions(), ...(temporary ? [temporary] : [])].some((root) => path.resolve(place).startsWith(root + path.sep))

const cacheOfEditions = (): string => path.join(userCache(), 'editions')

/** Returns a folder with these files. If the cache cannot be written, that is one which lasts as long as this process. */
function unpacked(files: Files): string {
  const target = path.join(cacheOfEditions(), digestOfFiles(files).slice(0, 16))
  const exists = isFolder(target)
  if (exists && isIntact(target, files)) return target
  try {
    if (exists) fs.rmSync(target, { recursive: true })
    fs.mkdirSync(path.dirname(target), { recursive: true })
    moveIntoPlace(written(fs.mkdtempSync(`${target}.`), files), target)
    return target
  } catch {
    return written(fs.mkdtempSync(path.join(temporaryFolder(), 'edition-')), files)
  }
}

/** A file that has been deleted or edited in the cache would change grades without a word. */
const isIntact = (folder: string, files: Files): boolean =>
  Object.entries(files).every(([name, content]) => {
    const file = path.join(folder, name)
    return isFile(file) && fs.readFileSync(file).equals(toFileBytes(content))
  })

/** Another process may have been faster. */
function moveIntoPlace(folder: string, target: string): void {
  try {
    renameWithRetry(folder, target)
  } catch (error) {
    fs.rmSync(folder, { recursive: true, force: true })
    if (!isFolder(target)) throw error
  }
}

function written(folder: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.writeFileSync(path.join(folder, name), toFileBytes(content))
  }
  return folder
}

let temporary: string | undefined
function temporaryFolder(): string {
  if (temporary === undefined) {
    const folder = (temporary = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-')))
    process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  }
  return temporary
}
