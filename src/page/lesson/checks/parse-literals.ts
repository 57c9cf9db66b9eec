/** A JSON value. Strings, numbers, booleans and null are kept as their JSON text, so that no digit is lost. */
export type Value = string | Value[] | Map<string, Value>

const TOKEN = /\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|[A-Za-z]+|[{}[\](),:])/y
const WORDS = new Map(
  Object.entries({ True: 'true', False: 'false', None: 'null', true: 'true', false: 'false', null: 'null' }),
)
const ESCAPES: Record<string, string> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' }
const CLOSING: Record<string, string> = { '{': '}', '[': ']', '(': ')' }
const MAX_DEPTH = 50

/**
 * Reads the object or list that begins at `from`, written in JSON or as Python prints it. Returns null if there is
 * none, or if it is incomplete.
 */
export function readLiteral(text: string, from: number): { value: Value; to: number } | null {
  if (text[from] !== '{' && text[from] !== '[') return null
  let at = from
  const next = (): string => {
    TOKEN.lastIndex = at
    const token = TOKEN.exec(text)?.[1] ?? ''
    if (token !== '') at = TOKEN.lastIndex
    return token
  }
  const read = (token: string, depth: number): Value | null => {
    if (!/^[{[(]$/.test(token)) return atomOf(token)
    if (depth > MAX_DEPTH) return null
    const items = token === '{' ? new Map<string, Value>() : ([] as Value[])
    for (let first = next(); first !== CLOSING[token];) {
      const item = read(first, depth + 1)
      if (item === null) return null
      if (Array.isArray(items)) items.push(item)
      else {
        const value = typeof item === 'string' && next() === ':' ? read(next(), depth + 1) : null
        if (value === null) return null
        items.set(item as string, value)
      }
      first = next()
      if (first === ',') first = next()
      else if (first !== CLOSING[token]) return null
    }
    return items
  }
  const value = read(next(), 0)
  return value === null ? null : { value, to: at }
}

function atomOf(token: string): string | null {
  if (/^-?\d/.test(token)) return token
  if (!/^["']/.test(token)) return WORDS.get(token) ?? null
  const unescaped = token
    .slice(1, -1)
    .replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5}|.)/g, (_, code: string) =>
      code.length > 1 ? String.fromCodePoint(parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
    )
  return JSON.stringify(unescaped)
}

/** Writes a value as JSON on one line. */
export function formatJsonLine(value: Value): string {
  if (typeof value === 'string') return value
  if (Array.isArray(value)) return `[${value.map(formatJsonLine).join(', ')}]`
  return `{${[...value].map(([key, item]) => `${key}: ${formatJsonLine(item)}`).join(', ')}}`
}

/** Compares as Python does: the order of keys does not matter, and 1.0 equals 1. */
export function isEqual(a: Value | undefined, b: Value | undefined): boolean {
  if (typeof a === 'string' && typeof b === 'string')
    return a === b || a.replace(/\.0+$/, '') === b.replace(/\.0+$/, '')
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => isEqual(item, b[i]))
  if (!(a instanceof Map && b instanceof Map)) return false
  return a.size === b.size && [...a].every(([key, item]) => isEqual(item, b.get(key)))
}
