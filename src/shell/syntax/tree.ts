/** The syntax tree of a script: POSIX's shell language, and the parts of bash that start scripts use. */

/** `quoted`: the part is neither split into fields nor read as a pattern. */
export type Part = { quoted: boolean } & (
  | { kind: 'text'; text: string }
  | Parameter
  | { kind: 'command'; body: List }
  | { kind: 'arithmetic'; expression: Word }
)

/** `prefix`: # for the length, ! for the variable that this one names. `operands` follow the operator. */
export interface Parameter {
  kind: 'parameter'
  name: string
  prefix?: string
  index?: Word
  operator?: string
  operands: Word[]
}

export type Word = Part[]

/** The target of a here-document is its text. */
export interface Redirect {
  fd: number
  operator: '<' | '>' | '>>' | '<>' | '>&' | '&>' | '&>>' | '<<' | '<<<'
  target: Word
}

export interface Assignment {
  name: string
  appends: boolean
  value: Word | { items: Word[] }
}

export type Command = { line: number; redirects: Redirect[] } & Form

export type Form =
  /** `text`: the command as it is written. */
  | { kind: 'simple'; text: string; assignments: Assignment[]; words: Word[] }
  | { kind: 'group' | 'subshell'; body: List }
  | { kind: 'if'; branches: { condition: List; body: List }[]; otherwise: List }
  | { kind: 'while' | 'until'; condition: List; body: List }
  | { kind: 'for'; name: string; words: Word[] | null; body: List }
  | { kind: 'count'; first: Word; condition: Word; next: Word; body: List }
  | { kind: 'case'; word: Word; branches: { patterns: Word[]; body: List }[] }
  | { kind: 'function'; name: string; body: Command }
  | { kind: 'conditional'; words: Word[] }
  | { kind: 'arithmetic'; expression: Word }

/** `after`: the operator that joins it to the previous pipeline of its chain. */
export interface Pipeline {
  after: '&&' | '||' | null
  negated: boolean
  commands: Command[]
}

/** `sharesLine`: another chain precedes it on its line. */
export interface Chain {
  pipelines: Pipeline[]
  background: boolean
  sharesLine: boolean
}

export type List = Chain[]

export interface Script {
  body: List
  /** Every simple command, also those in substitutions and in branches that may never run. */
  commands: Extract<Command, { kind: 'simple' }>[]
  /** The syntax in it that dash does not have. */
  bashisms: { line: number; what: string }[]
}

/** A mistake in a script, or syntax that a lab does not support. `line` counts from 1 within the script. */
export class ShellProblem extends Error {
  readonly line: number
  readonly help: string
  constructor(line: number, message: string, help: string) {
    super(message)
    this.line = line
    this.help = help
  }
}

/** The text of a word without expansions; null if it has some. */
export const getLiteralText = (word: Word): string | null =>
  word.every((part) => part.kind === 'text') ? word.map(({ text }) => text).join('') : null

/** The same for a word without any quotes, as a reserved word or an operator has to be. */
export const getUnquotedText = (word: Word): string | null =>
  word.some(({ quoted }) => quoted) ? null : getLiteralText(word)
