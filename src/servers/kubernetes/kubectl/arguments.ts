import { parseDuration } from '../../../lib/go-duration.ts'
import type { Ns } from '../../../lib/time.ts'
import { Failure, quoted, UnknownFlag } from './failure.ts'

export interface Flag {
  name: string
  short?: string
  type: 'switch' | 'text' | 'integer' | 'duration'
  /** The value of a text flag that is given without `=`. Such a flag never takes the next word. */
  implied?: string
  help: string
  /** A lab lacks this flag, and `help` says what to do instead. */
  lacking?: true
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False']

/** A command line after its command's name. Every value has been checked against its flag's type. */
export class Arguments {
  readonly words: string[] = []
  readonly values = new Map<string, string[]>()

  all = (flag: string): string[] => this.values.get(flag) ?? []
  text = (flag: string): string | undefined => this.all(flag).at(-1)
  on = (flag: string, otherwise = false): boolean => TRUE.includes(this.text(flag) ?? String(otherwise))

  integer(flag: string): number | undefined {
    const text = this.text(flag)
    return text === undefined ? undefined : Number(text)
  }

  duration(flag: string): Ns | undefined {
    const text = this.text(flag)
    return text === undefined ? undefined : Number(parseDuration(text))
  }
}

/** Follows the rules and the messages of spf13/pflag (flag.go), which kubectl uses. */
export function parseArguments(args: readonly string[], flags: readonly Flag[]): Arguments {
  const parsed = new Arguments()
  const rest = args.toReversed()
  const take = (flag: Flag, attached: string | undefined, missing: string): void => {
    const value = attached ?? impliedBy(flag) ?? rest.pop()
    if (flag.lacking) throw new Failure(`a lab's kubectl has no --${flag.name}. ${flag.help}`)
    if (value === undefined) throw new Failure(`flag needs an argument: ${missing}`)
    check(flag, value)
    parsed.values.set(flag.name, [...parsed.all(flag.name), value])
  }
  const takeShort = (letters: string): void => {
    for (let at = 0; at < letters.length; at++) {
      const [letter, after] = [letters[at]!, letters.slice(at + 1)]
      const flag = flags.find(({ short }) => short === letter)
      if (!flag) throw new UnknownFlag(`unknown shorthand flag: '${letter}' in -${letter}${after}`)
      const missing = `'${letter}' in -${letter}`
      if (after.length > 1 && after.startsWith('=')) return take(flag, after.slice(1), missing)
      if (impliedBy(flag) === undefined) return take(flag, after || undefined, missing)
      take(flag, undefined, missing)
    }
  }

  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    if (word === '--') while (rest.length > 0) parsed.words.push(rest.pop()!)
    else if (word.startsWith('--')) {
      const [name, value] = splitAt(word.slice(2), '=')
      if (name === '' || name.startsWith('-')) throw new Failure(`bad flag syntax: ${word}`)
      const flag = flags.find((one) => one.name === name)
      if (!flag) throw new UnknownFlag(`unknown flag: --${name}`)
      take(flag, value, word)
    } else if (word.startsWith('-') && word !== '-') takeShort(word.slice(1))
    else parsed.words.push(word)
  }
  return parsed
}

/** The text before and after the first separator. */
export function splitAt(text: string, separator: string): [string, string | undefined] {
  const at = text.indexOf(separator)
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + separator.length)]
}

const impliedBy = (flag: Flag): string | undefined => (flag.type === 'switch' ? 'true' : flag.implied)

function check({ name, short, type }: Flag, value: string): void {
  const reason = flawOf(type, value)
  const names = short ? `-${short}, --${name}` : `--${name}`
  if (reason) throw new Failure(`invalid argument ${quoted(value)} for "${names}" flag: ${reason}`)
}

function flawOf(type: Flag['type'], value: string): string | null {
  const text = quoted(value)
  if (type === 'switch' && !TRUE.includes(value) && !FALSE.includes(value))
    return `strconv.ParseBool: parsing ${text}: invalid syntax`
  if (type === 'integer' && !/^[+-]?\d+$/.test(value)) return `strconv.ParseInt: parsing ${text}: invalid syntax`
  if (type === 'integer' && !Number.isSafeInteger(Number(value)))
    return `strconv.ParseInt: parsing ${text}: value out of range`
  if (type === 'duration' && parseDuration(value) === null)
    return /^[+-]?\d+(\.\d*)?$/.test(value)
      ? `time: missing unit in duration ${text}`
      : `time: invalid duration ${text}`
  return null
}
