/**
 * PostgreSQL handles its errors with setjmp and longjmp. Emscripten implements them with JavaScript functions
 * (`invoke_*`) between two functions of the program, and a stack with JavaScript on it cannot be suspended. WebAssembly
 * functions take their place here.
 */
type Type = 'i' | 'j' | 'f' | 'd'
const TYPE: Record<Type, number> = { i: 0x7f, j: 0x7e, f: 0x7d, d: 0x7c }
const ZERO: Record<Type, number[]> = {
  i: [0x41, 0],
  j: [0x42, 0],
  f: [0x43, 0, 0, 0, 0],
  d: [0x44, 0, 0, 0, 0, 0, 0, 0, 0],
}
const OP = {
  getLocal: 0x20,
  setLocal: 0x21,
  constant: 0x41,
  call: 0x10,
  callIndirect: 0x11,
  throw: 0x08,
  try: 0x06,
  catch: 0x07,
  end: 0x0b,
}

function unsigned(n: number): number[] {
  const out: number[] = []
  do {
    out.push((n & 127) | (n > 127 ? 128 : 0))
    n >>>= 7
  } while (n)
  return out
}

function signed(n: number): number[] {
  const out: number[] = []
  for (;;) {
    const low = n & 127
    n >>= 7
    if (n === (low & 64 ? -1 : 0)) return [...out, low]
    out.push(low | 128)
  }
}

const list = (items: number[][]): number[] => [...unsigned(items.length), ...items.flat()]
const name = (text: string): number[] => list([...text].map((letter) => [letter.charCodeAt(0)]))
const section = (id: number, items: number[][]): number[] => {
  const body = list(items)
  return [id, ...unsigned(body.length), ...body]
}
const code = (locals: number[][], ...ops: number[][]): number[] => {
  const body = [...list(locals), ...ops.flat(), OP.end]
  return [...unsigned(body.length), ...body]
}
const type = (params: Type[], result: string): number[] => [
  0x60,
  ...list(params.map((each) => [TYPE[each]])),
  ...list(result === 'v' ? [] : [[TYPE[result as Type]]]),
]
const getLocals = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, i) => [OP.getLocal, ...unsigned(from + i)]).flat()
const compile = (...sections: number[][]): WebAssembly.Module =>
  new WebAssembly.Module(new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, ...sections.flat()]))

/** What the program exports for its setjmp. */
export interface SetjmpExports {
  __indirect_function_table: WebAssembly.Table
  emscripten_stack_get_current(): number
  _emscripten_stack_restore(stack: number): void
  setThrew(threw: number, value: number): void
}

export interface Invokers {
  /** The imports `invoke_*`, and `_emscripten_throw_longjmp` under the name `longjmp`. */
  functions: Record<string, WebAssembly.ExportValue>
  /** Connects them with the program, which can only be instantiated with them. */
  bind(program: SetjmpExports): void
}

export interface CompiledInvokers {
  names: string[]
  outer: WebAssembly.Module
  inner: WebAssembly.Module
}

/** `names`: such as invoke_vii, with the type of the result first. */
export function compileInvokers(names: string[]): CompiledInvokers {
  const signatures = names.map((each) => [...each.slice('invoke_'.length)] as [string, ...Type[]])
  const outerType = (k: number): number[] => unsigned(1 + 2 * k),
    innerType = (k: number): number[] => unsigned(2 + 2 * k),
    own = 1 + 2 * names.length
  const types = section(1, [
    type([], 'v'),
    ...signatures.flatMap(([result, ...params]) => [type(['i', ...params], result), type(params, result)]),
    type([], 'i'),
    type(['i'], 'v'),
    type(['i', 'i'], 'v'),
  ])
  // The program imports these. They pass each call on, through a table, to those below.
  const outer = compile(
    types,
    section(2, [[...name('e'), ...name('tag'), 4, 0, 0]]),
    section(3, [...names.map((_, k) => outerType(k)), [0]]),
    section(4, [[0x70, 0, ...unsigned(names.length)]]),
    section(7, [
      ...names.map((each, k) => [...name(each), 0, ...unsigned(k)]),
      [...name('longjmp'), 0, ...unsigned(names.length)],
      [...name('work'), 1, 0],
    ]),
    section(10, [
      ...signatures.map((signature, k) =>
        code([], getLocals(0, signature.length), [OP.constant, ...signed(k), OP.callIndirect, ...outerType(k), 0]),
      ),
      code([], [OP.throw, 0]),
    ]),
  )
  // These call a function of the program, and catch a longjmp: try { table[index](...) } catch { restore(stack);
  // setThrew(1, 0) }.
  const inner = compile(
    types,
    section(2, [
      [...name('e'), ...name('table'), 1, 0x70, 0, 0],
      [...name('e'), ...name('tag'), 4, 0, 0],
      ...['save', 'restore', 'threw'].map((each, i) => [...name('e'), ...name(each), 0, ...unsigned(own + i)]),
    ]),
    section(
      3,
      names.map((_, k) => outerType(k)),
    ),
    section(
      7,
      names.map((each, k) => [...name(each), 0, ...unsigned(k + 3)]),
    ),
    section(
      10,
      signatures.map((signature, k) => {
        const [result] = signature,
          stack = unsigned(signature.length)
        return code(
          [[1, TYPE.i]],
          [OP.call, 0, OP.setLocal, ...stack],
          [
            OP.try,
            result === 'v' ? 0x40 : TYPE[result as Type],
            ...getLocals(1, signature.length),
            OP.getLocal,
            0,
            OP.callIndirect,
            ...innerType(k),
            0,
          ],
          [
            OP.catch,
            0,
            OP.getLocal,
            ...stack,
            OP.call,
            1,
            OP.constant,
            1,
            OP.constant,
            0,
            OP.call,
            2,
            ...(result === 'v' ? [] : ZERO[result as Type]),
            OP.end,
          ],
        )
      }),
    ),
  )
  return { names, outer, inner }
}

/** `tag`: one for the program and all of its libraries. */
export function makeInvokers({ names, outer, inner }: CompiledInvokers, tag: WebAssembly.Tag): Invokers {
  const functions = new WebAssembly.Instance(outer, { e: { tag: tag as unknown as WebAssembly.ImportValue } }).exports
  return {
    functions,
    bind(program) {
      const { exports } = new WebAssembly.Instance(inner, {
        e: {
          table: program.__indirect_function_table,
          tag: tag as unknown as WebAssembly.ImportValue,
          save: program.emscripten_stack_get_current,
          restore: program._emscripten_stack_restore,
          threw: program.setThrew,
        },
      })
      names.forEach((each, k) => {
        ;(functions['work'] as WebAssembly.Table).set(k, exports[each])
      })
    },
  }
}

/** Makes a function (i32, i32) -> i32 for a program's table out of one in JavaScript. */
export function toWasmFunction(answer: (a: number, b: number) => number): WebAssembly.ExportValue {
  const door = compile(
    section(1, [type(['i', 'i'], 'i')]),
    section(2, [[...name('e'), ...name('f'), 0, 0]]),
    section(7, [[...name('f'), 0, 0]]),
  )
  return new WebAssembly.Instance(door, { e: { f: answer } }).exports['f']!
}
