import { fieldReader, LEVELS, levelNamed, pairText, unquoted } from './log-line.ts'
import type { LogEntry } from './logs.ts'

type Test = (entry: LogEntry) => boolean
/** `key`: a field that the entry must have with this value. Several such terms for one field are alternatives. */
interface Term {
  key?: string
  test: Test
}
type Operator = '=' | ':' | '!=' | '<' | '<=' | '>' | '>='

const WORD = /(?:[^\s"]|"(?:[^"\\]|\\.)*"?)+/g
const TERM = /^([A-Za-z_@][\w.@-]*)(!=|>=|<=|=|:|>|<)(.*)$/s

/**
 * Reads a filter. All words have to match: `status>=500 -health request_id=7f`. With `or` between two words, one is
 * enough. A minus before a word leaves out what matches it. What is no filter is searched as text. Returns null for an
 * empty filter.
 */
export function readLogFilter(text: string): Test | null {
  const alternatives: Term[][] = [[]]
  for (const word of wordsOf(text)) {
    if (/^or$/i.test(word)) alternatives.push([])
    else if (!/^and$/i.test(word)) alternatives.at(-1)!.push(readTerm(word))
  }
  const wanted = alternatives.filter((terms) => terms.length > 0).map(together)
  return wanted.length === 0 ? null : (entry) => wanted.some((test) => test(entry))
}

function together(terms: readonly Term[]): Test {
  const groups = Map.groupBy(terms, ({ key }, index) => key ?? index)
  const tests = [...groups.values()].map((group) =>
    group.length === 1 ? group[0]!.test : (entry: LogEntry) => group.some(({ test }) => test(entry)),
  )
  return (entry) => tests.every((test) => test(entry))
}

function readTerm(word: string): Term {
  if (word.startsWith('-') && word.length > 1) {
    const { test } = readTerm(word.slice(1))
    return { test: (entry) => !test(entry) }
  }
  const [, key, sign, raw = ''] = TERM.exec(word) ?? []
  if (key === undefined) return { test: hasText(plain(word)) }
  const read = readerOf(key)
  const operator = sign as Operator
  if (raw === '' && operator !== ':') return { test: (entry) => read(entry) !== undefined }
  const fits = comparison(operator, plain(raw), isLevel(key))
  const test: Test = (entry) => {
    const value = read(entry)
    return value !== undefined && fits(value)
  }
  // http://orders and 10:30 look like fields, too.
  if (operator === ':') return { test: anyOf(test, hasText(plain(word))) }
  return operator === '=' ? { key: key.toLowerCase(), test } : { test }
}

const anyOf =
  (one: Test, other: Test): Test =>
  (entry) =>
    one(entry) || other(entry)
const plain = (text: string): string => (text.startsWith('"') ? unquoted(text) : text.replaceAll('"', ''))
const isLevel = (key: string): boolean => /^(level|severity|levelname)$/i.test(key)

function hasText(text: string): Test {
  const wanted = text.toLowerCase()
  return ({ text: written, shown }) =>
    written.toLowerCase().includes(wanted) || (shown !== written && shown.toLowerCase().includes(wanted))
}

/** Services and levels are known for each entry. Its own field of that name counts as well. */
function readerOf(key: string): (entry: LogEntry) => string | undefined {
  if (isLevel(key)) return ({ level }) => level ?? undefined
  if (/^(service|process|container)$/i.test(key)) return ({ process }) => process
  if (/^(message|msg)$/i.test(key))
    return ({ shown, fieldsAt }) => (fieldsAt > 0 ? shown.slice(0, fieldsAt - 1) : shown)
  return fieldReader(key)
}

function comparison(operator: Operator, wanted: string, ofLevels: boolean): (value: string) => boolean {
  if (operator === '=' || operator === ':' || operator === '!=') {
    const level = ofLevels ? levelNamed(wanted) : null
    const pattern = new RegExp(
      `^${(level ?? wanted)
        .split('*')
        .map((part) => part.replaceAll(/[^\w\s]/g, String.raw`\$&`))
        .join('.*')}$`,
      'is',
    )
    return operator === '!=' ? (value) => !pattern.test(value) : (value) => pattern.test(value)
  }
  const compare = (order: number): boolean =>
    order === 0 ? operator.endsWith('=') : order > 0 === operator.startsWith('>')
  if (ofLevels) {
    const limit = LEVELS.indexOf(levelNamed(wanted) ?? 'debug')
    return (value) => compare(limit - LEVELS.indexOf(value as never))
  }
  const limit = numberIn(wanted)
  return (value) => {
    const number = numberIn(value)
    // Times and versions are compared as text.
    return Number.isNaN(number) || Number.isNaN(limit)
      ? Number.isNaN(number) && Number.isNaN(limit) && compare(value < wanted ? -1 : value > wanted ? 1 : 0)
      : compare(number - limit)
  }
}

const NUMBER = /^(-?(?:\d[\d,]*(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?)(ms|s)?$/i

/** Reads 1000, 1,000, 1000ms and 1s. */
function numberIn(text: string): number {
  const [, number = '', unit] = NUMBER.exec(text) ?? []
  return parseFloat(number.replaceAll(',', '')) * (unit === 's' ? 1000 : 1)
}

const wordsOf = (filter: string): string[] => [...filter.matchAll(WORD)].map(([word]) => word)

/** Adds `key=value` to a filter, or removes it. With a minus as `sign`, the filter leaves out such entries. */
export function toggleFilterTerm(filter: string, key: string, value: string, sign: '' | '-' = ''): string {
  const pair = pairText(key, value)
  const words = wordsOf(filter).filter((word) => word !== (sign === '' ? `-${pair}` : pair))
  const term = sign + pair
  return (words.includes(term) ? words.filter((word) => word !== term) : [...words, term]).join(' ')
}

export const hasTerm = (filter: string, key: string, value: string): boolean =>
  wordsOf(filter).includes(pairText(key, value))
