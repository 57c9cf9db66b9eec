import { unzipSync } from 'fflate'
import { consumeBytesProxy, type BytesProxy } from './key-derivation.ts'

/**
 * Argon2's own C code in the sandbox image, compiled to WebAssembly. Its Python binding needs cffi, which is not
 * available here.
 */
const CODE = '_argon2_cffi_bindings/_ffi.wasm'
const PAGE = 65536
/** The memory layout: data, then the stack, then allocated memory. */
const DATA = 1024,
  STACK = 4 * PAGE
const TABLE = 128
/** The memory limit, a gigabyte. A browser would end a page that takes more. */
const MAX_PAGES = 16384

interface Argon2 {
  memory: WebAssembly.Memory
  /** Frees all allocated memory. */
  clear(): void
  malloc(size: number): number
  argon2_hash(
    time: number,
    memory: number,
    lanes: number,
    secret: number,
    secretLength: number,
    salt: number,
    saltLength: number,
    hash: number,
    hashLength: number,
    encoded: number,
    encodedLength: number,
    type: number,
    version: number,
  ): number
  /** Returns the address of the error's text. */
  argon2_error_message(error: number): number
}

function load(code: Uint8Array): Argon2 {
  const memory = new WebAssembly.Memory({ initial: STACK / PAGE, maximum: MAX_PAGES })
  let top = STACK
  const malloc = (size: number): number => {
    const at = top
    const end = Math.ceil((at + size) / 16) * 16
    const lacking = Math.ceil((end - memory.buffer.byteLength) / PAGE)
    try {
      if (lacking > 0) memory.grow(lacking)
    } catch {
      return 0
    }
    top = end
    return at
  }
  const number = (value: number, mutable = false) => new WebAssembly.Global({ value: 'i32', mutable }, value)
  const provided: Record<string, WebAssembly.ImportValue> = {
    memory,
    malloc,
    free: () => {},
    __stack_pointer: number(STACK, true),
    __memory_base: number(DATA),
    __table_base: number(1),
    __indirect_function_table: new WebAssembly.Table({ initial: TABLE, element: 'anyfunc' }),
  }
  const module = new WebAssembly.Module(code as BufferSource)
  const imports: WebAssembly.Imports = {}
  for (const { module: from, name, kind } of WebAssembly.Module.imports(module)) {
    // The value at address 0 is 0, so that the code does not wipe its memory. The other imports belong to the Python
    // binding.
    const value =
      (from === 'env' ? provided[name] : undefined) ??
      (kind === 'global'
        ? number(0, true)
        : () => {
            throw new Error(`Argon2 calls ${name}`)
          })
    ;(imports[from] ??= {})[name] = value
  }
  const exports = new WebAssembly.Instance(module, imports).exports as unknown as Argon2 & {
    __wasm_apply_data_relocs(): void
  }
  exports.__wasm_apply_data_relocs()
  return {
    memory,
    malloc,
    clear: () => {
      top = STACK
    },
    argon2_hash: exports.argon2_hash,
    argon2_error_message: exports.argon2_error_message,
  }
}

let loaded: Argon2 | null = null

/** The arguments from Python; `memory` is in KiB. */
export type Argon2Call = [
  secret: BytesProxy,
  salt: BytesProxy,
  time: number,
  memory: number,
  lanes: number,
  length: number,
  type: number,
  version: number,
]

/** Returns the hash, or the number of the error. `rare`: the archive that contains the code. */
export function argon2(
  rare: Uint8Array,
  ...[secretProxy, saltProxy, time, cost, lanes, length, type, version]: Argon2Call
): Uint8Array | number {
  const [secret, salt] = [consumeBytesProxy(secretProxy), consumeBytesProxy(saltProxy)]
  loaded ??= load(unzipSync(rare, { filter: (file) => file.name === CODE })[CODE]!)
  loaded.clear()
  const { memory, malloc } = loaded
  const place = (bytes: Uint8Array): number => {
    const at = malloc(bytes.length)
    new Uint8Array(memory.buffer).set(bytes, at)
    return at
  }
  const [secretAt, saltAt, hashAt] = [place(secret), place(salt), malloc(length)]
  const error = loaded.argon2_hash(
    time,
    cost,
    lanes,
    secretAt,
    secret.length,
    saltAt,
    salt.length,
    hashAt,
    length,
    0,
    0,
    type,
    version,
  )
  return error === 0 ? new Uint8Array(memory.buffer).slice(hashAt, hashAt + length) : error
}

/** The text for an error number of `argon2`. */
export function argon2Message(error: number): string {
  const { memory, argon2_error_message: textOf } = loaded!
  const from = new Uint8Array(memory.buffer).subarray(textOf(error))
  return new TextDecoder().decode(from.subarray(0, from.indexOf(0)))
}
