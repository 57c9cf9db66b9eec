import type { MarkdownIt, Token } from 'markdown-it'

/** The most characters in the addresses and titles of all links. */
const MAX_ADDRESSES = 500_000

/** A text becomes more than a page can show. `line` is counted from 0. */
export class TextTooLarge extends Error {
  readonly line: number
  readonly help: string

  constructor(line: number, message: string, help: string) {
    super(message)
    this.line = line
    this.help = help
  }
}

/**
 * [R2] Makes parsing throw a TextTooLarge beyond the limits. A table fills its short rows with cells, and each use of a
 * reference repeats its address, so a small text can stand for a huge page.
 */
export function useLimits(md: MarkdownIt, maxElements = 30_000): void {
  const requireFew = (count: number, line: number): void => {
    if (count <= maxElements) return
    const message = `the text has more than ${maxElements.toLocaleString('en')} paragraphs, cells, links and other elements`
    throw new TextTooLarge(line, message, 'Look for a very large table or list, and move its data into a file.')
  }
  // This rule reads nothing. As the first one, it is asked before each block.
  md.block.ruler.before('table', 'limits', ({ tokens }, line) => {
    requireFew(tokens.length / 2, line)
    return false
  })
  // markdown-it has a budget for references too, but beyond it, it leaves links as text without a word.
  md.inline.ruler.before('link', 'limits', ({ env }) => {
    Object.assign(env, { referenceBudget: undefined })
    return false
  })
  md.core.ruler.push('limits', ({ tokens }) => {
    let [elements, addresses] = [0, 0]
    for (const { token, line } of walkTokens(tokens)) {
      if (token.nesting !== -1 && token.type !== 'inline') requireFew(++elements, line)
      for (const [, value] of token.attrs ?? []) addresses += String(value).length
      if (addresses <= MAX_ADDRESSES) continue
      const message = `the URLs and titles of the links add up to more than ${MAX_ADDRESSES / 1e3} kB`
      throw new TextTooLarge(line, message, 'Shorten them, or use fewer links.')
    }
  })
}

/** Yields each block and each of its parts, with the line on which the block begins. */
export function* walkTokens(tokens: readonly Token[]): Generator<{ token: Token; line: number }> {
  let line = 0
  for (const block of tokens) {
    line = block.map?.[0] ?? line
    for (const token of [block, ...(block.children ?? [])]) yield { token, line }
  }
}
