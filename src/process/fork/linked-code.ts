import type { EmscriptenModule } from '../image.ts'

interface Library {
  name: string
  /** Emscripten keeps a library that it could not find as 'loading', even for the interpreter's later programs. */
  exports: Record<string, unknown> | 'loading'
}

type Exported = (() => unknown) & { sig?: string }

/** The parts of Emscripten's dynamic linker that only this file uses. */
interface Linker {
  wasmTable: WebAssembly.Table
  LDSO: { loadedLibsByName: Record<string, Library>; loadedLibsByHandle: Record<number, Library> }
  getFunctionAddress(exported: Exported): number
  addFunction(exported: Exported, signature?: string): number
}

/**
 * Gives the functions that a parent has looked up (`dlsym`) the same addresses in its child. An address is a place in
 * a table outside the memory. `from`: the first place that may differ.
 *
 * Returns 'taken' if an earlier program of the child has used one of the places for another function, and 'lacking' if
 * the parent has loaded a library that the child has not.
 */
export function copyLinks(
  parentModule: EmscriptenModule,
  childModule: EmscriptenModule,
  from: number,
): 'copied' | 'taken' | 'lacking' {
  const [parent, child] = [parentModule, childModule] as unknown as [Linker, Linker]
  const libraries = child.LDSO.loadedLibsByName
  const loaded = Object.values(parent.LDSO.loadedLibsByName).filter(({ exports }) => exports !== 'loading')
  if (loaded.some(({ name }) => !libraries[name])) return 'lacking'
  for (const [handle, { name }] of Object.entries(parent.LDSO.loadedLibsByHandle))
    if (libraries[name]) child.LDSO.loadedLibsByHandle[Number(handle)] = libraries[name]
  const wanted = new Map<number, Exported>()
  for (const { name, exports } of parent.wasmTable.length > from ? loaded : []) {
    for (const [symbol, exported] of Object.entries(exports)) {
      const place = typeof exported === 'function' ? parent.getFunctionAddress(exported as Exported) : 0
      if (place >= from) wanted.set(place, (libraries[name]!.exports as Record<string, Exported>)[symbol]!)
    }
  }
  for (const [place, exported] of [...wanted].sort(([a], [b]) => a - b)) {
    if (child.getFunctionAddress(exported) === place) continue
    if (child.wasmTable.length > place || child.getFunctionAddress(exported) !== 0) return 'taken'
    child.wasmTable.grow(place - child.wasmTable.length)
    if (child.addFunction(exported, exported.sig) !== place) return 'taken'
  }
  return 'copied'
}
