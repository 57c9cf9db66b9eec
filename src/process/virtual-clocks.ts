/**
 * The platform boundary: WebAssembly code reads the process's virtual clocks and entropy (SPEC T2, T3). Emscripten
 * looks up Date.now, performance.now and crypto.getRandomValues at each call. Replacing them in this realm is therefore
 * enough for time.*, datetime, os.urandom, uuid4, secrets and native extensions.
 *
 * The boundary also removes FinalizationRegistry, which would act at unpredictable times: it drops Python references
 * whenever JavaScript's garbage collector happens to run. After memory is restored, it would also drop references that
 * no longer exist.
 */
export interface Platform {
  /** Sets the clocks for the process that runs next, in milliseconds with fractions. */
  set(wallMs: number, monotonicMs: number): void
  /** Sets the source of entropy for the process that runs next. */
  entropy(fill: (bytes: Uint8Array) => void): void
  /**
   * Sets clocks and entropy to zero while no process runs, so that an interpreter made meanwhile is identical to any
   * other.
   */
  rest(): void
  /** The host's real monotonic clock in ms. Used for pacing and watchdogs, never for anything that a run can see. */
  readonly realNow: () => number
}

let installed: Platform | null = null

/** The globals whose clocks the boundary sets. It also gives them their `crypto` and `FinalizationRegistry`. */
interface Globals {
  Date: { now(): number }
  performance: { now(): number }
  FinalizationRegistry?: unknown
}

/** Only the first call installs anything. `globals`: what the interpreter's JavaScript sees in place of the realm's. */
export function installPlatform(globals: Globals = globalThis): Platform {
  if (installed) return installed
  const realPerformanceNow = performance.now.bind(performance)
  let wall = 0
  let monotonic = 0
  const zeros = (bytes: Uint8Array): void => {
    bytes.fill(0)
  }
  let fill = zeros

  globals.Date.now = () => wall
  globals.performance.now = () => monotonic
  const getRandomValues = <T extends ArrayBufferView>(array: T): T => {
    fill(new Uint8Array(array.buffer, array.byteOffset, array.byteLength))
    return array
  }
  Object.defineProperty(globals, 'crypto', {
    configurable: true,
    enumerable: true,
    value: Object.freeze({ getRandomValues, randomFillSync: getRandomValues }),
  })
  replaceNodeEntropy(getRandomValues)
  refuseShell()
  globals.FinalizationRegistry = class {
    readonly [Symbol.toStringTag] = 'FinalizationRegistry'
    register(): void {}
    unregister(): boolean {
      return false
    }
  }

  installed = {
    set(wallMs, monotonicMs) {
      wall = wallMs
      monotonic = monotonicMs
    },
    entropy(next) {
      fill = next
    },
    rest() {
      wall = 0
      monotonic = 0
      fill = zeros
    },
    realNow: realPerformanceNow,
  }
  return installed
}

/** On Node, Emscripten uses node:crypto instead, through the module object that this whole thread shares. */
function replaceNodeEntropy(fill: (bytes: Uint8Array) => Uint8Array): void {
  const node = (globalThis as { process?: { getBuiltinModule?(name: string): object } }).process
  if (node?.getBuiltinModule) Object.assign(node.getBuiltinModule('node:crypto'), { randomFillSync: fill })
}

/**
 * On Node, Emscripten passes os.system to a real shell of the host. Here there is no shell, so the answer is 127, as in
 * a container without one. (The process's permissions prevent the call in any case; this turns a crash into an answer.)
 */
function refuseShell(): void {
  const node = (globalThis as { process?: { getBuiltinModule?(name: string): object } }).process
  if (node?.getBuiltinModule)
    Object.assign(node.getBuiltinModule('node:child_process'), { spawnSync: () => ({ status: 127 }) })
}
