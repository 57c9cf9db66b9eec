import { isIgnoredName, type LeftOut } from '../../../../contract/folder.ts'
import { formatThousands } from '../../../../contract/limits.ts'
import { Unreadable, type Entry, type Listing } from './listing.ts'
import { VENV_MARK } from './skip-files.ts'
import { LOCAL_LIMITS } from './zip.ts'

const UNREADABLE = 'the browser could not read it; check its permissions'

const entryOf = (path: string, file: File): Entry => ({
  path: path.normalize(),
  size: file.size,
  read: () =>
    file.arrayBuffer().then(
      (buffer) => new Uint8Array(buffer),
      () => Promise.reject(new Unreadable(UNREADABLE)),
    ),
})

function listingOf(entries: Entry[], left: LeftOut[]): Listing {
  const [top, ...others] = new Set([...entries, ...left].map(({ path }) => path.split('/')[0]!))
  const origin = others.length === 0 && top !== undefined ? top : 'your selection'
  return { name: 'Imported project', origin, entries, left, start: '', notes: [], limits: LOCAL_LIMITS }
}

/** [PG10] Lists the files of an `<input webkitdirectory>`. */
export const listFolder = (files: readonly File[]): Listing =>
  listingOf(
    files.map((file) => entryOf(file.webkitRelativePath || file.name, file)),
    [],
  )

export const entryToFile = (item: FileSystemEntry | File): Promise<File> =>
  item instanceof File
    ? Promise.resolve(item)
    : new Promise((resolve, reject) => (item as FileSystemFileEntry).file(resolve, reject))

export const isFolder = (item: FileSystemEntry | File): item is FileSystemDirectoryEntry =>
  'isDirectory' in item && item.isDirectory

/** [PG10] Lists dropped files and folders. It does not enter folders such as node_modules. */
export async function listDropped(items: readonly (FileSystemEntry | File)[], signal: AbortSignal): Promise<Listing> {
  const entries: Entry[] = []
  const left: LeftOut[] = []
  async function visit(item: FileSystemEntry | File, path: string): Promise<void> {
    signal.throwIfAborted()
    // Somebody who drops their home folder should not have to wait for all of it.
    if (entries.length > 2 * LOCAL_LIMITS.files)
      throw new Error(`The folder has more than ${formatThousands(LOCAL_LIMITS.files)} files. ${LOCAL_LIMITS.advice}`)
    const unreadable = (): undefined => void left.push({ path, why: UNREADABLE })
    if (!isFolder(item)) {
      const file = await entryToFile(item).catch(unreadable)
      if (file) entries.push(entryOf(path, file))
    } else if (isIgnoredName(item.name)) left.push({ path: `${path}/`, why: 'not read' })
    else {
      const children = (await childrenOf(item).catch(unreadable)) ?? []
      const mark = children.find(({ name }) => name === VENV_MARK)
      for (const child of mark ? [mark] : children) await visit(child, `${path}/${child.name}`)
    }
  }
  for (const item of items) await visit(item, item.name)
  return listingOf(entries, left)
}

/** Chromium returns at most 100 entries at a time, and then an empty batch. */
async function childrenOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const children: FileSystemEntry[] = []
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    if (batch.length === 0) return children
    children.push(...batch)
  }
}
