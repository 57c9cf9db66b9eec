import type { SiteFile } from '../lib/site-file.ts'
import type { Archive, ArchivePiece, ArchivePieces } from './archive-pieces.ts'

/**
 * The sandbox image, from which every interpreter is made. Set-up writes it to public/sandbox. The runtime adapters
 * read it, from a folder or from the bytes that the page sends to the frame.
 */
export interface ImageManifest {
  format: number
  pyodide: string
  python: string
  files: ImageFile[]
  libs: ImageFile[]
  packages: { name: string; version: string }[]
  snapshot: ImageFile | null
  /** Files that only some labs need, such as those of a database. They are in the image's folder `optional`. */
  optional: ImageFile[]
  /**
   * Only in a build for hosts: the files that an engine needs first, packed into a single file (xz), one after the
   * other. The site has them nowhere else.
   */
  first?: PackedFiles
}

export interface ImageFile extends SiteFile {
  name?: string
  /** Set if a site has these pieces instead of the file. */
  pieces?: ArchivePiece[]
}

/** `parts`: the names of the files and of the snapshot, in order. */
export interface PackedFiles {
  path: string
  size: number
  sha256: string
  parts: string[]
}

export interface SandboxImage {
  manifest: ImageManifest
  /** pyodide.mjs's loadPyodide and pyodide.asm.mjs's default export. */
  loadPyodide: LoadPyodide
  createPyodideModule: CreateModule
  wasm: WebAssembly.Module
  /**
   * Zip archives of the standard library, of the installed packages, and of python/faultline. All instances share them.
   */
  stdlib: Archive
  site: Archive
  faultline: Uint8Array
  /** Unpacked packages with native extensions, by path below NATIVE_ROOT. */
  libs: Map<string, Uint8Array>
  /** The memory of an interpreter with everything imported (memory-image.ts). null: start without it and make one. */
  snapshot: Uint8Array | null
  /**
   * Resolves when the snapshot's pages have arrived; null if they are here. The part before the pages is already
   * available.
   */
  arriving: Promise<void> | null
  /**
   * Pages that extend the snapshot for programs that need more (snapshot-extension.ts). They may arrive later. null:
   * made when a program needs them.
   */
  more: Promise<Uint8Array | null> | null
  /** Set where `stdlib` and `site` arrive later. */
  pieces: ArchivePieces | null
  /** Zip archives of rarely imported packages; each is null until `fetchRare` has loaded it. */
  rare: Record<LazyArchive, Uint8Array | null>
  fetchRare(archive: LazyArchive): Promise<void>
  optional: OptionalFiles
}

/** The files of ImageManifest.optional, by their names. In the page, each is fetched at its first use. */
export interface OptionalFiles {
  bytes(name: string): Promise<Uint8Array<ArrayBuffer>>
  /** The same without waiting, where the files are on a disk. */
  bytesNow?(name: string): Uint8Array<ArrayBuffer>
  /** Imports a JavaScript module. It has to be complete: it can import no other file. */
  module(name: string): Promise<Record<string, unknown>>
}

/** The path of an optional file in the image. */
export const optionalPath = (name: string): string => `optional/${name}`

/**
 * Packages that few programs import: those of serverless functions, and all others. Each file is fetched at the first
 * import from it.
 */
export const RARE_ARCHIVES = ['rare.zip', 'cloud.zip'] as const
export type RareArchive = (typeof RARE_ARCHIVES)[number]
/** All archives that are fetched in this way. That of gRPC has code of ours besides its package. */
export const LAZY_ARCHIVES = [...RARE_ARCHIVES, 'grpc.zip'] as const
export type LazyArchive = (typeof LAZY_ARCHIVES)[number]

/** The file of the image that contains SandboxImage.more. */
export const MORE_FILE = 'more.bin'

/** An optional file: pages that extend those of MORE_FILE for programs with a database (preloaded.ts). */
export const DATABASE_FILE = 'memory/database.bin'

/** An optional file: pages that extend the snapshot for services that need little more (preloaded.ts). */
export const SERVICE_FILE = 'memory/service.bin'

/** An optional file: src/servers/kubernetes as a module, for the page's sandbox. */
export const CONTROL_PLANE_FILE = 'cluster/control-plane.mjs'

/** An optional file: the archive of a pack (packs.ts). */
export const packFile = (name: string): string => `packs/${name}.zip`

/** The path to which Pyodide's own loader writes the standard library. */
export const STDLIB_ZIP = '/lib/python314.zip'
/** The path of the other packages. It has to be the same in the snapshot and in every instance restored from it. */
export const SITE_ZIP = '/usr/lib/sandbox/site.zip'
export const rareZip = (archive: LazyArchive): string => `/usr/lib/sandbox/${archive}`
export const FAULTLINE_ZIP = '/usr/lib/sandbox/faultline.zip'
export const NATIVE_ROOT = '/usr/lib/sandbox/native'
/** The folder of the packages that a program has in addition to the image's. Each has a subfolder. */
export const PACKAGES_ROOT = '/usr/lib/sandbox/packages'

// The parts of Pyodide and Emscripten that are used here, as of version 314.0.7.
export type LoadPyodide = (options: Record<string, unknown>) => Promise<Pyodide>
export type CreateModule = (settings: EmscriptenModule) => Promise<EmscriptenModule>

export interface Pyodide {
  runPython(code: string, options?: { globals?: PyProxy }): unknown
  globals: PyProxy
  registerJsModule(name: string, module: object): void
  makeMemorySnapshot(): Uint8Array
  setStdout(options: StreamOptions): void
  setStderr(options: StreamOptions): void
  setStdin(options: Record<string, unknown>): void
  setInterruptBuffer(buffer: unknown): void
  _module: EmscriptenModule
}

interface StreamOptions {
  write(bytes: Uint8Array): number
  isatty?: boolean
}

interface PyProxy {
  destroy(): void
  get(name: string): unknown
}

export interface PyCallable extends PyProxy {
  (...args: unknown[]): unknown
  callPromising(...args: unknown[]): Promise<unknown>
}

export interface EmscriptenModule {
  FS: EmscriptenFS
  PATH_FS: { resolve(...paths: string[]): string }
  API: { restoreSnapshot(head: Uint8Array): unknown }
  HEAPU8: Uint8Array
  HEAP32: Int32Array
  memory: WebAssembly.Memory
  onRuntimeInitialized?: (() => void) | undefined
  growMemory(size: number): void
  /** Moves the end of C's heap, and returns where it was. */
  _sbrk(increment: number): number
  loadDynamicLibrary(path: string, flags: object, scope: object, handle: number): void
  [key: string]: unknown
}

export interface FsNode {
  id: number
  name: string
  mode: number
  /** The number of a device. */
  rdev: number
  parent: FsNode
  /** Milliseconds since 1970. */
  atime: number
  mtime: number
  ctime: number
  contents: Uint8Array | Record<string, FsNode> | null
  usedBytes?: number
  stream_ops: {
    read(stream: FsStream, buffer: Uint8Array, offset: number, length: number, position: number): number
    write(
      stream: FsStream,
      buffer: Uint8Array,
      offset: number,
      length: number,
      position: number,
      canOwn?: boolean,
    ): number
    msync(stream: FsStream, buffer: Uint8Array, offset: number, length: number, flags: number): number
    fsync?(stream: FsStream): number
    open?(stream: FsStream): void
  }
  /** Folders have all of these operations, files only the last two. */
  node_ops: {
    mknod(parent: FsNode, name: string, mode: number, device: number): FsNode
    symlink(parent: FsNode, name: string, target: string): FsNode
    rename(node: FsNode, folder: FsNode, name: string): void
    unlink(parent: FsNode, name: string): void
    rmdir(parent: FsNode, name: string): void
    getattr(node: FsNode): unknown
    setattr(node: FsNode, attributes: { size?: number }): void
  }
  link?: string
  mounted?: unknown
  [key: string]: unknown
}

export interface EmscriptenFS {
  rename(from: string, to: string): void
  truncate(path: string | FsNode, length: number): void
  ftruncate(fd: number, length: number): void
  open(path: string, flags: number | string, mode?: number): FsStream
  mkdir(path: string, mode?: number): FsNode
  mknod(path: string, mode: number, device: number): FsNode
  mkdirTree(path: string): void
  writeFile(path: string, data: Uint8Array | string, options?: { canOwn?: boolean }): void
  readFile(path: string): Uint8Array
  unlink(path: string): void
  rmdir(path: string): void
  symlink(target: string, path: string): void
  readlink(path: string): string
  chdir(path: string): void
  cwd(): string
  chmod(path: string, mode: number): void
  lookupPath(path: string, options?: { follow: boolean }): { node: FsNode }
  analyzePath(path: string): { exists: boolean }
  isDir(mode: number): boolean
  isFile(mode: number): boolean
  isLink(mode: number): boolean
  streams: (FsStream | null | undefined)[]
  /** The number of the next inode. */
  nextInode: number
  ErrnoError: new (errno: number) => Error
}

export interface FsStream {
  node: FsNode
  path?: string
  flags: number
  position: number
  shared: { flags: number; position: number; refcnt?: number }
  fd: number
  [key: string]: unknown
}
