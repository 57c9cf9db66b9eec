import { FileGuard } from './file-guard.ts'
import { watchLocks, type LockHook } from './fork/record-locks.ts'
import { Heap } from './memory-limit.ts'
import { copyFromArchive, type ArchivePieces, type Archive, type SplitArchive } from './archive-pieces.ts'
import {
  FAULTLINE_ZIP,
  NATIVE_ROOT,
  LAZY_ARCHIVES,
  rareZip,
  SITE_ZIP,
  STDLIB_ZIP,
  type EmscriptenModule,
  type FsNode,
  type Pyodide,
  type SandboxImage,
} from './image.ts'
import { ProxyIndex } from './js-proxy-table.ts'
import { Linker } from './linker.ts'
import { LocalTime } from './local-time.ts'
import type { MemoryImage } from './memory-image.ts'
import { PythonStack } from './python-stack.ts'
import { RandomDevice } from './random-device.ts'
import { restoreSnapshot } from './restore-snapshot.ts'
import { toMachineFailure } from '../contract/machine-failure.ts'

/**
 * One Python interpreter. Restoring one from the snapshot costs about as much as copying its memory, because everything
 * is already imported in it. Without a snapshot, Python has to start and import everything.
 *
 * Native extensions are loaded before Python starts, both when the snapshot is made and when it is restored. This way
 * their memory and table bases agree (docs/contributing/DECISIONS.md).
 */
export interface Instance {
  py: Pyodide
  module: EmscriptenModule
  linker: Linker
  stack: PythonStack
  /** Replaces the functions to which the interpreter's standard streams write. */
  streams: { stdout: (bytes: Uint8Array) => void; stderr: (bytes: Uint8Array) => void }
  /**
   * Called every few thousand bytecodes, and when C code checks for signals (`inC`). Returning true interrupts the
   * program (SIGINT).
   */
  onTick: ((inC: boolean) => boolean) | null
  /** `onRead` is called whenever C code, and therefore Python, reads a clock. */
  clock: { onRead: () => void }
  heap: Heap
  proxyIndex: ProxyIndex
  locks: LockHook
  localTime: LocalTime
  files: FileGuard
  random: RandomDevice
  /** The image from which the instance was made. */
  image: SandboxImage
  /** Whether the program tried to read a piece of an archive that has not arrived yet. */
  missed: boolean
}

const LOCK_FILE = (manifest: SandboxImage['manifest']) =>
  JSON.stringify({
    info: {
      abi_version: '2026_0',
      arch: 'wasm32',
      platform: 'emscripten_5_0_3',
      python: manifest.python,
      version: manifest.pyodide,
    },
    packages: {},
  })

/**
 * Mounts the files that all instances share. MEMFS gets the bytes without a copy, and FileGuard ensures that no program
 * writes to them.
 */
function mountImage(module: EmscriptenModule, image: SandboxImage): void {
  const { FS } = module
  FS.mkdirTree(NATIVE_ROOT)
  FS.writeFile(FAULTLINE_ZIP, image.faultline, { canOwn: true })
  FS.writeFile(SITE_ZIP, new Uint8Array())
  shareArchive(module, SITE_ZIP, () => image.site, sizeOf(image, 'site.zip'))
  for (const archive of LAZY_ARCHIVES) {
    FS.writeFile(rareZip(archive), new Uint8Array())
    shareArchive(module, rareZip(archive), () => image.rare[archive] ?? new Uint8Array())
  }
  for (const [path, bytes] of image.libs) {
    const target = `${NATIVE_ROOT}/${path}`
    FS.mkdirTree(target.slice(0, target.lastIndexOf('/')))
    FS.writeFile(target, bytes, { canOwn: true })
  }
}

/**
 * Mounts a file whose bytes may arrive later, for all instances at once. They are requested only when a program reads
 * the file, and few do.
 */
function shareArchive({ FS }: EmscriptenModule, path: string, bytes: () => Archive, size?: number): void {
  Object.defineProperties(FS.lookupPath(path).node, {
    contents: { get: bytes },
    usedBytes: { get: () => size ?? bytes().length },
  })
}

const sizeOf = ({ manifest }: SandboxImage, name: string): number =>
  manifest.files.find(({ path }) => path === name)!.size

function loadNativeExtensions(module: EmscriptenModule, image: SandboxImage): void {
  const libraries = [...image.libs.keys()].filter((path) => path.endsWith('.so')).sort()
  for (const path of libraries) {
    const flags = { loadAsync: false, global: false, nodelete: true, allowUndefined: true }
    module.loadDynamicLibrary(`${NATIVE_ROOT}/${path}`, flags, {}, 0)
  }
}

/** Compiled libraries. Another thread may use them too, because they are code that nobody can change. */
export const compiledLibraries = new Map<string, WebAssembly.Module>()

/** Identifies a library by its length and its last bytes. */
function keyOf(bytes: BufferSource): string {
  const view = ArrayBuffer.isView(bytes)
    ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    : new Uint8Array(bytes)
  return `${view.length}:${view.subarray(-64).join()}`
}

/** Compiles a library before its first use, in parallel with other work. */
export async function precompile(bytes: BufferSource): Promise<void> {
  compiledLibraries.set(keyOf(bytes), await WebAssembly.compile(bytes))
}

/** Compiles each library once for all instances. */
function compileOnce(bytes: BufferSource, RealModule: typeof WebAssembly.Module): WebAssembly.Module {
  const key = keyOf(bytes)
  let module = compiledLibraries.get(key)
  if (!module) compiledLibraries.set(key, (module = new RealModule(bytes)))
  return module
}

/** The functions through which C code reads a clock. Emscripten uses none of them for the dates of its files. */
const CLOCKS = [
  ['wasi_snapshot_preview1', 'clock_time_get'],
  ['env', 'emscripten_get_now'],
  ['env', 'emscripten_date_now'],
] as const

function watchClocks(imports: WebAssembly.Imports, clock: Instance['clock']): void {
  for (const [module, name] of CLOCKS) {
    const read = imports[module]![name] as (...args: unknown[]) => unknown
    imports[module]![name] = (...args: unknown[]) => {
      clock.onRead()
      return read(...args)
    }
  }
}

/** Makes WebAssembly return the libraries that are already compiled. Returns a function that ends this. */
function handOutCompiledModules(
  image: SandboxImage,
  {
    clock,
    heap,
    locks,
    proxyIndex,
    linker,
    localTime,
  }: Pick<Instance, 'clock' | 'heap' | 'locks' | 'proxyIndex' | 'linker' | 'localTime'>,
  onFailure: (error: unknown) => void,
): () => void {
  const { Module, instantiate, instantiateStreaming } = WebAssembly
  const instantiateMain = async (imports: WebAssembly.Imports) => {
    localTime.watch(imports['env']!)
    watchClocks(imports, clock)
    heap.watch(imports['env']!)
    proxyIndex.watch(imports['env']!)
    watchLocks(imports['env']!, locks)
    linker.watch(imports['env']!)
    const instantiating = instantiate(image.wasm, imports)
    instantiating.catch(onFailure)
    return { module: image.wasm, instance: await instantiating }
  }
  const isMain = (imports: WebAssembly.Imports | undefined) =>
    imports !== undefined && 'wasi_snapshot_preview1' in imports
  WebAssembly.Module = new Proxy(Module, {
    construct: (_target, [bytes]: [BufferSource]) => compileOnce(bytes, Module),
  })
  WebAssembly.instantiate = (async (source: BufferSource | WebAssembly.Module, imports?: WebAssembly.Imports) =>
    !(source instanceof Module) && isMain(imports)
      ? instantiateMain(imports!)
      : instantiate(source as WebAssembly.Module, imports)) as typeof instantiate
  WebAssembly.instantiateStreaming = async (source, imports) =>
    isMain(imports) ? instantiateMain(imports!) : instantiateStreaming(source, imports)
  let isOver = false
  return () => {
    if (!isOver) Object.assign(WebAssembly, { Module, instantiate, instantiateStreaming })
    isOver = true
  }
}

/**
 * A small file that Pyodide's loader reads in place of the standard library. With a snapshot nothing uses it before all
 * interpreters share the real one.
 */
export const STDLIB_PLACEHOLDER = 'manifest.json'

interface InstanceOptions {
  /**
   * The folder (Node) or URL from which the loader reads `pyodide.asm.wasm` and the standard library. In the frame, the
   * answers come from memory.
   */
  base: string
  snapshot: MemoryImage | null
  makeSnapshot?: boolean
  /** Called when the instance waits for memory that is still being loaded. Another one may be made meanwhile. */
  onWaiting?(): void
  /** Called again and again while Python works. */
  onWork?: () => void
}

export async function createInstance(image: SandboxImage, options: InstanceOptions): Promise<Instance> {
  const { snapshot } = options
  let module!: EmscriptenModule
  const clock: Instance['clock'] = { onRead: () => {} }
  const heap = new Heap()
  const locks: LockHook = { decide: null }
  const proxyIndex = new ProxyIndex()
  const linker = new Linker()
  const localTime = new LocalTime()
  // [K26] If the machine refuses the interpreter its memory, Pyodide's loader only logs that, and never finishes.
  let fail: (error: unknown) => void
  const failed = new Promise<never>((_resolve, reject) => (fail = reject))
  const isLoaded = handOutCompiledModules(image, { clock, heap, locks, proxyIndex, linker, localTime }, (error) =>
    fail(toMachineFailure(error) ?? error),
  )
  const loading = image.loadPyodide({
    indexURL: options.base,
    stdLibURL: options.base + (snapshot ? STDLIB_PLACEHOLDER : 'stdlib.zip'),
    lockFileContents: LOCK_FILE(image.manifest),
    packageBaseUrl: options.base,
    // `import js` gives the learner's code no access to the page.
    jsglobals: Object.create(null) as object,
    // Emscripten writes the program's name and language into C memory before the extensions are loaded. Values of the
    // host, such as a script's path on Node, would shift all later addresses, so that they differ from the
    // snapshot's.
    _sysExecutable: '/usr/local/bin/python3',
    env: { HOME: '/root', PYTHONHASHSEED: '0', LANG: 'C.UTF-8', PYTHONINSPECT: '' },
    enableRunUntilComplete: false,
    ...(snapshot ? { _loadSnapshot: snapshot.head } : {}),
    ...(options.makeSnapshot ? { _makeSnapshot: true } : {}),
    createPyodideModule: async (settings: EmscriptenModule) => {
      module = settings
      linker.bind(module)
      const initialized = settings.onRuntimeInitialized
      settings.onRuntimeInitialized = () => {
        mountImage(settings, image)
        loadNativeExtensions(settings, image)
        if (snapshot) restoreSnapshot(settings, snapshot)
        initialized?.()
      }
      // Pyodide's loader would use the snapshot's length, which here is only that of its header.
      if (snapshot) settings['INITIAL_MEMORY'] = snapshot.size
      const made = await image.createPyodideModule(settings)
      // Everything that does not need the memory is done by now.
      if (image.arriving) {
        isLoaded()
        options.onWaiting?.()
        await image.arriving
      }
      return made
    },
  })
  const py = await Promise.race([loading, failed]).finally(isLoaded)
  // In Node, this function holds the loader's own copy of the program, of 9 MB.
  delete module['instantiateWasm']
  const instance: Instance = {
    random: new RandomDevice(module.FS),
    py,
    module,
    linker,
    stack: new PythonStack(module),
    onTick: null,
    clock,
    heap,
    locks,
    localTime,
    proxyIndex,
    files: new FileGuard(module, SITE_ZIP),
    image,
    missed: false,
    streams: { stdout: () => {}, stderr: () => {} },
  }
  // Replaces the interpreter's own file with the shared one.
  shareArchive(module, STDLIB_ZIP, () => image.stdlib, sizeOf(image, 'stdlib.zip'))
  if (image.pieces) watchPieces(instance, image.pieces)
  heap.bound(module)
  connectStreams(instance)
  connectTicks(instance, options.onWork)
  return instance
}

/** Reads the pieces of archives straight into the interpreter's memory. That fails until a piece has arrived. */
function watchPieces(instance: Instance, pieces: ArchivePieces): void {
  const { FS } = instance.module
  const EIO = 29
  const site = FS.lookupPath(SITE_ZIP).node
  const names = new Map<FsNode, SplitArchive>([
    [site, 'site.zip'],
    [FS.lookupPath(STDLIB_ZIP).node, 'stdlib.zip'],
  ])
  const { read } = site.stream_ops
  site.stream_ops.read = (stream, buffer, offset, length, position) => {
    const name = names.get(stream.node)
    if (name === undefined) return read(stream, buffer, offset, length, position)
    const readable = pieces.isComplete ? length : pieces.countReadable(name, position, length)
    if (readable === null) {
      instance.missed = true
      throw new FS.ErrnoError(EIO)
    }
    const size = Math.max(0, Math.min(readable, stream.node.usedBytes! - position))
    const archive = name === 'site.zip' ? instance.image.site : instance.image.stdlib
    copyFromArchive(archive, new Uint8Array(buffer.buffer, buffer.byteOffset + offset, size), position)
    return size
  }
}

function connectStreams(instance: Instance): void {
  const writer = (stream: 'stdout' | 'stderr') => ({
    write(bytes: Uint8Array) {
      instance.streams[stream](bytes.slice())
      return bytes.length
    },
    isatty: false,
  })
  instance.py.setStdout(writer('stdout'))
  instance.py.setStderr(writer('stderr'))
  instance.py.setStdin({ read: () => 0 })
}

/** CPython checks the signal buffer once in this many checks of its eval loop. */
const CHECKS_PER_LOOK = 50

/** The number of ticks between two calls of `onWork`: half a second of imports, or less of other work. */
const TICKS_PER_SIGN = 1000

/**
 * Counts the program's work. CPython reads this "buffer" for a pending signal every few dozen checks of its eval loop.
 * A getter counts these reads, which depend only on the program, so they give a deterministic instruction budget. C
 * code reads the buffer, too, for example whenever it converts an object to text. It does so without resetting
 * CPython's own count of checks, which tells the two apart.
 */
function connectTicks(instance: Instance, onWork: (() => void) | undefined): void {
  const SIGINT = 2
  const { module } = instance
  const clock = (module['__Py_emscripten_signal_clock'] as number) >> 2
  let ticks = 0
  const buffer = {
    get 0() {
      if (++ticks % TICKS_PER_SIGN === 0) onWork?.()
      return instance.onTick?.(module.HEAP32[clock] !== CHECKS_PER_LOOK) ? SIGINT : 0
    },
    set 0(_value) {},
  }
  instance.py.setInterruptBuffer(buffer)
}
