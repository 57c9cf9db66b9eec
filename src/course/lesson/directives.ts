import type { MarkdownIt, Token } from 'markdown-it'

/** A line `name: value` at the top of a container or section. It is an instruction for the page and is not shown. */
export interface Directive {
  name: string
  value: string
  /** Counted from 0 in the text. */ line: number
}

/** The directives that each container may have at its top, and a heading below it. */
const KNOWN: Record<string, readonly string[]> = {
  container_exercise_open: ['when', 'layout', 'was'],
  container_predict_open: ['fault', 'request'],
  container_figure_open: ['view', 'code', 'before', 'do'],
  heading_close: ['was'],
}

const LINE = /^(\w+) ?:(.+)$/

/** Removes these lines before the text is read as Markdown. They are stored in the `meta` of the container's token. */
export function useDirectives(md: MarkdownIt): void {
  md.core.ruler.after('block', 'directives', ({ tokens }) => {
    for (let i = 0; i < tokens.length; i++) {
      const known = KNOWN[tokens[i]!.type]
      if (known === undefined || (tokens[i]!.type === 'heading_close' && !endsSectionTitle(tokens[i]!))) continue
      const [paragraph, inline] = [tokens[i + 1], tokens[i + 2]]
      const directives = paragraph?.type === 'paragraph_open' ? extractDirectives(inline!, known) : []
      tokens[i]!.meta = { directives }
      if (directives.length > 0 && inline!.content === '') tokens.splice(i + 1, 3)
    }
  })
}

const endsSectionTitle = ({ tag, level }: Token): boolean => tag === 'h2' && level === 0

export const getDirectives = ({ meta }: Token): Directive[] =>
  (meta as { directives?: Directive[] } | null)?.directives ?? []

/** Removes the directives from the top of a paragraph. */
export function extractDirectives(inline: Token, known: readonly string[]): Directive[] {
  const lines = inline.content.split('\n')
  const [from, to] = inline.map!
  const taken: Directive[] = []
  for (const line of lines) {
    const [, name = '', value = ''] = LINE.exec(line.trim()) ?? []
    if (!known.includes(name.toLowerCase())) break
    taken.push({ name: name.toLowerCase(), value: value.trim(), line: from + taken.length })
  }
  inline.content = lines.slice(taken.length).join('\n')
  inline.map = [from + taken.length, to]
  return taken
}
