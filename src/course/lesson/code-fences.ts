import type { MarkdownIt, Token } from 'markdown-it'
import { renderDiagram } from './diagrams.ts'
import type { MarkdownExtras } from './markdown-extras.ts'
import { highlight } from './highlight.ts'

/** Parses the line that opens a fence: ```python orders/main.py */
export const fenceInfo = (token: Token): { language: string; file: string } => {
  const [language = '', file = ''] = token.info.trim().split(/\s+/)
  return { language, file }
}

/** Renders a diagram, or code with a copy button. */
export function renderFence(
  token: Token,
  { escapeHtml }: MarkdownIt['utils'],
  { drawDiagram }: MarkdownExtras,
): string {
  const { language, file } = fenceInfo(token)
  try {
    if (language === 'mermaid' && drawDiagram !== undefined) return renderDiagram(token, drawDiagram, escapeHtml)
  } catch {
    // The lesson's problems say what cannot be drawn. A preview shows its source meanwhile.
  }
  const name = escapeHtml(file)
  const caption = file === '' ? '' : `<figcaption><a href="#" data-file="${name}">${name}</a></figcaption>`
  return `<figure class="code"${file === '' ? '' : ` data-file="${name}"`}>${caption}${highlight(token.content, language)}<button type="button" class="copy">Copy</button></figure>\n`
}
