import { toFileBytes, type Files } from '../../contract/files.ts'
import { concat } from '../../lib/bytes.ts'
import { Failure, OverLimit } from './errors.ts'
import { checkLength, SHELL_LIMITS } from './limits.ts'

/** Never changed, so that copies of a disk can share it. `mtime`: milliseconds since 1970. */
export type Entry = Readonly<
  { mode: number; mtime: number } & (
    | { kind: 'file'; bytes: Uint8Array }
    | { kind: 'folder' }
    | { kind: 'link'; target: string }
  )
>

export interface Status {
  kind: Entry['kind']
  size: number
  mode: number
  mtime: number
}

const FOLDERS = '/etc /home /mnt /opt /root /run /srv /tmp /usr/local/bin /var/lib /var/log /var/run /var/tmp'.split(
  ' ',
)
/** Folders that all programs share, and devices. */
const SHARED = ['/usr/lib', '/lib', '/dev', '/proc']
const MAX_LINKS = 40
const MISSING = 'No such file or directory'

const sizeOf = (entry: Entry | null | undefined): number => (entry?.kind === 'file' ? entry.bytes.length : 0)

export const baseName = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1)!
export const parentPath = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'
export const isWithin = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(folder === '/' ? folder : `${folder}/`)

/** An absolute path without . and .. */
export function toAbsolutePath(folder: string, path: string): string {
  const steps: string[] = []
  for (const step of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (step === '..') steps.pop()
    else if (step !== '' && step !== '.') steps.push(step)
  }
  return `/${steps.join('/')}`
}

/** The files of a container, by their absolute paths. A method that cannot do its work throws a Failure. */
export class Disk {
  #entries = new Map<string, Entry>()
  #bytes = 0
  /** How many more characters of paths it may look at. */
  budget = Infinity
  /** Counts the changes. */
  version = 0
  /** The time that changed files get. */
  now: number
  /** The paths that have changed since the owner last cleared this. */
  readonly changed = new Set<string>()
  readonly #readOnly: readonly string[]

  /** A path in `files` that ends in a slash is an empty folder. */
  constructor(files: Files, now: number, readOnly: readonly string[] = []) {
    this.now = now
    this.#readOnly = [...SHARED, ...readOnly]
    for (const folder of ['/', ...FOLDERS]) this.place(folder, this.folder())
    for (const [path, content] of Object.entries(files))
      this.place(toAbsolutePath('/', path), path.endsWith('/') ? this.folder() : this.file(toFileBytes(content)))
  }

  get entries(): ReadonlyMap<string, Entry> {
    return this.#entries
  }

  /** Returns to an earlier state. */
  reset(entries: ReadonlyMap<string, Entry>, version: number): void {
    this.#entries = new Map(entries)
    this.#bytes = [...entries.values()].reduce((sum, entry) => sum + sizeOf(entry), 0)
    this.version = version
  }

  folder(): Entry {
    return { kind: 'folder', mode: 0o755, mtime: this.now }
  }

  /** A workspace does not record which files are executable, so all of them are by default. */
  file(bytes: Uint8Array, mode = 0o755): Entry {
    return { kind: 'file', bytes, mode, mtime: this.now }
  }

  /** Sets an entry without any checks, and makes the folders above it. */
  place(path: string, entry: Entry | null): void {
    this.version++
    this.#bytes += sizeOf(entry) - sizeOf(this.entries.get(path))
    if (entry === null) return void this.#entries.delete(path)
    if (path !== '/' && !this.entries.has(parentPath(path))) this.place(parentPath(path), this.folder())
    this.#entries.set(path, entry)
  }

  #spend(cost: number): void {
    if ((this.budget -= cost) < 0) throw new OverLimit('looks at too many files')
  }

  /** The path with its links resolved; without `follows`, except for its last step. */
  real(path: string, follows = true): string {
    const steps = path.split('/').filter(Boolean).reverse()
    let at = '/'
    for (let links = 0; steps.length > 0;) {
      const next = toAbsolutePath(at, steps.pop()!)
      this.#spend(next.length + 20)
      const entry = this.entries.get(next)
      if (entry?.kind !== 'link' || (!follows && steps.length === 0)) at = next
      else if (++links > MAX_LINKS) throw new Failure(`${path}: Too many levels of symbolic links`)
      else {
        steps.push(...toAbsolutePath(at, entry.target).split('/').filter(Boolean).reverse())
        at = '/'
      }
    }
    return at
  }

  get(path: string, follows = true): Entry {
    const entry = this.entries.get(this.real(path, follows))
    if (!entry) throw new Failure(`${path}: ${MISSING}`)
    return entry
  }

  status(path: string, follows = true): Status | null {
    const entry = this.entries.get(this.real(path, follows))
    if (!entry) return null
    const { kind, mode, mtime } = entry
    return { kind, mode, mtime, size: kind === 'file' ? entry.bytes.length : 4096 }
  }

  read(path: string): Uint8Array {
    const entry = this.get(path)
    if (entry.kind !== 'file') throw new Failure(`${path}: Is a directory`)
    return entry.bytes
  }

  /** The paths of everything in a folder, at any depth, relative to it. A folder comes before its content. */
  below(folder: string): string[] {
    this.#spend(this.entries.size * 10)
    const prefix = this.real(folder).replace(/\/?$/, '/')
    return [...this.entries.keys()]
      .filter((path) => path.startsWith(prefix) && path !== prefix)
      .map((path) => path.slice(prefix.length))
      .sort()
  }

  names(folder: string): string[] {
    return this.below(folder).filter((path) => !path.includes('/'))
  }

  /** Sets or removes an entry. A link at the path is replaced, not followed. */
  put(path: string, entry: Entry | null): void {
    const real = this.real(path, false)
    if (this.#readOnly.some((folder) => isWithin(real, folder))) throw new Failure(`${path}: Read-only file system`)
    const parent = this.entries.get(parentPath(real))
    if (entry && parent?.kind !== 'folder') throw new Failure(`${path}: ${parent ? 'Not a directory' : MISSING}`)
    if (entry && (this.entries.size >= SHELL_LIMITS.files || this.#bytes + sizeOf(entry) > SHELL_LIMITS.disk))
      throw new Failure(`${path}: No space left on device`)
    this.place(real, entry)
    this.changed.add(real)
  }

  write(path: string, bytes: Uint8Array, appends = false): void {
    const real = this.real(path)
    const before = appends && this.entries.has(real) ? this.read(real) : null
    if (this.entries.get(real)?.kind === 'folder') throw new Failure(`${path}: Is a directory`)
    if (before && bytes.length === 0) return
    if (before) checkLength(before.length + bytes.length)
    this.put(real, this.file(before ? concat([before, bytes]) : bytes, this.entries.get(real)?.mode ?? 0o644))
  }

  /** Makes a folder and those above it, as `mkdir -p` does. */
  makeFolders(path: string): void {
    const status = this.status(path)
    if (status?.kind === 'file') throw new Failure(`${path}: File exists`)
    if (status) return
    this.makeFolders(parentPath(path))
    this.put(path, this.folder())
  }

  /** Removes an entry with everything in it. */
  remove(path: string): void {
    if (this.get(path, false).kind === 'folder')
      for (const inner of this.below(path).reverse()) this.put(toAbsolutePath(path, inner), null)
    this.put(path, null)
  }
}
