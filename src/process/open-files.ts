import type { EmscriptenFS, FsNode, FsStream } from './image.ts'

/**
 * A file descriptor as plain data. It refers to nothing in the interpreter, because several interpreters may continue
 * from one checkpoint at the same time (SPEC C2).
 */
export interface OpenFile {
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

const streamsOf = (FS: EmscriptenFS): FsStream[] => FS.streams.filter((stream): stream is FsStream => !!stream)

const isLinked = (node: FsNode): boolean =>
  node.parent === node ||
  ((node.parent.contents as Record<string, FsNode> | undefined)?.[node.name] === node && isLinked(node.parent))

/** False while a pipe or a deleted folder is open. */
export const canReopenFiles = (FS: EmscriptenFS): boolean =>
  streamsOf(FS).every(({ node }) => FS.isFile(node.mode) || isLinked(node))

export function listOpenFiles(FS: EmscriptenFS): OpenFile[] {
  const streams = streamsOf(FS)
  const nodes = new Map(streams.map(({ node }) => [node, openNode(node)]))
  const copies = copiesOfShared(streams)
  return streams.map(({ fd, path = '', node, shared, getdents }) => ({
    fd,
    path,
    file: nodes.get(node)!,
    shared: copies.get(shared)!,
    getdents,
  }))
}

/** Closes all descriptors, lets `restoreTree` put the files back, and opens those of `open`. */
export function reopenFiles(FS: EmscriptenFS, open: readonly OpenFile[], restoreTree: () => void): void {
  for (const { fd } of streamsOf(FS)) FS.streams[fd] = null
  // These come first, because making them uses up inode numbers.
  const deleted = new Map(open.flatMap(({ file }) => (file.deleted ? [[file, deletedNode(FS, file.deleted)]] : [])))
  restoreTree()
  const copies = copiesOfShared(open)
  for (const { fd, path, file, shared, getdents } of open) {
    const node = deleted.get(file) ?? FS.lookupPath(file.path).node
    const fields = { node, path, getdents, seekable: true, stream_ops: node.stream_ops, ungotten: [] }
    const stream = (FS as unknown as Streams).createStream({ ...fields, shared: copies.get(shared) }, fd)
    // A device replaces the operations with its own.
    stream.stream_ops.open?.(stream)
  }
}

const copiesOfShared = (all: readonly Pick<OpenFile, 'shared'>[]): Map<OpenFile['shared'], OpenFile['shared']> =>
  new Map(all.map(({ shared }) => [shared, { ...shared }]))

function openNode(node: FsNode): OpenNode {
  const path = buildNodePath(node)
  if (isLinked(node)) return { path, deleted: null }
  const { id, mode, atime, mtime, ctime, contents, usedBytes } = node
  const bytes = (contents as Uint8Array).slice(0, usedBytes)
  return { path, deleted: { bytes, attributes: { id, mode, atime, mtime, ctime } } }
}

function deletedNode(FS: EmscriptenFS, { bytes, attributes }: NonNullable<OpenNode['deleted']>): FsNode {
  const path = '/.deleted'
  FS.writeFile(path, bytes)
  const { node } = FS.lookupPath(path)
  FS.unlink(path)
  return Object.assign(node, attributes)
}

export function buildNodePath(node: FsNode): string {
  let path = ''
  for (let at = node; at.parent !== at; at = at.parent) path = `/${at.name}${path}`
  return path || '/'
}
