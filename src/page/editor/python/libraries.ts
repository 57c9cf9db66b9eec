import { readZipLazily, type ArchivedFile } from './archive.ts'

/** The methods that Pyright's file system calls for a mounted folder. */
export interface MountedFolder {
  readdirSync(path: string): string[]
  statSync(path: string): { mode: number; size: number }
  readFileSync(path: string): Uint8Array
}

interface LibraryFile extends ArchivedFile {
  name: string
}
type Folder = Map<string, Folder | LibraryFile>

const FOLDER_MODE = 0o40777
const FILE_MODE = 0o100666

/** The sources and stubs that Pyright reads in addition to the learner's files: typeshed/... and site-packages/... */
export class Libraries implements MountedFolder {
  readonly #root: Folder = new Map()

  /**
   * `added`: archives of packages that the project's own package lists add, as pip would install them into
   * site-packages.
   */
  constructor(sources: Uint8Array, added: readonly Uint8Array[]) {
    const files = readZipLazily(sources)
    for (const archive of added)
      for (const [name, file] of readZipLazily(archive)) files.set(`site-packages/${name}`, file)
    for (const [name, file] of files) this.#add(placeOf(name, files), { name, ...file })
  }

  readdirSync(path: string): string[] {
    const folder = this.#at(path)
    return folder instanceof Map ? [...folder.keys()] : []
  }

  statSync(path: string): { mode: number; size: number } {
    const found = this.#at(path)
    return found instanceof Map ? { mode: FOLDER_MODE, size: 0 } : { mode: FILE_MODE, size: found?.size ?? 0 }
  }

  readFileSync(path: string): Uint8Array {
    const found = this.#at(path)
    return found === undefined || found instanceof Map ? new Uint8Array() : found.read()
  }

  /** Returns the file's name in its package, such as httpx2/_client.py. */
  nameOf(path: string): string {
    const found = this.#at(path)
    return found === undefined || found instanceof Map
      ? path
      : found.name.replace(/^(site-packages|typeshed\/stdlib|typeshed\/stubs\/[^/]+)\//, '')
  }

  #add(place: string, file: LibraryFile): void {
    const steps = place.split('/')
    let folder = this.#root
    for (const step of steps.slice(0, -1)) {
      const next = folder.get(step)
      if (next instanceof Map) folder = next
      else folder.set(step, (folder = new Map()))
    }
    folder.set(steps.at(-1)!, file)
  }

  #at(path: string): Folder | LibraryFile | undefined {
    return path
      .split('/')
      .filter(Boolean)
      .reduce<Folder | LibraryFile | undefined>(
        (at, step) => (at instanceof Map ? at.get(step) : undefined),
        this.#root,
      )
  }
}

/**
 * Presents the sources of a package with complete annotations (py.typed) as stubs. Pyright then skips the bodies of
 * functions, and is three times as fast.
 */
function placeOf(name: string, files: ReadonlyMap<string, ArchivedFile>): string {
  const [top, packaged] = name.split('/')
  const isTyped = top === 'site-packages' && files.has(`site-packages/${packaged}/py.typed`)
  return isTyped && name.endsWith('.py') && !files.has(`${name}i`) ? `${name}i` : name
}
