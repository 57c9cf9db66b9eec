/**
 * [Y7] Keeps V8 from optimising Ruff's largest functions (decision 14). Whenever a function returns, V8 counts the size
 * of its code as work done, so a large one seems hot after a few calls. Each is therefore changed to throw its result
 * to a small function, which returns it. The instructions for exceptions are the legacy ones, as in Pyodide.
 *
 * The binary format: https://webassembly.github.io/spec/core/binary/
 */

/** The bytes of code from which a function counts as large. */
const LARGE = 100_000

const SECTION = { type: 1, function: 3, memory: 5, code: 10, tag: 13 }
const OP = { block: 0x02, try: 0x06, catch: 0x07, throw: 0x08, end: 0x0b, return: 0x0f, call: 0x10, localGet: 0x20 }
const [FUNCTION_TYPE, HEADER_BYTES] = [0x60, 8]
const NOTHING = new Uint8Array()

class Reader {
  readonly bytes: Uint8Array
  at = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length
  }

  take(length: number): Uint8Array {
    return this.bytes.subarray(this.at, (this.at += length))
  }

  /** An unsigned LEB128. It also skips a signed one. */
  number(): number {
    for (let [value, scale] = [0, 1]; ; scale *= 128) {
      const byte = this.bytes[this.at++]!
      value += (byte & 127) * scale
      if (!(byte & 128)) return value
    }
  }

  /** Bytes that follow their length. */
  sized(): Uint8Array {
    return this.take(this.number())
  }

  list<T>(read: (reader: Reader) => T): T[] {
    return Array.from({ length: this.number() }, () => read(this))
  }
}

type Part = number | Uint8Array
const join = (parts: Part[]): Uint8Array =>
  Buffer.concat(parts.map((part) => (typeof part === 'number' ? Uint8Array.of(part) : part)))
const leb = (value: number): Uint8Array => join(value < 128 ? [value] : [(value & 127) | 128, leb(value >>> 7)])
const sized = (bytes: Uint8Array): Uint8Array => join([leb(bytes.length), bytes])
const list = (items: Uint8Array[]): Uint8Array => join([leb(items.length), ...items])

/** Reads an instruction, and returns its opcode. Throws for one that Ruff's large functions did not have so far. */
function readInstruction(code: Reader): number {
  const [op = 0] = code.take(1)
  const within = (first: number, last: number): boolean => op >= first && op <= last
  const skip = (numbers: number): void => void Array.from({ length: numbers }, () => code.number())
  // Blocks, branches, calls, variables, the memory's size and integer constants.
  if (within(0x02, 0x04) || within(0x0c, 0x0d) || op === OP.call || within(0x20, 0x26) || within(0x3f, 0x42)) skip(1)
  // br_table.
  else if (op === 0x0e) skip(code.number() + 1)
  // call_indirect, loads and stores.
  else if (op === 0x11 || within(0x28, 0x3e)) skip(2)
  // Constant floats.
  else if (within(0x43, 0x44)) code.take(op === 0x43 ? 4 : 8)
  // Saturating conversions, memory.copy and memory.fill.
  else if (op === 0xfc) skip([0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1][code.number()] ?? unknown(op))
  else if (!(op <= 0x01 || [0x05, OP.end, OP.return, 0x1a, 0x1b].includes(op) || within(0x45, 0xc4))) unknown(op)
  return op
}

function unknown(op: number): never {
  throw new Error(`Ruff has an instruction that tools/sandbox/ruff.ts does not know: 0x${op.toString(16)}`)
}

/** Returns a function's body that throws `tag` wherever it returned. A block takes the branches to its end. */
function throwInsteadOfReturn(body: Uint8Array, result: Uint8Array, tag: Uint8Array): Uint8Array {
  const code = new Reader(body)
  code.list((locals) => [locals.number(), locals.take(1)])
  const parts: Part[] = [body.subarray(0, code.at), OP.block, result]
  let from = code.at
  while (!code.isDone) {
    if (readInstruction(code) !== OP.return) continue
    parts.push(body.subarray(from, code.at - 1), OP.throw, tag)
    from = code.at
  }
  return join([...parts, body.subarray(from), OP.throw, tag, OP.end])
}

export function keepLargeFunctionsUnoptimised(wasm: Uint8Array): Uint8Array {
  const sections: [id: number, bytes: Uint8Array][] = []
  for (const file = new Reader(wasm.subarray(HEADER_BYTES)); !file.isDone;) sections.push([file.number(), file.sized()])
  const open = (wanted: number): Reader => new Reader(sections.find(([id]) => id === wanted)![1])
  const types = open(SECTION.type).list((type) => (type.take(1), { params: type.sized(), results: type.sized() }))
  const functions = open(SECTION.function).list((one) => one.number())
  const bodies = open(SECTION.code).list((one) => one.sized())
  const module = new WebAssembly.Module(wasm as Uint8Array<ArrayBuffer>)
  const imported = WebAssembly.Module.imports(module).filter(({ kind }) => kind === 'function')
  const tags: Uint8Array[] = []

  for (const [i, body] of [...bodies.entries()]) {
    if (body.length < LARGE) continue
    const { params, results } = types[functions[i]!]!
    const tag = leb(tags.length)
    tags.push(join([0, leb(types.length)]))
    types.push({ params: results, results: NOTHING })
    // The type of a block is a signed number, so a last byte of zero keeps it positive.
    const result = join([(types.length & 127) | 128, ((types.length >> 7) & 127) | 128, 0])
    types.push({ params: NOTHING, results })
    const call = [
      ...[...params.keys()].flatMap((n) => [OP.localGet, leb(n)]),
      OP.call,
      leb(imported.length + bodies.length),
    ]
    functions.push(functions[i]!)
    bodies.push(throwInsteadOfReturn(body, result, tag))
    bodies[i] = join([list([]), OP.try, result, ...call, OP.catch, tag, OP.end, OP.end])
  }

  const changed: Record<number, Uint8Array> = {
    [SECTION.type]: list(types.map(({ params, results }) => join([FUNCTION_TYPE, sized(params), sized(results)]))),
    [SECTION.function]: list(functions.map(leb)),
    [SECTION.code]: list(bodies.map(sized)),
  }
  sections.splice(sections.findIndex(([id]) => id === SECTION.memory) + 1, 0, [SECTION.tag, list(tags)])
  return join([wasm.subarray(0, HEADER_BYTES), ...sections.flatMap(([id, bytes]) => [id, sized(changed[id] ?? bytes)])])
}
