import { getKeyAlternative, keysUnder, ignoredKeysUnder } from '../compose/supported-keys.ts'
import { formatCodeList, findClosestName, type Problems, type Source } from '../problems.ts'
import { numberText, type Entry, type MapTree, type Tree } from './tree.ts'
import { markAccepted, trackReads } from './unread.ts'

/** A value of the tree with its key, for the readers below. */
export interface Field {
  key: string
  line: number
  from: Source
  value: Tree
  problems: Problems
}

export const createField = (parent: string, name: string, entry: Entry, problems: Problems): Field =>
  trackReads({
    key: parent === '' ? name : `${parent}.${name}`,
    line: entry.line,
    from: entry.from,
    value: entry.value,
    problems,
  })

/** Reports a problem at the field's own line. */
export function reportField(field: Field, message: string, help: string): null {
  field.problems.add(field, field.key, message, help)
  return null
}

/** Keys that are read from the tree before there are fields, and `version`, which Compose ignores too. */
const READ_EARLIER = /^(version|include|services\..+\.(profiles|extends|protocol))$/

/**
 * The fields of a map whose keys are all in the table under `pattern`. Unknown keys are reported, x-* is ignored, and
 * keys without an effect are noted.
 */
export function knownFields(map: MapTree, parent: string, pattern: string, problems: Problems): Map<string, Field> {
  const allowed = keysUnder(pattern)
  const leftOut = ignoredKeysUnder(pattern)
  const fields = new Map<string, Field>()
  for (const [name, entry] of map.entries) {
    if (name.startsWith('x-')) continue
    const field = createField(parent, name, entry, problems)
    if (allowed.includes(name)) fields.set(name, READ_EARLIER.test(field.key) ? field : markAccepted(field))
    else if (leftOut.includes(name)) problems.leftOut.add(name)
    else reportField(field, `\`${name}\` is not supported here`, unknownKeyHelp(name, allowed))
  }
  return fields
}

function unknownKeyHelp(name: string, allowed: string[]): string {
  const near = findClosestName(name, allowed)
  const supported = `Supported here: ${formatCodeList(allowed)}.`
  if (near) return `Did you mean \`${near}\`? ${supported}`
  return [getKeyAlternative(name), supported].filter(Boolean).join(' ')
}

/** Accepts a value that a lab does not honour, and says so when the lab starts. */
export function note(field: Field, message: string): void {
  field.problems.notes.add(`${field.from.file}:${field.line}: ${message}`)
}

/** The fields of a map whose names the author chooses (services, networks). */
export function ownFields(field: Field, what: string, example: string): Field[] {
  if (field.value.kind !== 'map') {
    reportField(field, `${what} must be a map of names`, `For example: ${example}`)
    return []
  }
  const own = [...field.value.entries].filter(([name]) => !name.startsWith('x-'))
  return own.map(([name, entry]) => createField(field.key, name, entry, field.problems))
}

export function asMap(field: Field, example: string): MapTree | null {
  return field.value.kind === 'map'
    ? field.value
    : reportField(field, `${named(field.key)} must be a map`, `For example: ${example}`)
}

/** Reads text. A number is used as written, and anything else is reported. */
export function asText(field: Field, example: string): string | null {
  const { value } = field
  if (value.kind === 'scalar' && typeof value.value === 'string' && value.value !== '') return value.value
  if (value.kind === 'scalar' && typeof value.value === 'number') return numberText(value)
  return reportField(
    field,
    `${named(field.key)} must be text${value.kind === 'scalar' && value.value === null ? ', but it is empty' : ''}`,
    `For example: ${example}`,
  )
}

export function asInteger(field: Field, least: number, most: number): number | null {
  const { value } = field
  const n =
    value.kind !== 'scalar'
      ? NaN
      : typeof value.value === 'string' && /^\d+$/.test(value.value)
        ? Number(value.value)
        : value.value
  if (typeof n === 'number' && Number.isInteger(n) && n >= least && n <= most) return n
  return reportField(
    field,
    `${named(field.key)} must be a whole number from ${least} to ${most}`,
    `Write a number, such as ${typeof n === 'number' && n > most ? most : Math.max(least, 1)}.`,
  )
}

export function asFlag(field: Field): boolean | null {
  const { value } = field
  const v = value.kind === 'scalar' ? value.value : null
  if (v === true || v === 'true') return true
  if (v === false || v === 'false') return false
  return reportField(field, `${named(field.key)} must be true or false`, 'Write true or false.')
}

/** The items of a list. A single scalar counts as a list of one; a map is reported, and the result is null. */
export function asItems(field: Field, example: string): Field[] | null {
  const { value } = field
  if (value.kind === 'list') {
    return value.items.map((item, i) => ({
      key: `${field.key}.${i}`,
      line: item.line,
      from: item.from,
      value: item,
      problems: field.problems,
    }))
  }
  return reportField(field, `${named(field.key)} must be a list`, `For example: ${example}`)
}

/** The name of a value in messages: its key, or the list of which it is an entry. */
function named(key: string): string {
  const steps = key.split('.')
  const last = steps.at(-1) ?? key
  return /^\d+$/.test(last) ? `an entry of \`${steps.at(-2)}\`` : `\`${last}\``
}
