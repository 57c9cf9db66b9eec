import { toFileBytes, type Files } from '../contract/files.ts'
import type { FileViews } from '../contract/process.ts'
import { sameBytes } from '../lib/bytes.ts'
import type { EmscriptenFS, FsNode } from './image.ts'
import { listOpenFiles, buildNodePath, reopenFiles, type OpenFile } from './open-files.ts'

/**
 * The files of one process, that is, everything in its memory file system outside the shared image. Emscripten keeps
 * them in JavaScript, so a checkpoint has to include them besides the interpreter's memory (SPEC C1). It is plain data (SPEC C5).
 */
export interface FilesCheckpoint {
  entries: Map<string, FileEntry>
  cwd: string
  /** The number of the next inode. */
  nextInode: number
  open: OpenFile[]
}

/** `id` is the inode's number, and times are milliseconds since 1970. Programs can read both. */
interface FileEntry {
  kind: 'dir' | 'file' | 'link' | 'device'
  mode: number
  id: number
  times: Times
  /** A file's bytes, a link's target, a device's number, or a folder's names in the order in which it lists them. */
  data: Uint8Array | string | number | string[]
}
type Times = Pick<FsNode, 'atime' | 'mtime' | 'ctime'>

/** Folders that are the same in every process: the image, the standard library and /proc. They are read-only. */
export const SHARED_FOLDERS = ['/usr/lib', '/lib', '/proc']

/** Copies the files of a process. Those that are unchanged since `earlier` are shared with it. */
export function captureFiles(FS: EmscriptenFS, earlier?: FilesCheckpoint): FilesCheckpoint {
  const entries = new Map<string, FileEntry>()
  const contentAt = (path: string, node: FsNode): Pick<FileEntry, 'kind' | 'data'> => {
    if (FS.isDir(node.mode)) return { kind: 'dir', data: namesIn(node) }
    if (FS.isLink(node.mode)) return { kind: 'link', data: FS.readlink(path) }
    if (FS.isFile(node.mode)) return { kind: 'file', data: contentOf(node, earlier?.entries.get(path)?.data) }
    return { kind: 'device', data: node.rdev }
  }
  const add = (path: string, node: FsNode): void => {
    entries.set(path, { ...contentAt(path, node), mode: node.mode, id: node.id, times: timesOf(node) })
  }
  const root = FS.lookupPath('/').node
  add('/', root)
  walk(FS, root, add)
  return { entries, cwd: FS.cwd(), open: listOpenFiles(FS), nextInode: FS.nextInode }
}

const namesIn = (folder: FsNode): string[] => Object.keys(folder.contents!)

function contentOf({ contents, usedBytes = 0 }: FsNode, before: FileEntry['data'] | undefined): Uint8Array {
  const bytes = (contents as Uint8Array).subarray(0, usedBytes)
  return before instanceof Uint8Array && sameBytes(before, bytes) ? before : bytes.slice()
}

export function restoreFiles(FS: EmscriptenFS, saved: FilesCheckpoint): void {
  reopenFiles(FS, saved.open, () => {
    FS.chdir('/')
    for (const path of pathsAddedSince(FS, saved).reverse()) remove(FS, path)
    for (const [path, entry] of saved.entries) put(FS, path, entry)
    // These are set last, because adding a file to a folder changes the folder's times and order.
    for (const [path, { times, data }] of saved.entries) {
      const node = Object.assign(FS.lookupPath(path).node, times)
      if (Array.isArray(data)) reorder(node, data)
    }
    FS.nextInode = saved.nextInode
    FS.chdir(saved.cwd)
  })
}

/** A folder lists its files in the order in which they were added. */
function reorder(folder: FsNode, names: readonly string[]): void {
  if (namesIn(folder).every((name, i) => name === names[i])) return
  const contents = folder.contents as Record<string, FsNode>
  for (const name of names) {
    const node = contents[name]!
    delete contents[name]
    contents[name] = node
  }
}

/** Files and folders that the checkpoint does not have, or has with another inode, including everything in them. */
function pathsAddedSince(FS: EmscriptenFS, { entries }: FilesCheckpoint): string[] {
  const added = new Set<string>()
  walk(FS, FS.lookupPath('/').node, (path, node) => {
    if (entries.get(path)?.id !== node.id || added.has(path.slice(0, path.lastIndexOf('/')))) added.add(path)
  })
  return [...added]
}

/** Files by path, and folders and links (null), which a container keeps from one program to the next. */
export type PersistedFiles = readonly (readonly [path: string, data: Uint8Array | null, details?: Details])[]

/** `target`: where a link leads. */
interface Details {
  mode: number
  mtime: number
  target?: string
}

/** Programs run as root, whom no mode keeps from a file. Emscripten knows no root. */
export const usableMode = (mode: number, isFolder: boolean): number => mode | (isFolder ? 0o700 : 0o600)

/** Returns all files except those in `mounts`, which the kernel keeps, and in /dev, which a container does not keep. */
export function collectPersistedFiles(FS: EmscriptenFS, mounts: readonly string[]): PersistedFiles {
  const left: PersistedFiles[number][] = []
  const omitted = [...mounts, '/dev']
  walk(FS, FS.lookupPath('/').node, (path, node) => {
    if (omitted.some((mount) => path === mount || path.startsWith(`${mount}/`))) return
    const details = { mode: node.mode & 0o777, mtime: node.mtime }
    if (FS.isDir(node.mode)) left.push([path, null, details])
    else if (FS.isFile(node.mode)) left.push([path, contentOf(node, undefined), details])
    else if (FS.isLink(node.mode)) left.push([path, null, { ...details, target: FS.readlink(path) }])
  })
  return left
}

/** Unlike reading the files, this changes none of their times. */
export function viewFiles(FS: EmscriptenFS): FileViews {
  const files = new Map<string, Uint8Array>()
  walk(FS, FS.lookupPath('/').node, (path, { mode, contents, usedBytes = 0 }) => {
    if (FS.isFile(mode)) files.set(path, (contents as Uint8Array).subarray(0, usedBytes))
  })
  return files
}

export function writePersistedFiles(FS: EmscriptenFS, left: PersistedFiles): void {
  for (const [path, data, details] of left) {
    if (details?.target !== undefined) {
      if (!FS.analyzePath(path).exists) FS.symlink(details.target, path)
      continue
    }
    if (data === null) FS.mkdirTree(path)
    else FS.writeFile(path, data)
    if (!details) continue
    FS.chmod(path, usableMode(details.mode, data === null))
    FS.lookupPath(path).node.mtime = details.mtime
  }
}

/** Writes files. A path that ends in a slash is an empty folder. */
export function writeFiles(FS: EmscriptenFS, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    FS.mkdirTree(path.slice(0, path.lastIndexOf('/')) || '/')
    if (path.endsWith('/')) continue
    // Emscripten would convert a text to a list of numbers.
    FS.writeFile(path, toFileBytes(content), { canOwn: true })
  }
}

const timesOf = ({ atime, mtime, ctime }: FsNode): Times => ({ atime, mtime, ctime })

/** Visits everything in a folder, at any depth, with its path. */
export function walk(FS: EmscriptenFS, folder: FsNode, visit: (path: string, node: FsNode) => void): void {
  const from = buildNodePath(folder)
  for (const [name, child] of Object.entries(folder.contents as Record<string, FsNode>)) {
    const path = `${from === '/' ? '' : from}/${name}`
    if (SHARED_FOLDERS.includes(path)) continue
    visit(path, child)
    if (FS.isDir(child.mode)) walk(FS, child, visit)
  }
}

function put(FS: EmscriptenFS, path: string, entry: FileEntry): void {
  const exists = FS.analyzePath(path).exists
  if (entry.kind === 'dir') {
    if (!exists) FS.mkdirTree(path)
  } else if (entry.kind === 'link') {
    if (!exists) FS.symlink(entry.data as string, path)
  } else if (entry.kind === 'device') {
    if (!exists) FS.mknod(path, entry.mode, entry.data as number)
  } else {
    FS.writeFile(path, entry.data as Uint8Array)
  }
  // The number is set before the folder gets any files, because files are found by the number of their folder.
  FS.lookupPath(path).node.id = entry.id
  if (entry.kind !== 'link') FS.chmod(path, entry.mode & 0o7777)
}

function remove(FS: EmscriptenFS, path: string): void {
  const { node } = FS.lookupPath(path)
  if (FS.isDir(node.mode)) FS.rmdir(path)
  else FS.unlink(path)
}
