import { getErrorMessage } from '../../lib/error-message.ts'
import { compileInvokers, makeInvokers, type SetjmpExports } from './setjmp.ts'
import type { SystemCalls } from './system-calls.ts'

/** Functions that only the libraries for other encodings than UTF-8 need. */
const CONVERTS =
  /^(LocalToUtf|UtfToLocal|report_invalid_encoding|report_untranslatable_char|check_encoding_conversion_args)$/

/**
 * The libraries that the program loads while it runs (dlopen): PL/pgSQL, dictionaries, conversions of encodings,
 * extensions. This is Emscripten's dynamic linking: a library is a WebAssembly module that shares the program's memory
 * and table.
 */
interface Library {
  path: string
  /** Its file. The compiled module is looked up by it, so that a library is plain data. */
  bytes: Uint8Array
  memoryBase: number
  tableBase: number
}

/** What must be done again, in this order, in a copy of the process: the places of the table are in its memory. */
type Step = { load: Library } | { place: string; of: Library | null }

/** What a process has loaded until now. */
export interface LoadedLibraries {
  steps: readonly Step[]
  handles: ReadonlyMap<number, Library>
}

type Exports = Record<string, WebAssembly.ExportValue>
interface LinkExports extends SetjmpExports {
  __stack_pointer: WebAssembly.Global
  emscripten_builtin_memalign(alignment: number, size: number): number
  __dl_seterr(message: number, rest: number): void
  malloc(size: number): number
}

/** Modules by the bytes from which they were compiled: all processes, and all later servers, use the same. */
const compiled = new WeakMap<ArrayBufferLike, Map<number, WebAssembly.Module>>()

function compile(bytes: Uint8Array): WebAssembly.Module {
  let known = compiled.get(bytes.buffer)
  if (!known) compiled.set(bytes.buffer, (known = new Map()))
  let module = known.get(bytes.byteOffset)
  if (!module) known.set(bytes.byteOffset, (module = new WebAssembly.Module(bytes as Uint8Array<ArrayBuffer>)))
  return module
}

/** Where the fields of Emscripten's `struct dso` are. */
const DSO = { hasMemory: 8, memory: 12, memorySize: 16, table: 20, tableSize: 24, name: 36 }

export class Libraries {
  readonly #system: SystemCalls
  readonly #main: Exports & LinkExports
  readonly #tag: WebAssembly.Tag
  readonly #steps: Step[] = []
  readonly #exports = new Map<Library, Exports>()
  readonly #handles = new Map<number, Library>()
  /** Places in the table, by function. */
  readonly #places = new Map<unknown, number>()

  constructor(system: SystemCalls, main: Exports & LinkExports, tag: WebAssembly.Tag) {
    this.#system = system
    this.#main = main
    this.#tag = tag
  }

  /** Loads what another process has loaded. The memory of both becomes the same afterwards. */
  follow({ steps, handles }: LoadedLibraries): void {
    for (const step of steps) {
      if ('load' in step) this.#link(step.load)
      else this.#place(step.place, step.of)
    }
    for (const [handle, library] of handles) this.#handles.set(handle, library)
  }

  get loaded(): LoadedLibraries {
    return { steps: [...this.#steps], handles: new Map(this.#handles) }
  }

  readonly imports: Record<string, (...args: never[]) => number> = {
    _dlopen_js: (handle: number) => {
      const path = this.#system.text(handle + DSO.name)
      try {
        const file = this.#system.machine.disk.get(path)
        if (!('bytes' in file)) throw new Error('a folder')
        const { memory, memoryAlignment, table } = sizes(compile(file.bytes))
        const memoryBase = memory ? this.#main.emscripten_builtin_memalign(Math.max(16, memoryAlignment), memory) : 0
        this.#system.bytes.fill(0, memoryBase, memoryBase + memory)
        const library: Library = {
          path,
          bytes: file.bytes,
          memoryBase,
          tableBase: table ? this.#main.__indirect_function_table.length : 0,
        }
        this.#system.bytes[handle + DSO.hasMemory] = 1
        for (const [at, value] of [
          [DSO.memory, memoryBase],
          [DSO.memorySize, memory],
          [DSO.table, library.tableBase],
          [DSO.tableSize, table],
        ] as const)
          this.#system.view.setUint32(handle + at, value, true)
        const exports = this.#link(library)
        this.#handles.set(handle, library)
        call(exports, '__wasm_apply_data_relocs')
        call(exports, '__wasm_call_ctors')
        return 1
      } catch (error) {
        this.#fail(`could not load ${path}: ${getErrorMessage(error)}`)
        return 0
      }
    },
    _dlsym_js: (handle: number, symbol: number) => {
      const library = this.#handles.get(handle),
        name = this.#system.text(symbol)
      const found = library && this.#exports.get(library)![name]
      if (typeof found === 'function') return this.#place(name, library!)
      if (found instanceof WebAssembly.Global) return (found.value as number) + library!.memoryBase
      this.#fail(`undefined symbol: ${name}`)
      return 0
    },
  }

  #fail(message: string): void {
    const at = this.#main.malloc(4 * message.length + 1)
    this.#system.putText(at, message)
    this.#main.__dl_seterr(at, 0)
  }

  /** The place of an exported function in the table, for calls by address. */
  #place(name: string, of: Library | null): number {
    const found = of ? this.#exports.get(of)![name] : (this.#main as Exports)[name]
    const known = this.#places.get(found)
    if (known !== undefined) return known
    const place = this.#main.__indirect_function_table.grow(1, found)
    this.#places.set(found, place)
    this.#steps.push({ place: name, of })
    return place
  }

  #link(library: Library): Exports {
    const { memoryBase, tableBase } = library,
      module = compile(library.bytes),
      table = this.#main.__indirect_function_table
    const needed = WebAssembly.Module.imports(module),
      main = this.#main as Exports
    this.#steps.push({ load: library })
    const { table: tableSize } = sizes(module)
    if (tableSize) table.grow(tableSize)
    const invokers = makeInvokers(
      compileInvokers(needed.map(({ name }) => name).filter((name) => name.startsWith('invoke_'))),
      this.#tag,
    )
    invokers.bind(this.#main)
    const constant = (value: number): WebAssembly.Global =>
      new WebAssembly.Global({ value: 'i32', mutable: false }, value)
    const own: Record<string, WebAssembly.ImportValue> = {
      memory: this.#system.memory,
      __indirect_function_table: table,
      __stack_pointer: this.#main.__stack_pointer,
      __memory_base: constant(memoryBase),
      __table_base: constant(tableBase),
      setTempRet0: main['_emscripten_tempret_set']!,
      getTempRet0: main['_emscripten_tempret_get']!,
    }
    const addresses = new Map<string, WebAssembly.Global>()
    const imports: WebAssembly.Imports = { env: {}, 'GOT.mem': {}, 'GOT.func': {} }
    for (const { module: from, name } of needed) {
      if (from === 'env') {
        const found =
          own[name] ??
          invokers.functions[name] ??
          main[name] ??
          (this.#system.env[name] as WebAssembly.ImportValue | undefined)
        if (found === undefined)
          throw new Error(
            CONVERTS.test(name)
              ? "a lab's PostgreSQL cannot convert between encodings: use UTF8"
              : `this PostgreSQL lacks ${name}`,
          )
        imports['env']![name] = found
      } else {
        const address = new WebAssembly.Global({ value: 'i32', mutable: true }, 0)
        addresses.set(`${from}.${name}`, address)
        imports[from]![name] = address
      }
    }
    const { exports } = new WebAssembly.Instance(module, imports)
    this.#exports.set(library, exports)
    for (const [key, address] of addresses) {
      const name = key.slice(key.indexOf('.', 4) + 1),
        ofMain = main[name] !== undefined
      const found = main[name] ?? exports[name]
      if (typeof found === 'function') address.value = this.#place(name, ofMain ? null : library)
      else if (found instanceof WebAssembly.Global) address.value = (found.value as number) + (ofMain ? 0 : memoryBase)
    }
    return exports
  }
}

function call(exports: Exports, name: string): void {
  const found = exports[name]
  if (typeof found === 'function') (found as () => void)()
}

/** What a library needs of the memory and the table (custom section dylink.0). */
function sizes(module: WebAssembly.Module): { memory: number; memoryAlignment: number; table: number } {
  const [section] = WebAssembly.Module.customSections(module, 'dylink.0')
  const bytes = new Uint8Array(section!)
  let at = 0
  const number = (): number => {
    let n = 0,
      shift = 0,
      byte
    do {
      byte = bytes[at++]!
      n += (byte & 127) * 2 ** shift
      shift += 7
    } while (byte & 128)
    return n
  }
  while (at < bytes.length) {
    const kind = bytes[at++]!,
      length = number()
    if (kind === 1) {
      const memory = number(),
        alignment = number()
      return { memory, memoryAlignment: 2 ** alignment, table: number() }
    }
    at += length
  }
  return { memory: 0, memoryAlignment: 1, table: 0 }
}
