export interface Token {
  text: string
  kind?: 'comment' | 'string' | 'keyword'
}

const KEYWORDS =
  'and as assert async await class def del elif else except finally for from if import in is not or raise return try while with yield'
const TOKEN = new RegExp(
  String.raw`(#.*)|("""[^]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')|\b(${KEYWORDS.replaceAll(' ', '|')})\b|\w+|[^]`,
  'g',
)

/** Returns the tokens of each line. It is enough for reading, and spares a visitor the download of the editor. */
export function tokeniseLines(source: string): Token[][] {
  const lines: Token[][] = [[]]
  for (const [whole, comment, string, keyword] of source.trimEnd().matchAll(TOKEN)) {
    const kind = comment ? 'comment' : string ? 'string' : keyword ? 'keyword' : undefined
    for (const [i, text] of whole.split('\n').entries()) {
      if (i > 0) lines.push([])
      const line = lines.at(-1)!
      const last = line.at(-1)
      if (last && last.kind === kind) last.text += text
      else line.push({ text, ...(kind && { kind }) })
    }
  }
  return lines
}
