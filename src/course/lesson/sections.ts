import type { Token } from 'markdown-it'
import { getDirectives } from './directives.ts'
import { createIdMaker } from './slug.ts'

export interface Section {
  id: string
  formerId?: string
  title: string
  tokens: Token[]
}

/**
 * Splits a text at its h2 headings, which become titles. The text before the first one is a section titled `before`.
 * A section's id is part of its address, so a retitled section keeps that of the title after `was:`.
 */
export function splitIntoSections(tokens: Token[], before: string): Section[] {
  const found: (Omit<Section, 'id'> & { was?: string })[] = [{ title: before, tokens: [] }]
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i]!
    if (token.type === 'heading_open' && token.tag === 'h2' && token.level === 0) {
      found.push({ title: plainText(tokens[i + 1]!), was: getDirectives(tokens[i + 2]!)[0]?.value, tokens: [] })
      i += 2
    } else found.at(-1)!.tokens.push(token)
  }
  const idFor = createIdMaker('section')
  return found
    .filter((section, i) => i > 0 || section.tokens.length > 0)
    .map(({ was, ...section }) => ({ ...idFor(was ?? section.title), ...section }))
}

const plainText = (inline: Token): string =>
  (inline.children ?? [])
    .filter((t) => t.type === 'text' || t.type === 'code_inline')
    .map((t) => t.content)
    .join('')
