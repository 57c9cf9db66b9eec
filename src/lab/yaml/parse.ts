import {
  isCollection,
  isPair,
  isScalar,
  LineCounter,
  parseDocument,
  visit,
  type Alias,
  type Document,
  type YAMLParseError,
} from 'yaml'
import { LIMITS } from '../../contract/limits.ts'
import { measureAliases } from './aliases.ts'

/** Why a text is not valid YAML, and the way out. */
interface Mistake {
  line: number
  message: string
  help: string
}

interface Yaml {
  doc: Document
  lineAt(offset: number): number
  /** Mistakes that prevent reading the text. Empty if it is valid YAML. */
  mistakes: Mistake[]
  /** The characters that its aliases stand for. */
  aliased?: number
}

/** The most mistakes to report, because one slip often causes several. */
const MAX_REPORTED = 5

/** Parses YAML, or JSON, which is a subset of YAML. Never throws. */
export function parseYaml(text: string, merge = false): Yaml {
  const lines = new LineCounter()
  // The parser's own check compares each key with all others of its map. `look` finds repeated keys in linear time.
  const options = { lineCounter: lines, prettyErrors: false, merge, logLevel: 'silent', uniqueKeys: false } as const
  const read = attempt(() => parseDocument(text, options))
  // Only a row of dashes makes the parser itself fail: each is a list within a list.
  if (read === null)
    return {
      doc: parseDocument(''),
      lineAt: () => 1,
      mistakes: [tooMany(text.slice(0, Math.max(0, text.search(/([-?:][ \t]+){100}/))).split('\n').length)],
    }
  const doc: Document = read
  const lineAt = (offset: number): number => Math.max(1, lines.linePos(Math.min(offset, text.length)).line)
  const seen: Seen = { deep: doc.errors.find(({ code }) => code === 'RESOURCE_EXHAUSTION')?.pos[0] ?? null, again: [] }
  look(doc.contents, LIMITS.yamlLevels, seen)
  if (seen.deep !== null) return { doc, lineAt, mistakes: [tooMany(lineAt(seen.deep))] }
  const { size: aliased, largest } = measureAliases(doc.contents)
  if (aliased > LIMITS.yamlAliases) return { doc, lineAt, mistakes: [tooLarge(lineAt(largest?.range?.[0] ?? 0))] }
  const broken = doc.errors
    .slice(0, MAX_REPORTED)
    .map((error) => ({ line: lineAt(offsetOfError(doc, error)), message: messageOf(error), help: helpFor(error.code) }))
    // One slip often breaks several rules.
    .filter(({ line }, i, all) => all[i - 1]?.line !== line)
  const again = seen.again.slice(0, MAX_REPORTED).map(({ offset, key }) => ({
    line: lineAt(offset),
    message: `the key "${key}" is here twice`,
    help: 'Keep one of them: join their values.',
  }))
  const spaces = broken.length > 0 ? noBreakSpaces(text, { doc, lineAt }) : []
  return { doc, lineAt, aliased, mistakes: [spaces, broken].find((found) => found.length > 0) ?? again }
}

const AS_SYNTAX = /^[ -]*(?:[\w./-]+:|[\w./-]+(?=.:))?[\u00a0\u202f]/gm

/** The no-break spaces that stand where YAML needs a space: in the indentation, after a dash, or after a key. */
export function noBreakSpaces(text: string, { doc, lineAt }: Omit<Yaml, 'mistakes'>): Mistake[] {
  let offsets = [...text.matchAll(AS_SYNTAX)].slice(0, 100).map((found) => found.index + found[0].length - 1)
  if (offsets.length === 0) return []
  visit(doc, {
    Scalar(_key, { type, range }) {
      if (type !== 'PLAIN' && range) offsets = offsets.filter((offset) => offset < range[0] || offset >= range[1])
    },
  })
  return offsets.slice(0, MAX_REPORTED).map((offset) => ({
    line: lineAt(offset),
    message: 'this line has a no-break space, which looks like a space but is none to YAML',
    help: 'Type the spaces of this line again. Text that is copied from a web page often has such characters.',
  }))
}

const tooMany = (line: number): Mistake => ({
  line,
  message: `nested too deeply: more than ${LIMITS.yamlLevels} maps and lists inside one another`,
  help: 'Look for a bracket or a dash that is repeated by accident, or write the inner values further up.',
})

const tooLarge = (line: number): Mistake => ({
  line,
  message: `aliases, and aliases of aliases, stand for more than ${LIMITS.yamlAliases / 1e6} million characters here`,
  help: 'Use fewer of them, or make what they repeat smaller.',
})

/** Returns null if the engine's stack overflows. */
function attempt<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
}

/** The plain value of valid YAML. Empty text becomes null. */
export function plainValue({ doc, lineAt, mistakes }: Yaml): unknown {
  try {
    const value = doc.toJS() as unknown
    if (!isDeeper(value, 2 * LIMITS.yamlLevels)) return value
    throw new RangeError('aliases of aliases are nested too deeply')
  } catch (error) {
    mistakes.push(wrongValue(doc, lineAt, error as Error))
    return null
  }
}

/** The first value that is nested too deeply, and the keys that occur twice in their map. */
interface Seen {
  deep: number | null
  again: { offset: number; key: string }[]
}

function look(node: unknown, levels: number, seen: Seen): void {
  if (!isCollection(node) || seen.deep !== null) return
  if (levels === 0) {
    seen.deep = node.range?.[0] ?? 0
    return
  }
  const keys = new Set<unknown>()
  for (const item of node.items) {
    if (!isPair(item)) {
      look(item, levels - 1, seen)
      continue
    }
    const { key, value } = item
    if (isScalar(key)) {
      if (keys.has(key.value)) seen.again.push({ offset: key.range?.[0] ?? 0, key: String(key.value) })
      keys.add(key.value)
    } else look(key, levels - 1, seen)
    look(value, levels - 1, seen)
  }
}

/** Aliases can place a value deeper than where it is written. */
const isDeeper = (value: unknown, levels: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((one) => isDeeper(one, levels - 1)))

/**
 * The place to look for a mistake. For a quote that is never closed, this is where it opens, not the end of the text.
 */
function offsetOfError(doc: Document, error: YAMLParseError): number {
  let [offset] = error.pos
  if (error.code !== 'MISSING_CHAR' || !error.message.includes('quote')) return offset
  visit(doc, {
    Scalar: (_key, { type, range }) => {
      if (type?.startsWith('QUOTE') && range && range[0] < offset && range[1] >= offset) offset = range[0]
    },
  })
  return offset
}

function messageOf({ code, message }: YAMLParseError): string {
  if (code === 'TAB_AS_INDENT') return 'a tab is used as indentation'
  return `not valid YAML: ${message.split('\n')[0]}`
}

function helpFor(code: string): string {
  if (code === 'TAB_AS_INDENT') return 'YAML indents with spaces only: replace the tab by two spaces.'
  if (code === 'MULTIPLE_DOCS') return 'A file holds one document: remove the --- line.'
  if (code === 'MISSING_CHAR') return 'A quote or a bracket is opened and not closed, or a colon is missing.'
  return 'Look at this line and the one above it: indentation by spaces, "key: value" with a space after the colon, and quotes closed. A text with a colon in it, or one that begins with a brace, needs quotes.'
}

function wrongValue(doc: Document, lineAt: Yaml['lineAt'], { message }: Error): Mistake {
  let alias: Alias | null = null
  visit(doc, {
    Alias: (_key, one) => {
      alias = one
      return one.resolve(doc) ? undefined : visit.BREAK
    },
  })
  const found = alias as Alias | null
  const line = lineAt(found?.range?.[0] ?? 0)
  if (found && !found.resolve(doc))
    return {
      line,
      message: `the alias *${found.source} has no anchor`,
      help: `Define &${found.source} before it is used, or put the text in quotes: "*${found.source}".`,
    }
  if (/aliases of|alias count/.test(message))
    return {
      line,
      message: 'aliases of aliases stand for more values than a file can have',
      help: 'Write some of them out.',
    }
  let merge = 0
  visit(doc, {
    Pair(_key, { key, value }) {
      if (!isScalar(key) || !isScalar(value) || !String(key.value).includes('<<')) return undefined
      merge = key.range?.[0] ?? 0
      return visit.BREAK
    },
  })
  return {
    line: lineAt(merge),
    message: `not valid YAML: ${message}`,
    help: 'Write `<<: *name`, where &name marks a map.',
  }
}
