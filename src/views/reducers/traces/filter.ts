import { MS, SECOND, type Ns } from '../../../lib/time.ts'
import { isOver, outcomeAt, type Span } from './model.ts'

/** A parsed filter: the test for a request at a moment, or what is wrong with the text. */
export type Filter = { test: ((span: Span, now: Ns) => boolean) | null } | { error: string }

type Test = (span: Span, now: Ns) => boolean
type Operator = '=' | '!=' | '<' | '<=' | '>' | '>='

const COMPARE: Record<Operator, (a: number, b: number) => boolean> = {
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
}
const UNITS: Record<string, Ns> = { us: 1000, '\u00b5s': 1000, ms: MS, s: SECOND, m: 60 * SECOND, min: 60 * SECOND }

const TERM = /^(-?)(?:([a-z]+)(!=|<=|>=|=|:|<|>))?(.*)$/is

/**
 * Parses a filter. All words have to match: `status>=500 duration>1s orders`. With `or` between two words, one is
 * enough. A minus before a word negates it.
 */
export function readFilter(text: string): Filter {
  const alternatives: Test[][] = [[]]
  for (const [word] of text.trim().matchAll(/(?:[^\s"]|"[^"]*"?)+/g)) {
    if (/^or$/i.test(word)) {
      alternatives.push([])
      continue
    }
    if (/^and$/i.test(word)) continue
    const test = readTerm(word)
    if (typeof test === 'string') return { error: test }
    alternatives.at(-1)!.push(test)
  }
  const wanted = alternatives.filter((tests) => tests.length > 0)
  return {
    test:
      wanted.length === 0
        ? null
        : withCalls((span, now) => wanted.some((tests) => tests.every((test) => test(span, now)))),
  }
}

/** Makes a test match a request if it matches the request itself or any call that it caused. */
function withCalls(test: Test): Test {
  const fits: Test = (span, now) =>
    test(span, now) || span.children.some((child) => child.start <= now && fits(child, now))
  return fits
}

/** Returns the test for one word, or what is wrong with it. */
function readTerm(word: string): Test | string {
  const [, minus, key, sign = '', raw = ''] = TERM.exec(word)!
  const value = raw.replaceAll('"', '').toLowerCase()
  if (key === undefined) {
    if (value === '') return `Add a value after "${word}".`
    return turned(minus === '-', OUTCOMES[value] ?? ((span) => textOf(span).includes(value)))
  }
  const operator = (sign === ':' ? '=' : sign) as Operator
  const test = readPair(key.toLowerCase(), operator, value)
  return typeof test === 'string' ? test : turned(minus === '-', test)
}

const turned = (isTurned: boolean, test: Test): Test => (isTurned ? (span, now) => !test(span, now) : test)

const OUTCOMES: Record<string, Test> = {
  failed: (span, now) => ['failed', 'gave up'].includes(outcomeAt(span, now)),
  waiting: (span, now) => outcomeAt(span, now) === 'waiting',
}

const textOf = ({ name, from, to, statement }: Span): string =>
  `${name} ${from} ${to} ${statement?.text ?? ''} ${statement?.lock ? 'lock wait' : ''}`.toLowerCase()

function readPair(key: string, operator: Operator, value: string): Test | string {
  const compare = COMPARE[operator]
  switch (key) {
    case 'status': {
      const group = /^([1-5])xx$/.exec(value)?.[1]
      if (group !== undefined && (operator === '=' || operator === '!='))
        return (span) => span.status !== null && compare(Math.floor(span.status / 100), Number(group))
      if (!/^\d{3}$/.test(value)) return `"${value}" is not a status. Write status>=500, status=404 or status=5xx.`
      return (span, now) => span.status !== null && isOver(span, now) && compare(span.status, Number(value))
    }
    case 'duration': {
      const [, number, unit = ''] = /^(\d+(?:\.\d+)?|\.\d+)\s*(\D*)$/.exec(value) ?? []
      const length = UNITS[unit]
      if (number === undefined || length === undefined)
        return `"${value}" is not a duration. Include the unit: duration>200ms or duration>1.5s.`
      return (span, now) => compare((isOver(span, now) ? span.end! : now) - span.start, Number(number) * length)
    }
    case 'service':
    case 'path':
    case 'method': {
      if (operator !== '=' && operator !== '!=')
        return `A ${key} cannot be compared with < or >. Write ${key}=${value || EXAMPLES[key]}.`
      const has: Test =
        key === 'service'
          ? ({ from, to }) => [from, to].some((name) => name.toLowerCase().startsWith(value))
          : key === 'method'
            ? ({ name }) => name.toLowerCase().startsWith(`${value} `)
            : ({ name }) =>
                name
                  .toLowerCase()
                  .slice(name.indexOf(' ') + 1)
                  .includes(value)
      return turned(operator === '!=', has)
    }
    default:
      return `You cannot filter by "${key}". Use status, duration, path, method or service.`
  }
}

const EXAMPLES = { service: 'orders', path: '/orders', method: 'post' }
