import type { EmscriptenModule } from './image.ts'

/**
 * Pyodide keeps the JavaScript values that Python uses in a table outside the interpreter's memory. The memory records
 * which places of the table are taken. The table only grows, one place at a time. So memory that is copied to an
 * interpreter with a shorter table could refer to places that do not exist there.
 */
interface ReferenceTable {
  __hiwire_get(index: number): unknown
  __hiwire_set(index: number, value: unknown): number
}

const tableOf = (module: EmscriptenModule): ReferenceTable => module as unknown as ReferenceTable

/**
 * The length of the table. It has to be searched for, because no function returns it and reading past the end traps.
 */
export function proxyTableLength(module: EmscriptenModule): number {
  let [there, past] = [0, 1024]
  while (isThere(module, past)) [there, past] = [past, past * 2]
  while (past - there > 1) {
    const middle = (there + past) >> 1
    if (isThere(module, middle)) there = middle
    else past = middle
  }
  return past
}

/** Grows the table to at least this length. */
export function growProxyTable(module: EmscriptenModule, places: number): void {
  for (let index = proxyTableLength(module); index < places; index++) tableOf(module).__hiwire_set(index, null)
}

function isThere(module: EmscriptenModule, index: number): boolean {
  try {
    tableOf(module).__hiwire_get(index)
    return true
  } catch {
    return false
  }
}

type Places = Map<unknown, number>

/**
 * Pyodide's index from JavaScript values to their places in the table. It removes a value when Python drops it, which
 * never happens for a process whose memory is reset. The index would then keep that process alive, and everything that
 * it refers to.
 */
export class ProxyIndex {
  #places: Places | null = null

  /** Wraps the function by which C code adds a value. Pyodide has no other way to the index. */
  watch(env: WebAssembly.ModuleImports): void {
    env['__hiwire_deduplicate_set'] = (places: Places, value: unknown, place: number) => {
      this.#places = places.set(value, place)
    }
  }

  /** Returns a function that removes the values which are added from now on. */
  mark(): () => void {
    const before = new Set(this.#places?.keys())
    return () => {
      for (const value of this.#places?.keys() ?? []) if (!before.has(value)) this.#places!.delete(value)
    }
  }
}
