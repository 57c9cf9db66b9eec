import { captureFiles, pathOf, restoreFiles, type FilesCheckpoint } from './filesystem.ts'
import type { EmscriptenFS, FsNode, FsStream } from './image.ts'

/** The files of a process as plain data, including its open ones (SPEC C5). */
export interface SavedFiles extends Omit<FilesCheckpoint, 'streams'> {
  open: OpenFile[]
}

interface OpenFile {
  fd: number
  /** The path by which it was opened. */
  path: string
  /** Descriptors of one file have the same object here. */
  file: OpenNode
  /** The position and the flags. Duplicates of a descriptor have the same object here. */
  shared: FsStream['shared']
  /** For a folder that is being listed: its names. */
  getdents: unknown
}

interface OpenNode {
  path: string
  /** Set if the file has been deleted, as a temporary file is at once. Only its descriptors still lead to it. */
  deleted: { bytes: Uint8Array; attributes: Pick<FsNode, 'id' | 'mode' | 'atime' | 'mtime' | 'ctime'> } | null
}

/** The parts of Emscripten's file system that only this file uses. */
interface Streams {
  createStream(fields: object, fd: number): FsStream & { stream_ops: { open?(stream: FsStream): void } }
}

const STANDARD_STREAMS = ['/dev/stdin', '/dev/stdout', '/dev/stderr']

const isLinked = (node: FsNode): boolean =>
  node.parent === node ||
  ((node.parent.contents as Record<string, FsNode> | undefined)?.[node.name] === node && isLinked(node.parent))

/**
 * False while a pipe or a deleted folder is open, a standard stream is closed or redirected, or there are files in
 * /dev/shm.
 */
export function canSaveFiles(FS: EmscriptenFS): boolean {
  const nodeAt = (path: string): FsNode | null =>
    FS.analyzePath(path).exists ? FS.lookupPath(path, { follow: true }).node : null
  return (
    STANDARD_STREAMS.every((path, fd) => FS.streams[fd]?.node === nodeAt(path)) &&
    // Emscripten itself creates the folder tmp there.
    Object.keys(nodeAt('/dev/shm')?.contents ?? {}).every((name) => name === 'tmp') &&
    FS.streams.every((stream) => !stream || FS.isFile(stream.node.mode) || isLinked(stream.node))
  )
}

export function saveFiles(FS: EmscriptenFS): SavedFiles {
  const { streams, ...files } = captureFiles(FS)
  const nodes = new Map(streams.map(({ stream: { node } }) => [node, openNode(node)]))
  const open = streams.map(({ fd, stream }): OpenFile => {
    const { path = '', node, shared, getdents } = stream
    return { fd, path, file: nodes.get(node)!, shared, getdents }
  })
  return { ...files, open }
}

function openNode(node: FsNode): OpenNode {
  const path = pathOf(node)
  if (isLinked(node)) return { path, deleted: null }
  const { id, mode, atime, mtime, ctime, contents, usedBytes } = node
  const bytes = (contents as Uint8Array).subarray(0, usedBytes)
  return { path, deleted: { bytes, attributes: { id, mode, atime, mtime, ctime } } }
}

export function loadFiles(FS: EmscriptenFS, { open, ...files }: SavedFiles): void {
  // These come first, because making them changes the times of the root and the next inode.
  const deleted = new Map(open.flatMap(({ file }) => (file.deleted ? [[file, deletedNode(FS, file.deleted)]] : [])))
  restoreFiles(FS, { ...files, streams: [] })
  // A folder lists its files in the order in which they were added.
  for (const path of files.entries.keys()) {
    const { node } = FS.lookupPath(path)
    const siblings = node.parent.contents as Record<string, FsNode>
    delete siblings[node.name]
    siblings[node.name] = node
  }
  for (const { fd, path, file, shared, getdents } of open) {
    const node = deleted.get(file) ?? FS.lookupPath(file.path).node
    const fields = { node, path, shared, getdents, seekable: true, stream_ops: node.stream_ops, ungotten: [] }
    const stream = (FS as unknown as Streams).createStream(fields, fd)
    // A device replaces the operations with its own.
    stream.stream_ops.open?.(stream)
  }
}

function deletedNode(FS: EmscriptenFS, { bytes, attributes }: NonNullable<OpenNode['deleted']>): FsNode {
  const path = '/.deleted'
  FS.writeFile(path, bytes)
  const { node } = FS.lookupPath(path)
  FS.unlink(path)
  return Object.assign(node, attributes)
}
