import { formatFloat } from './floats.ts'
import { getGoTypeName, type Value } from './value.ts'

/** A value as Go prints it by itself. */
export function formatGoValue(value: Value): string {
  if (value === null) return '<no value>'
  if (typeof value === 'number') return formatFloat(value, 'g')
  if (value instanceof Map)
    return `map[${[...value]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, one]) => `${name}:${formatGoValue(one)}`)
      .join(' ')}]`
  if (Array.isArray(value)) return `[${value.map(formatGoValue).join(' ')}]`
  if (typeof value === 'object') return `{${Object.values(value).map(formatGoValue).join(' ')}}`
  return String(value)
}

const VERB = /%([-+# 0]*)(\d+)?(?:\.(\d+))?([a-zA-Z%])/g

/** Go's fmt.Sprintf for the values that templates have. Source: https://pkg.go.dev/fmt */
export function sprintf(format: string, values: readonly Value[]): string {
  let next = 0
  const text = format.replace(
    VERB,
    (_, flags: string, width: string | undefined, precision: string | undefined, verb: string) => {
      if (verb === '%') return '%'
      if (next >= values.length) return `%!${verb}(MISSING)`
      const value = values[next++]!
      const shown = formatted(value, verb, precision === undefined ? undefined : Number(precision), flags)
      return padded(
        shown ?? `%!${verb}(${getGoTypeName(value)}=${formatGoValue(value)})`,
        Number(width ?? 0),
        flags,
        typeof value === 'number' || typeof value === 'bigint',
      )
    },
  )
  const extra = values.slice(next).map((value) => `${getGoTypeName(value)}=${formatGoValue(value)}`)
  return extra.length === 0 ? text : `${text}%!(EXTRA ${extra.join(', ')})`
}

/** null: the verb is not for such a value. */
function formatted(value: Value, verb: string, precision: number | undefined, flags: string): string | null {
  const signed = (text: string): string => (flags.includes('+') && !/^[-+]/.test(text) ? `+${text}` : text)
  if (verb === 'v')
    return typeof value === 'number' && precision !== undefined
      ? signed(formatFloat(value, 'g', precision))
      : formatGoValue(value)
  if (typeof value === 'number') {
    const kind = verb.toLowerCase()
    return kind === 'e' || kind === 'f' || kind === 'g'
      ? signed(formatFloat(value, kind, precision ?? (kind === 'g' ? undefined : 6)))
      : null
  }
  if (typeof value === 'bigint')
    return verb === 'd'
      ? signed(String(value))
      : verb === 'x'
        ? value.toString(16)
        : verb === 'X'
          ? value.toString(16).toUpperCase()
          : null
  if (typeof value === 'boolean') return verb === 't' ? String(value) : null
  if (verb === 'q' && typeof value === 'string') return JSON.stringify(value)
  if (verb !== 's') return null
  const text = formatGoValue(value)
  return precision === undefined ? text : [...text].slice(0, precision).join('')
}

function padded(text: string, width: number, flags: string, isNumber: boolean): string {
  if (flags.includes('-')) return text.padEnd(width)
  const [, sign, digits] = /^([-+]?)(\d.*)$/.exec(text) ?? []
  return flags.includes('0') && isNumber && digits !== undefined
    ? sign + digits.padStart(width - sign!.length, '0')
    : text.padStart(width)
}
