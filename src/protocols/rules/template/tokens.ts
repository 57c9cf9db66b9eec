/** A word of an action. `from`: where it begins in the text. `isGlued`: no blank stands before it. */
export interface Token {
  kind: 'field' | 'variable' | 'word' | 'constant' | 'sign'
  text: string
  from: number
  isGlued: boolean
}

/** A template's text, or what stands between {{ and }}. */
export type Piece = { text: string } | { tokens: Token[]; from: number }

const NAME = String.raw`[\p{L}_][\p{L}\d_]*`
const TOKEN = new RegExp(
  [
    String.raw`\s*(?:(?<constant>"(?:\\.|[^"\\\n])*"|${'`[^`]*`'}|'(?:\\.|[^'\\])+'|[-+]?(?:0[xX][\da-fA-F]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:[eE][-+]?\d+)?))`,
    String.raw`(?<field>\.${NAME}(?:\.${NAME})*|\.)`,
    String.raw`(?<variable>\$[\p{L}\d_]*(?:\.${NAME})*)`,
    `(?<word>${NAME})`,
    String.raw`(?<sign>:=|[=|(),]))`,
  ].join('|'),
  'uy',
)

/**
 * Cuts a template at its actions. A dash inside the braces takes away the blanks outside of them. `fail` is told where
 * the text cannot go on.
 */
export function tokenizeTemplate(text: string, fail: (problem: string, at: number) => never): Piece[] {
  const pieces: Piece[] = []
  let at = 0
  for (;;) {
    const begin = text.indexOf('{{', at)
    const plain = text.slice(at, begin < 0 ? undefined : begin)
    const trims = begin >= 0 && /^\{\{-\s/.test(text.slice(begin, begin + 4))
    const kept = trims ? plain.trimEnd() : plain
    if (kept !== '') pieces.push({ text: kept })
    if (begin < 0) return pieces
    at = begin + (trims ? 3 : 2)
    const comment = /^\s*\/\*[^]*?\*\/(?:\s+-)?\}\}/.exec(text.slice(at))
    const tokens: Token[] = []
    if (comment) at += comment[0].length
    else at = readAction(text, at, tokens, fail)
    if (!comment) pieces.push({ tokens, from: begin })
    if (/\s-\}\}$/.test(text.slice(begin, at))) at = text.length - text.slice(at).trimStart().length
  }
}

/** Answers where the text goes on. */
function readAction(text: string, from: number, tokens: Token[], fail: (problem: string, at: number) => never): number {
  for (let at = from; ;) {
    const end = /^(?:\s+-|\s*)\}\}/.exec(text.slice(at))
    if (end) return at + end[0].length
    TOKEN.lastIndex = at
    const found = TOKEN.exec(text)
    const next = text.slice(at).trimStart()[0]
    if (!found)
      return fail(
        next === undefined
          ? 'unclosed action'
          : next === '"'
            ? 'unterminated quoted string'
            : `unexpected ${JSON.stringify(next)} in operand`,
        at,
      )
    const [kind, word] = Object.entries(found.groups!).find(([, one]) => one !== undefined) as [Token['kind'], string]
    at = TOKEN.lastIndex
    tokens.push({ kind, text: word, from: at - word.length, isGlued: word.length === found[0].length })
  }
}
