import { isFolderPath, isIgnoredName, isJunkFile, type LeftOut } from '../../../../contract/folder.ts'
import { PACKAGE_LOCK } from '../../../../contract/packages.ts'
import { getParentFolder } from '../../../../lab/paths.ts'
import { getBaseName, type Entry, type Listing } from './listing.ts'

/** A virtual environment can have any name, but always has this file (PEP 405). */
export const VENV_MARK = 'pyvenv.cfg'

export interface FilteredListing {
  entries: Entry[]
  skipped: LeftOut[]
  left: LeftOut[]
  /** Paths that no project can have. They belong to no folder. */
  refused: LeftOut[]
}

const leadsOut = (path: string): boolean => /^(\/|[a-z]:\/)/i.test(path) || path.split('/').includes('..')

/** [PG10] Separates a project's files from what tools have put beside them, and from paths that are not safe. */
export function filterProjectFiles(listing: Pick<Listing, 'entries' | 'left'>): FilteredListing {
  const environments = new Set(
    listing.entries.filter(({ path }) => getBaseName(path) === VENV_MARK).map(({ path }) => getParentFolder(path)),
  )
  const skipped = new Map<string, string>()
  const refused: LeftOut[] = []
  const isWanted = ({ path }: { path: string }): boolean => {
    if (leadsOut(path)) {
      refused.push({ path, why: 'its path points outside the project' })
      return false
    }
    const parts = path.split('/')
    const at = parts.findIndex(
      (part, i) =>
        isJunkFile(part) ||
        (isIgnoredName(part) && part !== PACKAGE_LOCK) ||
        part === 'site-packages' ||
        (environments.size > 0 && environments.has(parts.slice(0, i + 1).join('/'))),
    )
    if (at < 0) return true
    skipped.set(
      parts.slice(0, at + 1).join('/') + (at < parts.length - 1 ? '/' : ''),
      isJunkFile(parts[at]!) ? 'added by the operating system' : 'created by a tool, and not needed here',
    )
    return false
  }

  const left = listing.left.filter(isWanted)
  const entries = new Map<string, Entry>()
  for (const entry of listing.entries.filter(isWanted)) {
    const { path } = entry
    if (entries.has(path)) left.push({ path, why: 'a duplicate; the last file with this name was imported' })
    if (isFolderPath(getBaseName(path) === PACKAGE_LOCK ? getParentFolder(path) || path : path))
      entries.set(path, entry)
    else left.push({ path, why: 'its name is not valid on every system' })
  }
  const folders = new Set([...entries.keys()].flatMap(foldersAbove))
  for (const path of folders) if (entries.delete(path)) left.push({ path, why: 'a folder has the same name' })
  return { entries: [...entries.values()], skipped: [...skipped].map(([path, why]) => ({ path, why })), left, refused }
}

/** The folders that contain a path, from the nearest up to ''. */
export const foldersAbove = (path: string): string[] =>
  path === '' ? [] : [getParentFolder(path), ...foldersAbove(getParentFolder(path))]
