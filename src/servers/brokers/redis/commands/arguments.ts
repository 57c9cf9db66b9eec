import { readDouble, readInt, readLong } from '../wire/numbers.ts'
import { fail, NOT_A_FLOAT, NOT_AN_INTEGER, SYNTAX } from '../wire/reply.ts'

/** Reads a command's arguments in order. For options that may have any order. */
export class Arguments {
  #all: readonly string[]
  #at: number

  constructor(all: readonly string[], from: number) {
    this.#all = all
    this.#at = from
  }

  get done(): boolean {
    return this.#at >= this.#all.length
  }
  get left(): number {
    return this.#all.length - this.#at
  }
  get at(): number {
    return this.#at
  }

  next(): string {
    return this.done ? fail(SYNTAX) : this.#all[this.#at++]!
  }
  /** The next argument in lower case, for options. */
  word(): string {
    return this.next().toLowerCase()
  }
  peek(): string {
    return this.#all[this.#at]?.toLowerCase() ?? ''
  }
  int(words = NOT_AN_INTEGER): number {
    return int(this.next(), words)
  }
  rest(): string[] {
    const rest = this.#all.slice(this.#at)
    this.#at = this.#all.length
    return rest
  }
  take(count: number): string[] {
    if (this.left < count) fail(SYNTAX)
    const taken = this.#all.slice(this.#at, this.#at + count)
    this.#at += count
    return taken
  }
}

export const int = (text: string, words = NOT_AN_INTEGER): number => readInt(text) ?? fail(words)
export const long = (text: string, words = NOT_AN_INTEGER): bigint => readLong(text) ?? fail(words)
export const double = (text: string, words = NOT_A_FLOAT): number => readDouble(text) ?? fail(words)

export const TOO_FEW = "ERR Number of keys can't be greater than number of args"

/** Reads a number of keys and then the keys. */
export function readCountedKeys(
  args: Arguments,
  words = 'ERR numkeys should be greater than 0',
  tooFew = SYNTAX,
  noNumber = words,
): string[] {
  const count = args.int(noNumber)
  if (count <= 0) fail(words)
  if (count > args.left) fail(tooFew)
  return args.take(count)
}

/** Reads an optional last option with a number, such as COUNT 3. `without` is its default. */
export function lastOption(
  args: Arguments,
  name: string,
  { without, least, complaint }: { without: number; least: number; complaint: string },
): number {
  if (args.done) return without
  if (args.word() !== name) fail(SYNTAX)
  const number = args.int(complaint)
  if (number < least) fail(complaint)
  return args.done ? number : fail(SYNTAX)
}

/** LEFT or RIGHT. */
export function parseListSide(word: string): 'left' | 'right' {
  const lower = word.toLowerCase()
  return lower === 'left' || lower === 'right' ? lower : fail(SYNTAX)
}

const MAX_MS = 2n ** 63n - 1n

/**
 * Converts the argument of EX, PX, EXAT, PXAT and the like to a wall-clock time. `from` is the current time for
 * relative arguments, otherwise 0.
 */
export function parseExpiryTime(text: string, unit: 's' | 'ms', from: number, name: string, positive = true): number {
  const given = long(text)
  const wrong = `ERR invalid expire time in '${name}' command`
  if (positive && given <= 0n) fail(wrong)
  const ms = unit === 's' ? given * 1000n : given
  if (ms > MAX_MS || ms < -MAX_MS - 1n || ms > MAX_MS - BigInt(from)) fail(wrong)
  return Number(ms) + from
}
