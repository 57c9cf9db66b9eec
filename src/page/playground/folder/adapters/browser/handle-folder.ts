import { toFileBytes, toFileContent, isSameContent, type FileContent } from '../../../../../contract/files.ts'
import { isFolderPath, isIgnoredName, type Folder, type FolderReading } from '../../../../../contract/folder.ts'
import { PACKAGE_LOCK } from '../../../../../contract/packages.ts'
import { FolderIntake } from '../../../../../contract/folder-intake.ts'

/** A folder that the browser may edit (File System Access). */

/**
 * How often (ms) the page looks for changes by other programs while it is visible: the browser does not report them.
 */
const LOOK_EVERY_MS = 2000

/** `content` is null if the file is too large. */
interface Seen {
  lastModified: number
  size: number
  content: FileContent | null
}

export function createHandleFolder(
  root: FileSystemDirectoryHandle,
  id: string,
  page: Window & typeof globalThis = window,
): Folder {
  /** Files as last read. A file is read again only if it has changed since. */
  let seen = new Map<string, Seen>()

  async function read(): Promise<FolderReading> {
    const next = new Map<string, Seen>()
    const intake = new FolderIntake()
    for await (const [path, handle] of walk(root, '')) {
      const file = await handle.getFile()
      const { lastModified, size } = file
      const before = seen.get(path)
      const isSeen = before !== undefined && before.lastModified === lastModified && before.size === size
      next.set(path, { lastModified, size, content: null })
      if (isSeen && before.content === null) intake.leaveLarge(path, size)
      else if (intake.takes(path, size)) {
        const content = isSeen ? before.content! : toFileContent(new Uint8Array(await file.arrayBuffer()))
        intake.add(
          path,
          content,
          size,
          (words) => new Error(`${root.name} ${words}. Open a smaller folder, such as the one with the services.`),
        )
      }
    }
    const reading = intake.reading()
    for (const [path, content] of Object.entries(reading.files)) next.get(path)!.content = content
    seen = next
    return reading
  }

  async function write(path: string, content: FileContent | null, before: FileContent | null): Promise<boolean> {
    if (!isFolderPath(path)) throw new Error(`${path} is not an allowed file name in this folder.`)
    const found = await folderOf(root, path, content !== null)
    if (found === null) return before === null
    const { folder, name } = found
    const now = await contentThere(folder, name)
    if (before === null && typeof now === 'object' && now !== null)
      throw new Error(`${path} already exists and is not a text file, so it was not overwritten. Choose another name.`)
    if (!isSameContent(now, before)) return false
    if (content === null) {
      if (before !== null) await folder.removeEntry(name)
      return true
    }
    // The browser replaces the old file only once the new one is complete.
    const out = await (await folder.getFileHandle(name, { create: true })).createWritable()
    await out.write(toFileBytes(content))
    await out.close()
    return true
  }

  return {
    name: root.name,
    id,
    read: () => told(read),
    write: (path, file, before) => told(() => write(path, file, before)),
    watch(changed) {
      const timer = page.setInterval(() => {
        if (page.document.visibilityState === 'visible') changed()
      }, LOOK_EVERY_MS)
      page.addEventListener('focus', changed)
      return () => {
        page.clearInterval(timer)
        page.removeEventListener('focus', changed)
      }
    },
  }
}

async function* walk(folder: FileSystemDirectoryHandle, below: string): AsyncGenerator<[string, FileSystemFileHandle]> {
  for await (const [name, handle] of folder.entries()) {
    if (isIgnoredName(name) && `${below}${name}` !== PACKAGE_LOCK) continue
    if (handle.kind === 'directory') yield* walk(handle as FileSystemDirectoryHandle, `${below}${name}/`)
    else yield [`${below}${name}`, handle as FileSystemFileHandle]
  }
}

/** Returns null if there is no such file. */
async function contentThere(folder: FileSystemDirectoryHandle, name: string): Promise<FileContent | null> {
  const handle = await folder.getFileHandle(name).catch(orNull)
  return handle === null ? null : toFileContent(new Uint8Array(await (await handle.getFile()).arrayBuffer()))
}

/** Returns the folder that contains a path's file; null if it does not exist and must not be created. */
async function folderOf(
  root: FileSystemDirectoryHandle,
  path: string,
  create: boolean,
): Promise<{ folder: FileSystemDirectoryHandle; name: string } | null> {
  const parts = path.split('/')
  const name = parts.pop()!
  let folder: FileSystemDirectoryHandle | null = root
  for (const part of parts) {
    folder = await folder.getDirectoryHandle(part, { create }).catch(orNull)
    if (folder === null) return null
  }
  return { folder, name }
}

const nameOf = (error: unknown): string => (error instanceof Error ? error.name : '')

function orNull(error: unknown): null {
  if (nameOf(error) === 'NotFoundError') return null
  throw error
}

/** Translates the browser's errors into words for the learner. */
const REFUSALS: Record<string, string> = {
  NotAllowedError: 'This page no longer has access to the folder. Open it again to grant access.',
  NotFoundError: 'The folder, or a file in it, cannot be found. If it was moved or renamed, open it again.',
  NoModificationAllowedError: 'The folder is not writable: it is read-only, or another program has locked the file.',
  QuotaExceededError: 'The disk is full.',
  TypeMismatchError: 'A file and a folder would have the same name.',
}

async function told<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action()
  } catch (error) {
    const words = REFUSALS[nameOf(error)]
    throw words === undefined ? error : new Error(words, { cause: error })
  }
}
