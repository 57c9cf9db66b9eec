import { ConfigError, type Directive } from './syntax.ts'

/** The arguments of directives, with nginx's messages for wrong ones. Source: https://nginx.org/en/docs/syntax.html */

export function requireArgs(directive: Directive, least: number, most = least): [string, string, ...string[]] {
  const { name, args } = directive
  if (args.length < least || args.length > most)
    throw new ConfigError(directive, `invalid number of arguments in "${name}" directive`)
  return args as [string, string, ...string[]]
}

export function requireBlock(directive: Directive): Directive[] {
  if (!directive.block) throw new ConfigError(directive, `directive "${directive.name}" has no opening "{"`)
  return directive.block
}

export function throwInvalidValue(directive: Directive): never {
  throw new ConfigError(directive, `"${directive.name}" directive invalid value`)
}

export function readFlagArg(directive: Directive): boolean {
  const [value] = requireArgs(directive, 1)
  if (/^(on|off)$/i.test(value)) return value.toLowerCase() === 'on'
  throw new ConfigError(
    directive,
    `invalid value "${value}" in "${directive.name}" directive, it must be "on" or "off"`,
  )
}

export const readCountArg = (directive: Directive, text = requireArgs(directive, 1)[0]): number =>
  /^\d{1,9}$/.test(text) ? Number(text) : throwInvalidValue(directive)

export function readSizeArg(directive: Directive): number {
  const [, digits, unit = ''] = /^(\d+)([kmg]?)$/i.exec(requireArgs(directive, 1)[0]) ?? throwInvalidValue(directive)
  return Number(digits) * 1024 ** (unit === '' ? 0 : 'kmg'.indexOf(unit.toLowerCase()) + 1)
}

const DAY = 86_400_000
const UNITS: Readonly<Record<string, number>> = {
  ms: 1,
  '': 1000,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: DAY,
  w: 7 * DAY,
  M: 30 * DAY,
  y: 365 * DAY,
}

/** A time such as `90`, `500ms` or `1h 30m` in milliseconds; null if it is none. */
export function parseNginxTime(text: string): number | null {
  let total = 0
  const rest = text.replace(/(\d{1,12})(ms|[smhdwMy]|$) */g, (_, digits: string, unit: string) => {
    total += Number(digits) * UNITS[unit]!
    return ''
  })
  return text === '' || rest !== '' ? null : total
}

/** No run lasts longer, and virtual time has to stay a safe integer. */
const MAX_TIME_MS = 30 * DAY

export const readTimeArg = (directive: Directive, text = requireArgs(directive, 1)[0]): number =>
  Math.min(parseNginxTime(text) ?? throwInvalidValue(directive), MAX_TIME_MS)
