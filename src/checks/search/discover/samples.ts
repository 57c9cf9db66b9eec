import { isRecord } from '../../../lib/is-record.ts'
import { inRound } from '../../scenario/workload.ts'
import { toArrayOrEmpty, toSchemaNode, resolve, stringifyValue, type Node } from './operations.ts'
import { matchesSchemaPattern, generateMatchingText } from './pattern.ts'

/** Limits for a schema that refers to itself or asks for huge values. */
const MAX_DEPTH = 8
const MAX_VALUES = 1500
const MAX_LENGTH = 100

/** Satisfies the usual rules for passwords. */
export const PASSWORD = 'Faultline-2026-pw!'
const FORMATS = new Map([
  ['date', '2030-01-01'],
  ['date-time', '2030-01-01T12:00:00Z'],
  ['time', '12:00:00'],
  ['duration', 'PT1H'],
  ['ipv4', '192.0.2.1'],
  ['ipv6', '2001:db8::1'],
  ['hostname', 'example.com'],
  ['decimal', '10'],
  ['byte', 'dGVzdA=='],
])
/** Fields that mostly take any text, so that an example for them need not be followed. */
const FREE_TEXT = /name$|title|descr|text|content|body|message|comment|note|summary|subject|slug|sku|e_?mail/i
const FILLS_STOCK = /stock|available|balance|capacity|inventory|seats|credit/i

/** A number with placeholders, which JSON does not put in quotes. */
export class UnquotedNumber {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

/**
 * `rich`: texts are unique, and optional texts and references are given. `plain`: only what is required, with the
 * examples as they are. `numeric`: like `plain`, with 1 for what has no type.
 */
export type Style = 'rich' | 'plain' | 'numeric'

/** Returns the value for a field that comes from elsewhere, such as the id of something that has been created. */
export type Lookup = (name: string, schema: Node) => unknown

const numberOf = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined)
const typeOf = (schema: Node): unknown => [schema['type']].flat().find((name) => name !== 'null')
export const isNumeric = (schema: Node): boolean => typeOf(schema) === 'integer' || typeOf(schema) === 'number'

/** Makes simple values that the schemas of one request allow. */
export class Samples {
  /** The first text that no other request has. */
  mark: string | undefined
  readonly #description: unknown
  readonly #style: Style
  /** The operation's number, which keeps its values apart from those of others. */
  readonly #serial: number
  #left = MAX_VALUES

  constructor(description: unknown, style: Style, serial: number) {
    this.#description = description
    this.#style = style
    this.#serial = serial
  }

  /** Resolves references, merges allOf, and takes the first of anyOf or oneOf that is not null. */
  flat(given: unknown, depth = 0): Node {
    if (this.#left-- <= 0 || depth > MAX_DEPTH) return {}
    const { allOf, anyOf, oneOf, ...own } = resolve(this.#description, given)
    const choice = [...toArrayOrEmpty(anyOf), ...toArrayOrEmpty(oneOf)].find(
      (one) => toSchemaNode(one)['type'] !== 'null',
    )
    const parts = [...toArrayOrEmpty(allOf), ...(choice === undefined ? [] : [choice])].map((part) =>
      this.flat(part, depth + 1),
    )
    return [...parts, own].reduce((all, part) => ({
      ...all,
      ...part,
      ...('properties' in part && {
        properties: { ...toSchemaNode(all['properties']), ...toSchemaNode(part['properties']) },
      }),
      required: [...toArrayOrEmpty(all['required']), ...toArrayOrEmpty(part['required'])],
    }))
  }

  of(name: string, given: unknown, lookup: Lookup, depth = 0): unknown {
    if (this.#left-- <= 0 || depth > MAX_DEPTH) return null
    const schema = this.flat(given)
    const type = typeOf(schema)
    const example = toArrayOrEmpty(schema['examples'])[0] ?? schema['example']
    if (type === 'object' || 'properties' in schema) return this.#object(schema, example, lookup, depth)
    const isExact = this.#style !== 'rich' && example !== undefined
    if (type === 'array' && !isExact) {
      const items: unknown[] = []
      const item = {
        ...toSchemaNode(schema['items']),
        ...(toArrayOrEmpty(example).length > 0 && { example: toArrayOrEmpty(example)[0] }),
      }
      while (items.length < lengthIn(schema, 'Items', 1) && this.#left > 0)
        items.push(this.of(name.replace(/s$/, ''), item, lookup, depth + 1))
      return items
    }
    const fixed = schema['const'] ?? ('enum' in schema ? (example ?? toArrayOrEmpty(schema['enum'])[0]) : undefined)
    const found = fixed ?? lookup(name, schema) ?? (isExact ? example : undefined)
    if (found !== undefined) return found
    const isId = /^(id|pk)$/i.test(name) && depth === 1
    if (type === 'boolean') return example ?? true
    if (isNumeric(schema) && isId && !('maximum' in schema)) return new UnquotedNumber(`${this.#serial}{{round}}`)
    if (isNumeric(schema)) return example ?? numberIn(schema, FILLS_STOCK.test(name) ? 100 : 1)
    if (type === undefined && this.#style === 'numeric') return 1
    return example !== undefined && !FREE_TEXT.test(name) && !isId ? example : this.#text(name, schema, example)
  }

  #object(schema: Node, example: unknown, lookup: Lookup, depth: number): unknown {
    const examples = toSchemaNode(example)
    const properties = toSchemaNode(schema['properties'])
    if (isRecord(example) && Object.keys(properties).length === 0) return example
    const required = toArrayOrEmpty(schema['required']).map(stringifyValue)
    const entries: [string, unknown][] = []
    for (const name of new Set([...required, ...Object.keys(properties)])) {
      const field: Node = {
        ...(Object.hasOwn(examples, name) && { example: examples[name] }),
        ...this.flat(properties[name]),
      }
      if (field['readOnly'] === true) continue
      const isText = (typeOf(field) ?? 'string') === 'string' && FREE_TEXT.test(name)
      const isWelcome = this.#style === 'rich' && (isText || lookup(name, field) !== undefined)
      if (required.includes(name) || Object.hasOwn(examples, name) || isWelcome)
        entries.push([name, this.of(name, field, lookup, depth + 1)])
    }
    return Object.fromEntries(entries)
  }

  #text(name: string, schema: Node, example: unknown): unknown {
    const format = stringifyValue(schema['format'])
    if (FORMATS.has(format)) return FORMATS.get(format)
    if (/passw/i.test(name)) return PASSWORD
    const isUuid = format.startsWith('uuid')
    const unique = isUuid
      ? `00000000-0000-4000-8000-${String(this.#serial).padStart(9, '0')}{{round}}`
      : `${this.mark === undefined ? 'test' : 'text'}${this.#serial}x{{round}}`
    const dressed =
      format === 'email' || /e_?mail/i.test(name)
        ? `${unique}@example.com`
        : /^ur[il]/.test(format) || /ur[il]$/i.test(name)
          ? `https://example.com/${unique}`
          : unique
    const text = dressed + 'x'.repeat(Math.max(0, lengthIn(schema, 'Length', 0) - shown(dressed).length))
    const pattern = typeof schema['pattern'] === 'string' ? schema['pattern'] : ''
    if (
      shown(text).length <= (numberOf(schema['maxLength']) ?? Infinity) &&
      matchesSchemaPattern(pattern, shown(text))
    ) {
      if (!isUuid) this.mark ??= unique
      return text
    }
    if (example !== undefined) return example
    const short = pattern === '' ? '' : generateMatchingText(pattern)
    return short.padEnd(lengthIn(schema, 'Length', pattern === '' ? 4 : 0), short.at(-1) ?? 'test')
  }
}

const shown = (text: string): string => inRound(text, 0)

function lengthIn(schema: Node, of: 'Items' | 'Length', usual: number): number {
  const least = Math.max(usual, numberOf(schema[`min${of}`]) ?? 0)
  return Math.max(0, Math.min(least, numberOf(schema[`max${of}`]) ?? Infinity, MAX_LENGTH))
}

/** `usual`, or a number near it within the bounds. OpenAPI 3.0 marks a bound as exclusive with `true`. */
function numberIn(schema: Node, usual: number): number {
  const exclusive = (bound: 'Minimum' | 'Maximum'): number | undefined =>
    numberOf(schema[schema[`exclusive${bound}`] === true ? bound.toLowerCase() : `exclusive${bound}`])
  const [above, below] = [exclusive('Minimum'), exclusive('Maximum')]
  const least = above === undefined ? (numberOf(schema['minimum']) ?? -Infinity) : above + 1
  const most = below === undefined ? (numberOf(schema['maximum']) ?? Infinity) : below - 1
  if (least > most) return ((above ?? least) + (below ?? most)) / 2
  const near = Math.min(Math.max(usual, least), most)
  const step = numberOf(schema['multipleOf'])
  return step ? Math.ceil(near / step) * step : near
}

/** Matches the unique texts above, once they have their round. */
export const MADE_UP = /\bte[sx]t\d+x\d{3}/
