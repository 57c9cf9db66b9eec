import type { EmscriptenModule } from './image.ts'
import { LOOPS, type LoopName } from './int32-loops.ts'

/**
 * One of NumPy's loops with results of type int32. `place`: its place in the function table. `report`: the address of
 * the Python function to call if a result does not fit (python/faultline/packages/numpy_integers.py).
 */
export interface WatchedLoop {
  name: LoopName
  place: number
  report: number
}

type Loop = (...args: number[]) => number | undefined

/** The parts of Emscripten and CPython that are used here, as of Pyodide 314.0.7. */
interface Runtime extends EmscriptenModule {
  wasmTable: WebAssembly.Table
  convertJsFunctionToWasm(call: Loop, signature: string): Loop
  _PyGILState_Ensure(): number
  _PyGILState_Release(state: number): void
  _PyObject_CallNoArgs(callable: number): number
  _Py_DecRef(object: number): void
}

/**
 * [P13] NumPy's default integer has 32 bits in the sandbox and 64 on Linux, and its arrays overflow silently. This puts
 * a check before each loop that can overflow. The loops themselves, and so the results, remain NumPy's.
 */
export class OverflowWatch {
  readonly #module: Runtime
  #watched: { loop: WatchedLoop; original: Loop }[] = []

  constructor(module: EmscriptenModule) {
    this.#module = module as Runtime
  }

  get loops(): WatchedLoop[] {
    return this.#watched.map(({ loop }) => loop)
  }

  add(loop: WatchedLoop): void {
    const module = this.#module
    const { signature, overflows } = LOOPS[loop.name]
    const original = module.wasmTable.get(loop.place) as Loop
    const checked: Loop = (...args) => {
      if (overflows(new DataView(module.memory.buffer), args)) this.#call(loop.report)
      return original(...args)
    }
    module.wasmTable.set(loop.place, module.convertJsFunctionToWasm(checked, signature))
    this.#watched.push({ loop, original })
  }

  clear(): void {
    for (const { loop, original } of this.#watched.reverse()) this.#module.wasmTable.set(loop.place, original)
    this.#watched = []
  }

  /** NumPy releases the interpreter's lock during long loops. */
  #call(callable: number): void {
    const module = this.#module
    const state = module._PyGILState_Ensure()
    module._Py_DecRef(module._PyObject_CallNoArgs(callable))
    module._PyGILState_Release(state)
  }
}
