type Value = unknown

const NAME = /\s*([\w.:#/-]+)\s*=\s*/y
const QUOTED = /"((?:[^"\\]|\\[^])*)"\s*|'([^']*)'\s*/y
/** JSON without quotes around it is a text as well. */
const JSON_TEXT = /\{\s*"[^]*\}/y
const PLAIN = { top: /[^,]*/y, inner: /[^,\]}]*/y }
const COMMA = /\s*,\s*/y
/** A comma between two values of one name. */
const COMMA_IN_VALUES = /\s*,(?!\s*[\w.:#/-]+\s*=)\s*/y

/**
 * Reads a structure in the short form of AWS's command: `Name=value,Other={Inner=[a,b]}`. `typed` says what a text of
 * this name stands for. Source: https://docs.aws.amazon.com/cli/latest/userguide/cli-usage-shorthand.html. Throws a
 * SyntaxError.
 */
export function readShorthand(text: string, typed: (name: string, text: string) => unknown): Record<string, Value> {
  let at = 0
  const next = (pattern: RegExp): string | null => {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (!found) return null
    at = pattern.lastIndex
    return found[1] ?? found[2] ?? found[0]
  }
  const need = (pattern: RegExp, what: string): string => {
    const found = next(pattern)
    if (found === null) throw new SyntaxError(`there is no ${what} at "${text.slice(at, at + 20)}" in ${text}`)
    return found
  }
  const structure = (depth: number): Record<string, Value> => {
    const pairs: [string, Value][] = []
    do {
      const name = need(NAME, 'NAME=')
      const values = [value(name, depth)]
      while (next(COMMA_IN_VALUES) !== null) values.push(value(name, depth))
      pairs.push([name, values.length > 1 ? values : values[0]])
    } while (next(COMMA) !== null)
    return Object.fromEntries(pairs)
  }
  const value = (name: string, depth: number): Value => {
    if (depth > MAX_DEPTH) throw new SyntaxError(`more than ${MAX_DEPTH} structures are nested in one another`)
    const quoted = next(QUOTED)
    if (quoted !== null) return typed(name, quoted.replaceAll('\\"', '"'))
    const json = depth === 0 ? next(JSON_TEXT) : null
    if (json !== null) return typed(name, json)
    if (next(/\{/y) !== null) {
      const inner = structure(depth + 1)
      need(/\s*\}/y, '}')
      return inner
    }
    if (next(/\[/y) === null) return typed(name, next(depth === 0 ? PLAIN.top : PLAIN.inner)!.trim())
    const items: Value[] = []
    if (next(/\s*\]/y) !== null) return items
    do items.push(value(name, depth + 1))
    while (next(COMMA) !== null)
    need(/\s*\]/y, ']')
    return items
  }
  const read = structure(0)
  need(/\s*$/y, 'comma')
  return read
}

const MAX_DEPTH = 20
