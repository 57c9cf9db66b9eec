import vm from 'node:vm'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

/** How much to test: the number of texts for each rule, the seeds, and the length of long texts in characters. */
export interface Effort {
  cases: number
  seeds: readonly number[]
  length: number
}

/** A reported mistake: its place (a line, if the parser has lines), what is wrong, and what to do. */
interface Complaint {
  line?: number | undefined
  message: string
  help: string
}
export interface Reading {
  value: unknown
  complaints: readonly Complaint[]
}

/** Quotes a value, or leaves it unquoted. */
export type Quote = (text: string) => string

export interface TextParser {
  name: string
  read(text: string): Reading
  /** Texts as users write them; `quote` writes a value made of `plainWords`. */
  usual: fc.Arbitrary<(quote: Quote) => string>
  /** Pieces of such texts. Put together at random, they give invalid texts. */
  pieces: readonly string[]
  /** The ways to save or quote a text that matter to this parser; all of them by default. */
  saved?: readonly (keyof typeof SAVED)[]
  quotes?: readonly Quote[]
}

/** The same text as saved by other editors or systems. */
const SAVED = {
  'with a byte order mark': (text: string) => `\uFEFF${text}`,
  'with the line ends of Windows': (text: string) => text.replaceAll('\n', '\r\n'),
  'with blanks and tabs at the ends of its lines': (text: string) => text.replaceAll('\n', ' \t\n'),
  'without its last line end': (text: string) => text.replace(/\n$/, ''),
  'with more line ends behind it': (text: string) => `${text}\n\n`,
}
export const [bare, single, double]: Quote[] = [(text) => text, (text) => `'${text}'`, (text) => `"${text}"`]

/** Words that mean the same with any quotes, or with none. */
export const plainWords = fc
  .string({ minLength: 1, maxLength: 12, unit: fc.constantFrom(...'abcxyzé', '-', '.', '/', '_') })
  .map((text) => `v${text}v`)

/** The time limit (ms), longer than any parser needs on a busy machine. */
const HANGS_MS = 10_000
const guarded = vm.createContext({})

/** Stops a parser that hangs, so that the test can report the text that causes it. */
export function inTime<T>(read: () => T): T {
  guarded['read'] = read
  return vm.runInContext('read()', guarded, { timeout: HANGS_MS }) as T
}

/** Error messages of the JavaScript engine. They point to a mistake in the parser, and do not help users. */
const OF_THE_ENGINE =
  /undefined|is not (a function|iterable|a constructor)|Cannot (read|convert|access)|call stack|Invalid (array|string|regular)|\[object |NaN|URI malformed/

function isWellTold({ line, message, help }: Complaint, text: string): void {
  expect(message).not.toBe('')
  expect(help).not.toBe('')
  expect(message).not.toMatch(OF_THE_ENGINE)
  if (line === undefined) return
  expect(line).toBeGreaterThanOrEqual(1)
  expect(line).toBeLessThanOrEqual(text.split(/\r\n?|\n/).length)
}

/** Texts of random pieces, with some random characters between them. */
const heap = (pieces: readonly string[], most: number): fc.Arbitrary<string> =>
  fc
    .array(
      fc.oneof(
        { weight: 4, arbitrary: fc.constantFrom(...pieces) },
        { weight: 1, arbitrary: fc.string({ maxLength: 3, unit: 'binary' }) },
      ),
      { maxLength: most },
    )
    .map((all) => all.join(''))

/** A valid text with a few typing mistakes. */
function damaged({ usual, pieces }: TextParser): fc.Arbitrary<string> {
  const slip = fc.record({ at: fc.nat(10_000), drop: fc.nat(12), insert: heap(pieces, 3) })
  return fc.tuple(usual, fc.array(slip, { minLength: 1, maxLength: 3 })).map(([write, slips]) =>
    slips.reduce((text, { at, drop, insert }) => {
      const from = at % (text.length + 1)
      return text.slice(0, from) + insert + text.slice(from + drop)
    }, write(bare!)),
  )
}

/** A few pieces repeated many times, anywhere in a text. A parser that takes more than linear time would hang on it. */
const endless = ({ usual, pieces }: TextParser, length: number): fc.Arbitrary<string> =>
  fc
    .record({
      text: fc.oneof(
        fc.constant(''),
        usual.map((write) => write(double!)),
      ),
      at: fc.nat(10_000),
      unit: fc.oneof(
        fc.constantFrom(' ', ...pieces),
        fc.array(fc.constantFrom(' ', ...pieces), { minLength: 2, maxLength: 4 }).map((all) => all.join('')),
      ),
    })
    .map(
      ({ text, at, unit }) =>
        text.slice(0, at % (text.length + 1)) + unit.repeat(length / unit.length) + text.slice(at % (text.length + 1)),
    )

export function describeParser(parser: TextParser, { cases, seeds, length }: Effort): void {
  const {
    name,
    read,
    usual,
    pieces,
    saved = Object.keys(SAVED) as (keyof typeof SAVED)[],
    quotes = [bare!, single!, double!],
  } = parser
  const onEach = (rule: string, texts: fc.Arbitrary<string>, check: (text: string) => void, numRuns = cases): void => {
    it.each(seeds)(
      `[R1] ${rule} (seed %i)`,
      { timeout: 600_000 },
      async (seed) =>
        await fc.assert(
          fc.property(texts, (text) => void check(text)),
          { numRuns, seed },
        ),
    )
  }
  describe(name, () => {
    onEach(
      'reads what its users write',
      usual.map((write) => write(double!)),
      (text) => expect(read(text).complaints).toEqual([]),
    )
    onEach(
      'says of each mistake where it is, what it is and the way out',
      fc.oneof(damaged(parser), heap(pieces, 30)),
      (text) => {
        for (const complaint of inTime(() => read(text)).complaints) isWellTold(complaint, text)
      },
      3 * cases,
    )
    it.each(seeds)(
      '[R1] ends on long texts, in time for their length (seed %i)',
      { timeout: 600_000 },
      async (seed) => {
        // Shrinking is off, because each smaller text would take as long again.
        await fc.assert(
          fc.property(endless(parser, length), (text) => void inTime(() => read(text))),
          { numRuns: Math.ceil(cases / 4), seed, endOnFailure: true },
        )
      },
    )
    for (const how of saved)
      onEach(
        `reads the same ${how}`,
        usual.map((write) => write(double!)),
        (text) => expect(read(SAVED[how](text))).toEqual(read(text)),
        Math.ceil(cases / 2),
      )
    it.each(quotes.length > 1 ? seeds : [])(
      '[R1] reads the same in other quotes (seed %i)',
      async (seed) =>
        await fc.assert(
          fc.property(usual, (write) => {
            const [first, ...others] = quotes.map((quote) => read(write(quote)))
            for (const other of others) expect(other).toEqual(first)
          }),
          { numRuns: cases, seed },
        ),
    )
  })
}
