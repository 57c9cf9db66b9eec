/**
 * A piece of Python source. Together, the pieces always give the whole text again, even if Python itself could not read
 * the file.
 */
export interface Token {
  kind: 'space' | 'newline' | 'comment' | 'string' | 'name' | 'number' | 'operator'
  text: string
  line: number
}

/** Each alternative reads a character only once, so that no text takes long. */
const TOKEN = new RegExp(
  [
    String.raw`(?<space>(?:[ \t\f]|\\\r?\n)+)`,
    String.raw`(?<newline>\r?\n|\r)`,
    String.raw`(?<comment>#[^\r\n]*)`,
    String.raw`(?<string>[rbuft]{0,2}(?:"""[^"\\]*(?:(?:\\[^]|"{1,2}(?!"))[^"\\]*)*(?:"""|$)|'''[^'\\]*(?:(?:\\[^]|'{1,2}(?!'))[^'\\]*)*(?:'''|$)|"[^"\\\r\n]*(?:\\[^][^"\\\r\n]*)*"?|'[^'\\\r\n]*(?:\\[^][^'\\\r\n]*)*'?))`,
    String.raw`(?<name>[\p{L}_][\p{L}\p{N}_]*)`,
    String.raw`(?<number>\.?\p{N}[\p{L}\p{N}_.]*)`,
    String.raw`(?<operator>[*/<>]{2}=?|[-+*/%@&|^=<>!:]=|->|[^])`,
  ].join('|'),
  'yiu',
)

export function pythonTokens(text: string): Token[] {
  const tokens: Token[] = []
  TOKEN.lastIndex = 0
  let line = 0
  for (let found = TOKEN.exec(text); found !== null && found[0] !== ''; found = TOKEN.exec(text)) {
    const [kind] = Object.entries(found.groups!).find(([, part]) => part !== undefined)!
    tokens.push({ kind: kind as Token['kind'], text: found[0], line })
    for (const letter of found[0]) if (letter === '\n') line++
  }
  return tokens
}

export const KEYWORDS = new Set(
  'and as assert async await break case class continue def del elif else except finally for from global if import in is lambda match nonlocal not or pass raise return try while with yield None True False'.split(
    ' ',
  ),
)

/** Treats all names as equal, and all strings, so that renaming hides nothing. */
export const normaliseToken = ({ kind, text }: Token): string =>
  kind === 'name' && !KEYWORDS.has(text) ? 'name' : kind === 'string' || kind === 'number' ? kind : text
