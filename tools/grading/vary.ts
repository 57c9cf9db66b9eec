import { pythonTokens, type Token } from '../../src/grading/python-tokens.ts'
import type { Dice } from './dice.ts'

/** Comments that a learner might write. */
const REMARKS = [
  'TODO: ask about this',
  'works on my machine',
  'see the lesson',
  'I think this is right',
  'do not change',
  'tried it with curl',
  'from my notes',
  'this was hard to find',
  'checked twice',
]
const SUFFIXES = ['value', 'now', 'here', 'one', 'tmp', 'new', 'local']

/**
 * Rewrites a program as another person might have written it, with other names of local variables, comments, quotes and
 * empty lines.
 */
export function vary(source: string, dice: Dice): string {
  const tokens = pythonTokens(source)
  const names = new Map(
    [...localNames(tokens)].filter(() => dice.chance(0.6)).map((name) => [name, `${name}_${dice.one(SUFFIXES)}`]),
  )
  let depth = 0
  const written = tokens.map((token, i) => {
    const { kind, text } = token
    if (kind === 'operator') depth += '([{'.includes(text) ? 1 : ')]}'.includes(text) ? -1 : 0
    if (kind === 'name' && names.has(text) && !isOthers(tokens, i, depth)) return names.get(text)!
    if (kind === 'string' && /^"[^"'\\]*"$/.test(text) && dice.chance(0.3)) return `'${text.slice(1, -1)}'`
    if (kind === 'newline' && depth === 0) return `${lineEnd(tokens, i, dice)}${lineBefore(tokens, i, dice)}`
    return text
  })
  return `${written.join('').trimEnd()}\n`
}

/** Returns names that are only assigned inside functions and have no meaning outside the file. */
function localNames(tokens: readonly Token[]): Set<string> {
  const local = new Set<string>()
  const taken = new Set(
    tokens
      .filter(({ kind, text }) => kind === 'string' && /^\w*[ft]\w*["']/i.test(text))
      .flatMap(({ text }) => text.match(/\w+/g) ?? []),
  )
  tokens.forEach(({ text }, i) => {
    if (tokens[i - 1]?.text === '.') taken.add(text)
  })
  for (const line of linesOf(tokens)) {
    const words = line.filter(({ kind }) => kind !== 'comment' && kind !== 'space')
    const [first, second] = words
    const isIndented = line[0]!.kind === 'space'
    if (isIndented && first?.kind === 'name' && second?.text === '=') local.add(first.text)
    // Callers may use the names of parameters; imported, declared or global names are known elsewhere.
    else if (
      !isIndented ||
      /^(def|async|class|import|from|global|nonlocal)$/.test(first?.text ?? '') ||
      second?.text === ':'
    ) {
      for (const { kind, text } of words) if (kind === 'name') taken.add(text)
    }
  }
  return new Set([...local].filter((name) => !taken.has(name)))
}

/** Splits the program into logical lines. One that continues in brackets counts as one. */
function linesOf(tokens: readonly Token[]): Token[][] {
  const lines: Token[][] = [[]]
  let depth = 0
  for (const token of tokens) {
    if (token.kind === 'operator') depth += '([{'.includes(token.text) ? 1 : ')]}'.includes(token.text) ? -1 : 0
    if (token.kind === 'newline' && depth === 0) lines.push([])
    else lines.at(-1)!.push(token)
  }
  return lines.filter((line) => line.some(({ kind }) => kind !== 'space' && kind !== 'comment'))
}

/** Whether the name is an attribute, or a keyword argument of a call. */
function isOthers(tokens: readonly Token[], at: number, depth: number): boolean {
  const next = tokens.slice(at + 1).find(({ kind }) => kind !== 'space')
  return tokens[at - 1]?.text === '.' || (depth > 0 && next?.text === '=')
}

function lineEnd(tokens: readonly Token[], at: number, dice: Dice): string {
  const isCode = !['comment', 'newline', 'space'].includes(tokens[at - 1]?.kind ?? 'newline')
  return isCode && dice.chance(0.1) ? `  # ${dice.one(REMARKS)}\n` : '\n'
}

function lineBefore(tokens: readonly Token[], at: number, dice: Dice): string {
  const [next, after] = [tokens[at + 1], tokens[at + 2]]
  const indent = next?.kind === 'space' && after?.kind !== 'newline' ? next.text : ''
  if (next === undefined || next.kind === 'newline') return ''
  if (dice.chance(0.08)) return '\n'
  return dice.chance(0.1) ? `${indent}# ${dice.one(REMARKS)}\n` : ''
}
