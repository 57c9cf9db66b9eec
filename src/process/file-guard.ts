import { SHARED_FOLDERS, walk } from './filesystem.ts'
import type { EmscriptenModule, FsNode, FsStream } from './image.ts'
import { buildNodePath } from './open-files.ts'

/** Error numbers of WebAssembly's C library for a read-only and for a full disk. */
const EROFS = 69
const ENOSPC = 51
/** O_WRONLY, O_RDWR, O_TRUNC */
const WRITES = 0o1 | 0o2 | 0o1000

/** The program that uses the files. */
interface Program {
  /** Folders to which it cannot write. */
  readOnly: ReadonlySet<FsNode>
  /** Called when it syncs (fsync), moves or removes a file, because the order relative to its next outputs matters. */
  onSync: () => void
}

/**
 * Checks a program's access to its files. It wraps the operations that all nodes of the memory file system share, so it
 * sees every access, also through symbolic links, open descriptors and mapped pages. It refuses writes to read-only
 * files, and records which files have changed, and which Python files have been read.
 */
export class FileGuard {
  /** How many more bytes may be written. Beyond that, a write fails as on a full disk. */
  free = Infinity
  /** Permissions that new files do not get. Emscripten itself would use the host's umask. */
  umask = 0o022
  /** null while the sandbox itself writes. Then nothing is refused or recorded. */
  #program: Program | null = null
  readonly #written = new Set<FsNode>()
  readonly #gone = new Set<string>()
  readonly #read = new Set<string>()
  readonly #FS: EmscriptenModule['FS']

  constructor({ FS }: EmscriptenModule, anyFile: string) {
    this.#FS = FS
    const folder = FS.lookupPath('/').node.node_ops
    const file = FS.lookupPath(anyFile).node
    this.#guardFolders(folder)
    for (const operations of [folder, file.node_ops]) this.#guardAttributes(operations)
    this.#guardContents(file.stream_ops)
    this.#guardCalls()
    this.#watchReading(file)
    walk(FS, FS.lookupPath('/').node, (_path, { mode, contents }) => {
      if (FS.isDir(mode)) Object.setPrototypeOf(contents, null)
    })
  }

  /** Starts to guard the files, because from now on a program writes them. */
  watch(readOnly: readonly string[], onSync: () => void): void {
    this.#written.clear()
    this.#gone.clear()
    this.#read.clear()
    this.#program = {
      readOnly: new Set([...SHARED_FOLDERS, ...readOnly].map((path) => this.#FS.lookupPath(path).node)),
      onSync,
    }
  }

  rest(): void {
    this.#program = null
  }

  /** Lets the sandbox write while a program runs, without checks. */
  aside(write: () => void): void {
    const program = this.#program
    this.#program = null
    try {
      write()
    } finally {
      this.#program = program
    }
  }

  /** Returns the paths of the files that may have changed since the last call. */
  changed(): string[] {
    const paths = new Set(this.#gone)
    for (const node of this.#written) paths.add(buildNodePath(node))
    this.#written.clear()
    this.#gone.clear()
    return [...paths]
  }

  /** [G150] Returns the paths of the Python files whose content or size may have mattered since the last call. */
  takeRead(): string[] {
    const paths = [...this.#read]
    this.#read.clear()
    return paths
  }

  #refuseReadOnly(node: FsNode): void {
    const readOnly = this.#program?.readOnly
    if (readOnly === undefined) return
    for (let at = node; ; at = at.parent) {
      if (readOnly.has(at)) throw new this.#FS.ErrnoError(EROFS)
      if (at.parent === at) return
    }
  }

  /** Refuses to move a folder that contains a read-only one. */
  #refuseMoving(node: FsNode): void {
    this.#refuseReadOnly(node)
    for (const folder of this.#program?.readOnly ?? []) {
      for (let at = folder; at.parent !== at; at = at.parent) if (at === node) throw new this.#FS.ErrnoError(EROFS)
    }
  }

  #charge(growth: number): void {
    if (growth <= 0) return
    if (growth > this.free) throw new this.#FS.ErrnoError(ENOSPC)
    this.free -= growth
  }

  #note(node: FsNode): void {
    if (this.#program) this.#written.add(node)
  }
  #noteGone(path: string): void {
    if (!this.#program) return
    this.#gone.add(path)
    if (path.endsWith('.py')) this.#read.add(path)
  }
  #noteRead(node: FsNode): void {
    if (this.#program && node.name.endsWith('.py')) this.#read.add(buildNodePath(node))
  }

  #watchReading({ node_ops: operations, stream_ops: streams }: FsNode): void {
    const { getattr } = operations
    operations.getattr = (node) => {
      this.#noteRead(node)
      return getattr(node)
    }
    streams.open = ({ node }) => this.#noteRead(node)
  }

  #guardFolders(operations: FsNode['node_ops']): void {
    const { mknod, symlink, rename, unlink, rmdir } = operations
    operations.mknod = (parent, name, ...rest) => {
      this.#refuseReadOnly(parent)
      const node = mknod(parent, name, ...rest)
      // Without a prototype, a file can have a name such as __proto__.
      if (this.#FS.isDir(node.mode)) Object.setPrototypeOf(node.contents, null)
      else this.#note(node)
      return node
    }
    operations.symlink = (parent, ...rest) => {
      this.#refuseReadOnly(parent)
      return symlink(parent, ...rest)
    }
    operations.unlink = (parent, name) => {
      this.#refuseReadOnly(parent)
      this.#noteGone(`${buildNodePath(parent)}/${name}`)
      unlink(parent, name)
    }
    operations.rmdir = (parent, name) => {
      this.#refuseReadOnly(parent)
      rmdir(parent, name)
    }
    operations.rename = (node, folder, name) => {
      this.#refuseMoving(node)
      this.#refuseReadOnly(folder)
      const [from, to] = [buildNodePath(node), `${buildNodePath(folder)}/${name}`]
      const moved = [from]
      if (this.#FS.isDir(node.mode)) walk(this.#FS, node, (path) => moved.push(path))
      rename(node, folder, name)
      for (const path of moved) for (const place of [path, `${to}${path.slice(from.length)}`]) this.#noteGone(place)
    }
  }

  #guardAttributes(operations: FsNode['node_ops']): void {
    const { setattr } = operations
    operations.setattr = (node, attributes) => {
      this.#refuseReadOnly(node)
      this.#noteRead(node)
      setattr(node, attributes)
      if (attributes.size !== undefined) this.#note(node)
    }
  }

  #guardContents(operations: FsNode['stream_ops']): void {
    const { write, msync } = operations
    operations.write = (stream, buffer, offset, length, position, canOwn) => {
      this.#refuseReadOnly(stream.node)
      if (this.#program) this.#charge(position + length - (stream.node.usedBytes ?? 0))
      this.#note(stream.node)
      return write(stream, buffer, offset, length, position, canOwn)
    }
    operations.msync = (stream: FsStream, ...rest) => {
      this.#refuseReadOnly(stream.node)
      this.#note(stream.node)
      return msync(stream, ...rest)
    }
    operations.fsync = () => {
      this.#program?.onSync()
      return 0
    }
  }

  /**
   * Wraps the system calls for what the nodes do not see: how a file is opened, the umask, and when a file has been
   * removed or moved.
   */
  #guardCalls(): void {
    const FS = this.#FS
    const { open, mkdir, unlink, rename } = FS
    FS.open = (path, flags, mode = 0o666) => {
      if (this.#program && typeof flags === 'number' && flags & WRITES) this.#refuseOpening(path)
      return open(path, flags, mode & ~this.umask)
    }
    FS.mkdir = (path, mode = 0o777) => mkdir(path, mode & ~this.umask)
    FS.unlink = (path) => {
      unlink(path)
      this.#program?.onSync()
    }
    FS.rename = (from, to) => {
      rename(from, to)
      this.#program?.onSync()
    }
  }

  #refuseOpening(path: string): void {
    let node: FsNode
    try {
      node = this.#FS.lookupPath(path, { follow: true }).node
    } catch {
      return
    }
    if (this.#FS.isFile(node.mode)) this.#refuseReadOnly(node)
  }
}
