/**
 * The files of a PostgreSQL server. All of its processes use the same ones. The bytes of a file may also belong to
 * another disk (the image's files, a saved state); they are copied before the first change.
 */
export interface File {
  id: number
  bytes: Uint8Array
  size: number
  shared: boolean
  changed: number
}
export interface Folder {
  id: number
  children: Map<string, Node>
  changed: number
}
export type Node = File | Folder

export const isFolder = (node: Node | undefined): node is Folder => node !== undefined && 'children' in node

/** An error that a system call returns, by its number in WASI. */
export class DiskError extends Error {
  readonly errno: number
  constructor(errno: number) {
    super(`errno ${errno}`)
    this.errno = errno
  }
}
export const ERRNO = {
  EBADF: 8,
  EEXIST: 20,
  EINVAL: 28,
  EISDIR: 31,
  ENOENT: 44,
  ENOSPC: 51,
  ENOSYS: 52,
  ENOTDIR: 54,
  ENOTEMPTY: 55,
  EPERM: 63,
  ESPIPE: 70,
} as const
const fail = (name: keyof typeof ERRNO): never => {
  throw new DiskError(ERRNO[name])
}

const MB = 1024 * 1024

/** A disk at one moment. */
export interface DiskImage {
  root: Folder
  nextId: number
  used: number
  limit: number
  logged: number
}

export class Disk {
  root: Folder = { id: 1, children: new Map(), changed: 0 }
  #nextId = 2
  /** Bytes in all files. */
  used = 0
  /** How many bytes the files may have together. */
  limit = Infinity
  /** Bytes that were written to the write-ahead log since the last checkpoint. */
  logged = 0
  /** Called before a folder or file changes. */
  now: () => number = () => 0

  find(path: string): Node | undefined {
    let node: Node | undefined = this.root
    for (const name of path.split('/')) {
      if (name === '' || name === '.') continue
      if (!isFolder(node)) return undefined
      node = node.children.get(name)
    }
    return node
  }

  get(path: string): Node {
    return this.find(path) ?? fail('ENOENT')
  }

  /** The folder that contains a path, and the path's last name. */
  #above(path: string): [Folder, string] {
    const parts = path.split('/').filter((name) => name !== '' && name !== '.')
    const name = parts.pop() ?? fail('EEXIST')
    const folder = this.get(parts.join('/'))
    return isFolder(folder) ? [folder, name] : fail('ENOTDIR')
  }

  create(path: string, bytes?: Uint8Array): File {
    const [folder, name] = this.#above(path)
    const file: File = {
      id: this.#nextId++,
      bytes: bytes ?? new Uint8Array(0),
      size: bytes?.length ?? 0,
      shared: bytes !== undefined,
      changed: this.now(),
    }
    this.used += file.size
    folder.children.set(name, file)
    folder.changed = this.now()
    return file
  }

  makeFolder(path: string): Folder {
    const [folder, name] = this.#above(path)
    if (folder.children.has(name)) fail('EEXIST')
    const made: Folder = { id: this.#nextId++, children: new Map(), changed: this.now() }
    folder.children.set(name, made)
    return made
  }

  /** Creates a file, with the folders above it if they are missing. */
  put(path: string, bytes: Uint8Array | null): void {
    const parts = path.split('/').filter((name) => name !== '')
    for (let i = 1; i <= parts.length; i++) {
      const at = parts.slice(0, i).join('/')
      if ((i < parts.length || bytes === null) && !this.find(at)) this.makeFolder(at)
    }
    if (bytes !== null) this.create(path, bytes)
  }

  remove(path: string, what: 'file' | 'folder'): void {
    const [folder, name] = this.#above(path)
    const node = folder.children.get(name) ?? fail('ENOENT')
    if (isFolder(node) !== (what === 'folder')) fail(what === 'folder' ? 'ENOTDIR' : 'EISDIR')
    if (isFolder(node) && node.children.size > 0) fail('ENOTEMPTY')
    if (!isFolder(node)) this.used -= node.size
    folder.children.delete(name)
    folder.changed = this.now()
  }

  /** Removes what a folder contains. */
  clear(path: string): void {
    const folder = this.get(path)
    if (!isFolder(folder)) fail('ENOTDIR')
    else
      for (const [name, node] of folder.children) {
        if (isFolder(node)) this.clear(`${path}/${name}`)
        this.remove(`${path}/${name}`, isFolder(node) ? 'folder' : 'file')
      }
  }

  rename(from: string, to: string): void {
    const [source, oldName] = this.#above(from),
      [target, newName] = this.#above(to)
    const node = source.children.get(oldName) ?? fail('ENOENT')
    const replaced = target.children.get(newName)
    if (replaced === node) return
    if (isFolder(replaced) && replaced.children.size > 0) fail('ENOTEMPTY')
    if (replaced && !isFolder(replaced)) this.used -= replaced.size
    source.children.delete(oldName)
    target.children.set(newName, node)
  }

  read(file: File, at: number, into: Uint8Array): number {
    const part = file.bytes.subarray(at, Math.min(at + into.length, file.size))
    into.set(part)
    return part.length
  }

  write(file: File, at: number, from: Uint8Array): number {
    const end = at + from.length
    if (end > file.size) this.resize(file, end)
    else this.#own(file, file.size)
    file.bytes.set(from, at)
    file.changed = this.now()
    return from.length
  }

  resize(file: File, size: number): void {
    if (this.used + size - file.size > this.limit && size > file.size) fail('ENOSPC')
    this.#own(file, size)
    if (size < file.size) file.bytes.fill(0, size, file.size)
    this.used += size - file.size
    file.size = size
    file.changed = this.now()
  }

  #own(file: File, size: number): void {
    if (!file.shared && size <= file.bytes.length) return
    // Growing by a factor keeps the cost of copying in proportion to the size.
    const roomy = Math.ceil(file.bytes.length * (file.bytes.length < MB ? 2 : 1.5))
    const bytes = new Uint8Array(Math.max(size, size <= file.bytes.length ? file.size : roomy))
    bytes.set(file.bytes.subarray(0, file.size))
    file.bytes = bytes
    file.shared = false
  }

  /** A copy that shares the bytes of each file until it changes. `copied` gets the copy of each node. */
  image(copied: Map<Node, Node>): DiskImage {
    return {
      root: cloneDiskNode(this.root, copied) as Folder,
      nextId: this.#nextId,
      used: this.used,
      limit: this.limit,
      logged: this.logged,
    }
  }
  restore({ root, nextId, used, limit, logged }: DiskImage, copied: Map<Node, Node>): void {
    this.root = cloneDiskNode(root, copied) as Folder
    this.#nextId = nextId
    Object.assign(this, { used, limit, logged })
  }

  /** All files and folders (null) below a folder, by their paths from there. The bytes are shared with this disk. */
  list(path: string): Map<string, Uint8Array | null> {
    const found = new Map<string, Uint8Array | null>()
    const add = (folder: Folder, above: string): void => {
      for (const [name, node] of folder.children) {
        found.set(above + name, isFolder(node) ? null : node.bytes.subarray(0, node.size))
        if (isFolder(node)) add(node, `${above}${name}/`)
        else node.shared = true
      }
    }
    const folder = this.find(path)
    if (isFolder(folder)) add(folder, '')
    return found
  }
}

export function cloneDiskNode(node: Node, copied: Map<Node, Node>): Node {
  if (!isFolder(node)) node.shared = true
  const copy: Node = isFolder(node)
    ? { ...node, children: new Map([...node.children].map(([name, child]) => [name, cloneDiskNode(child, copied)])) }
    : { ...node }
  copied.set(node, copy)
  return copy
}
