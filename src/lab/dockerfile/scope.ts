import { interpolate, createVariableLookup, type Variables } from '../compose/interpolate.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { jsonWords, extractRunScript, splitFlags, type Instruction } from './instructions.ts'
import { expandWord, rawWords, WordProblem } from './word-expansion.ts'

export const PATH = '/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin'
/** What BuildKit declares before the first line. A lab counts as this platform. */
const PLATFORM: Variables = Object.fromEntries(
  ['BUILD', 'TARGET'].flatMap((side) =>
    Object.entries({ PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64', VARIANT: '' }).map(([key, value]) => [
      side + key,
      value,
    ]),
  ),
)

/**
 * [P33] The variables of a stage, or those before the first FROM. Source: `dispatchArg` and `dispatchEnv` in BuildKit's
 * dockerfile2llb/convert.go
 */
export class Scope {
  /** What instructions see: the latest ARG or ENV of each name. */
  variables: Variables
  /** What stays in the image. */
  environment: Variables = {}
  args: Variables = {}
  readonly #given: Variables
  readonly #global: Scope | undefined

  /** `given`: Compose's `build.args`. */
  constructor(given: Variables, global?: Scope) {
    this.#given = given
    this.#global = global
    this.variables = global ? { PATH } : PLATFORM
  }

  /** The scope of a stage that begins with an image. */
  ofImage(environment: Variables): Scope {
    const scope = new Scope(this.#given, this)
    return Object.assign(scope, { environment, variables: { ...scope.variables, ...environment } })
  }

  /** The scope of a stage that begins with this one. */
  inherited(): Scope {
    const { variables, environment, args } = this
    return Object.assign(new Scope(this.#given, this.#global), { variables, environment, args })
  }

  expand(word: string, { escape }: Instruction): string {
    return expandWord(word, this.variables, escape)
  }

  /** The arguments of COPY, ADD or VOLUME. Only the JSON form can have spaces in one. */
  paths(instruction: Instruction): string[] {
    const plain = splitFlags(instruction.rest)[1]
    const words = jsonWords(plain) ?? plain.replaceAll(/<<\s+/g, '<<').match(/\S+/g) ?? []
    return words.map((word) => this.expand(word, instruction))
  }

  /** The script of a RUN line. Its shell would replace the variables, so any syntax is allowed. */
  script(instruction: Instruction): string {
    const written = extractRunScript(instruction)
    const find = (name: string): string => createVariableLookup(this.variables)(name) ?? ''
    return (
      jsonWords(written)?.map(shellQuote).join(' ') ??
      interpolate(written.replaceAll('\\\n', '').replace(/\\\$/g, '$$$$'), find).text
    )
  }

  /** Applies an ARG, and returns its names with their values. */
  declare(instruction: Instruction): [string, string | undefined][] {
    // Other stages may have the same objects.
    this.args = { ...this.args }
    this.variables = { ...this.variables }
    return rawWords(instruction.rest, instruction.escape).map((word) => {
      const [name, fallback] = splitPair(word)
      const value =
        createVariableLookup(this.#given)(name) ??
        (fallback === undefined
          ? createVariableLookup(this.#global?.variables ?? {})(name)
          : this.expand(fallback, instruction))
      if (value !== undefined) this.args[name] = this.variables[name] = value
      return [name, value]
    })
  }

  /** Applies an ENV, and returns its pairs. Every value in a line sees the variables as they were before that line. */
  set(instruction: Instruction): [string, string][] {
    const pairs = pairsOf(instruction).map((pair) => pair.map((one) => this.expand(one, instruction)) as typeof pair)
    this.environment = { ...this.environment, ...Object.fromEntries(pairs) }
    this.variables = { ...this.variables, ...Object.fromEntries(pairs) }
    return pairs
  }
}

function splitPair(word: string): [string, string?] {
  const at = word.indexOf('=')
  if (at === 0) throw new WordProblem(`${word} lacks a name before its =`)
  return at < 0 ? [word] : [word.slice(0, at), word.slice(at + 1)]
}

/** Parses `A=1 B="two words"`, or the old form `A the rest of the line`. */
function pairsOf({ rest, escape }: Instruction): [string, string][] {
  const words = rawWords(rest, escape)
  const [first = ''] = words
  if (!first.includes('=')) {
    if (words.length < 2) throw new WordProblem('it needs a name and a value')
    return [[first, rest.slice(first.length).trim()]]
  }
  return words.map((word) => {
    const [name, value] = splitPair(word)
    if (value === undefined) throw new WordProblem(`${word} is not NAME=value`)
    return [name, value]
  })
}
