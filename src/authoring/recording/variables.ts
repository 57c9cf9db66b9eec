import { quotePython } from '../../lib/python-codegen.ts'

/** Python's keywords, and the names that a written check uses itself. */
const TAKEN =
  `and as assert async await break class continue def del elif else except finally for from global if import in
  is lambda nonlocal not or pass raise return try while with yield dict isinstance sorted
  draw expected fields lab pytest response responses statuses`.split(/\s+/)

const CONSTANTS: Record<string, string> = { true: 'True', false: 'False', null: 'None' }

/** The variables of a check that is being written, and the recorded values that they stand for. */
export class Variables {
  readonly #names = new Set(TAKEN)
  readonly #bound: { value: string | number; key: string; name: string }[] = []

  freeName(wanted: string): string {
    const words = wanted.toLowerCase().match(/[a-z\d]+/g) ?? ['value']
    const base = words.join('_').replace(/^\d/, '_$&')
    let name = base
    for (let number = 2; this.#names.has(name); number++) name = `${base}_${number}`
    this.#names.add(name)
    return name
  }

  /** From now on, the value is written as a variable, whose name this returns. */
  bind(key: string, value: string | number, wanted = key): string {
    const name = this.freeName(wanted)
    this.#bound.push({ key, value, name })
    return name
  }

  nameOf(value: unknown, key = ''): string | undefined {
    return this.#bound.findLast((one) => one.value === value && (typeof value === 'string' || one.key === key))?.name
  }

  /** Writes JSON data as Python. */
  python(value: unknown, key = ''): string {
    const name = this.nameOf(value, key)
    if (name !== undefined) return name
    if (Array.isArray(value)) return `[${value.map((one) => this.python(one)).join(', ')}]`
    if (typeof value !== 'object' || value === null) return CONSTANTS[JSON.stringify(value)] ?? JSON.stringify(value)
    const entries = Object.entries(value).map(([own, one]) => `${quotePython(own)}: ${this.python(one, own)}`)
    return `{${entries.join(', ')}}`
  }

  /** Writes the inside of an f-string, with variables for whole segments of a path, or words of a header. */
  inText(text: string): string {
    const segment = (word: string): string => {
      const bound = this.#bound.findLast(
        ({ value, key }) => String(value) === word && (typeof value === 'string' || /id$/i.test(key)),
      )
      return bound ? `{${bound.name}}` : quotePython(word).slice(1, -1).replaceAll(/[{}]/g, '$&$&')
    }
    const [, origin = '', rest = ''] = /^(\w+:\/\/[^/]*)?([^]*)$/.exec(text)!
    return quotePython(origin).slice(1, -1).replaceAll(/[{}]/g, '$&$&') + rest.replaceAll(/[^/?=& ]+/g, segment)
  }

  /** Writes a string, as an f-string if it has a variable. */
  text(text: string): string {
    const inside = this.inText(text)
    return inside.replaceAll(/\{\{|\}\}/g, '').includes('{') ? `f"${inside}"` : quotePython(text)
  }
}
