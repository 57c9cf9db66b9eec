import { getErrorMessage } from '../lib/error-message.ts'
import { PACKAGES_ROOT, type EmscriptenModule } from './image.ts'

/** A library that a program has opened. `handle` and `memoryBase` are addresses in the program's memory. */
export interface Library {
  path: string
  handle: number
  memoryBase: number
}

interface Linked {
  library: Library
  /** The places of its exported functions in the function table. */
  functions: Map<string, number>
  /** The addresses of the symbols that it has imported from itself. */
  ownAddresses: Map<string, WebAssembly.Global>
  /** The first place after its own. */
  end: number
}

/** What a library's `dylink.0` section says. `memoryAlign` is an exponent of 2. */
interface Layout {
  memorySize: number
  memoryAlign: number
  tableSize: number
}

/** The parts of Emscripten that are used here, as of Pyodide 314.0.7. */
interface Emscripten extends EmscriptenModule {
  wasmTable: WebAssembly.Table
  /** Entries of the table that JavaScript has looked up. */
  wasmTableMirror: unknown[]
  /** The addresses of the interpreter's functions and values. */
  GOT: Record<string, WebAssembly.Global | undefined>
  resolveGlobalSymbol(name: string): { sym: WebAssembly.ImportValue | undefined }
  getDylinkMetadata(library: WebAssembly.Module): Layout
  getMemory(size: number): number
  dlSetError(message: string): void
  UTF8ToString(address: number): string
}

/** The places in the function table for the libraries of one program. All of NumPy's take about 8,000. */
const PLACES = 12_288

/** Where the C library's handle of a library has its path. */
const PATH_IN_HANDLE = 36

/** Libraries are compiled once for all interpreters. A package's folder identifies its content. */
const compiled = new Map<string, WebAssembly.Module>()

/**
 * Links the compiled modules of packages when Python opens them (decision 15). What Emscripten's own linker does can
 * be neither undone nor repeated at the same addresses, and a checkpoint needs both.
 */
export class Linker {
  #module!: Emscripten
  /** The first of the reserved places. */
  #first = 0
  readonly #linked: Linked[] = []

  /** Wraps the functions behind `dlopen` and `dlsym`. */
  watch(env: WebAssembly.ModuleImports): void {
    const open = env['_dlopen_js'] as (handle: number) => number
    const find = env['_dlsym_js'] as (handle: number, symbol: number, index: number) => number
    env['_dlopen_js'] = (handle: number) => {
      const path = this.#module.UTF8ToString(handle + PATH_IN_HANDLE)
      return path.startsWith(`${PACKAGES_ROOT}/`) && !path.includes('/../') ? this.#open(path, handle) : open(handle)
    }
    env['_dlsym_js'] = (handle: number, symbol: number, index: number) => {
      const linked = this.#linked.find(({ library }) => library.handle === handle)
      if (!linked) return find(handle, symbol, index)
      const name = this.#module.UTF8ToString(symbol)
      return linked.functions.get(name) ?? this.#fail(`${linked.library.path} has no function ${name}`)
    }
  }

  bind(module: EmscriptenModule): void {
    this.#module = module as Emscripten
  }

  /** Reserves the places before any program runs, so that they are the same in every interpreter. */
  reserve(): void {
    this.#first = this.#module.wasmTable.grow(PLACES)
  }

  /** The libraries that are linked, in the order in which they were opened. */
  get libraries(): Library[] {
    return this.#linked.map(({ library }) => library)
  }

  /**
   * Links exactly these libraries, without initialising them. That overwrites their data, so the memory has to be
   * restored afterwards.
   */
  restore(libraries: readonly Library[]): void {
    const module = this.#module
    const differing = this.#linked.findIndex(({ library }, i) => !isSame(library, libraries[i]))
    if (differing >= 0) this.#linked.length = differing
    for (const library of libraries.slice(this.#linked.length)) {
      const end = library.memoryBase + module.getDylinkMetadata(this.#compile(library.path)).memorySize
      if (end > module.HEAPU8.length) module.growMemory(end)
      this.#link(library)
    }
  }

  /** Returns 0 if the library cannot be loaded, for which Python raises an ImportError. */
  #open(path: string, handle: number): number {
    let exports: WebAssembly.Exports
    try {
      const { memorySize, memoryAlign } = this.#module.getDylinkMetadata(this.#compile(path))
      const alignment = 2 ** memoryAlign
      const room = this.#module.getMemory(memorySize + alignment)
      if (room === 0) throw new Error('out of memory')
      exports = this.#link({ path, handle, memoryBase: Math.ceil(room / alignment) * alignment })
    } catch (error) {
      return this.#fail(`${path} cannot be loaded: ${getErrorMessage(error)}`)
    }
    for (const name of ['__wasm_apply_data_relocs', '__wasm_call_ctors'])
      (exports[name] as (() => void) | undefined)?.()
    return 1
  }

  #fail(message: string): 0 {
    this.#module.dlSetError(message)
    return 0
  }

  #compile(path: string): WebAssembly.Module {
    let code = compiled.get(path)
    if (!code) {
      const { contents, usedBytes } = this.#module.FS.lookupPath(path).node
      compiled.set(path, (code = new WebAssembly.Module((contents as Uint8Array<ArrayBuffer>).subarray(0, usedBytes))))
    }
    return code
  }

  /** Source: https://github.com/WebAssembly/tool-conventions/blob/main/DynamicLinking.md */
  #link(library: Library): WebAssembly.Exports {
    const { wasmTable: table, wasmTableMirror: mirror } = this.#module
    const code = this.#compile(library.path)
    const tableBase = this.#linked.at(-1)?.end ?? this.#first
    const firstExport = tableBase + this.#module.getDylinkMetadata(code).tableSize
    const names = WebAssembly.Module.exports(code).flatMap(({ name, kind }) => (kind === 'function' ? [name] : []))
    const functions = new Map(names.map((name, i) => [name, firstExport + i]))
    const end = firstExport + names.length
    if (end > this.#first + PLACES) throw new Error('the program has loaded too many compiled modules')

    const { imports, ownAddresses } = this.#importsOf(code, library.memoryBase, tableBase, () => exports)
    const exports: WebAssembly.Exports = new WebAssembly.Instance(code, imports).exports
    for (const [name, place] of functions) table.set(place, exports[name])
    for (const [name, address] of ownAddresses)
      address.value =
        functions.get(name) ?? library.memoryBase + ((exports[name] as WebAssembly.Global).value as number)
    mirror.fill(undefined, tableBase, end)
    this.#linked.push({ library, functions, ownAddresses, end })
    return exports
  }

  /**
   * A library imports each symbol from the interpreter, from an earlier library, or else from itself. NumPy's libraries
   * share their floating-point error flags in this way. `ownAddresses` can be set only once the library is instantiated.
   */
  #importsOf(
    code: WebAssembly.Module,
    memoryBase: number,
    tableBase: number,
    exports: () => WebAssembly.Exports,
  ): { imports: WebAssembly.Imports; ownAddresses: Map<string, WebAssembly.Global> } {
    const imports: WebAssembly.Imports = { env: { __memory_base: memoryBase, __table_base: tableBase } }
    const own = new Set(WebAssembly.Module.exports(code).map(({ name }) => name))
    const ownAddresses = new Map<string, WebAssembly.Global>()
    const resolve = (name: string, isAddress: boolean): WebAssembly.ImportValue => {
      const { sym } = this.#module.resolveGlobalSymbol(name)
      const found = isAddress ? (sym ? this.#module.GOT[name] : this.#earlierAddress(name)) : sym
      if (found) return found
      if (!own.has(name)) throw new Error(`the sandbox's interpreter has no ${name}`)
      if (!isAddress) return (...args: unknown[]) => (exports()[name] as (...args: unknown[]) => unknown)(...args)
      const address = ownAddresses.get(name) ?? new WebAssembly.Global({ value: 'i32', mutable: true })
      ownAddresses.set(name, address)
      return address
    }
    for (const { module, name } of WebAssembly.Module.imports(code))
      (imports[module] ??= {})[name] ??= resolve(name, module.startsWith('GOT.'))
    return { imports, ownAddresses }
  }

  #earlierAddress(name: string): WebAssembly.Global | undefined {
    return this.#linked.find(({ ownAddresses }) => ownAddresses.has(name))?.ownAddresses.get(name)
  }
}

const isSame = (one: Library, other: Library | undefined): boolean =>
  one.path === other?.path && one.handle === other.handle && one.memoryBase === other.memoryBase
