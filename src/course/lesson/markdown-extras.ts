import type { MarkdownIt } from 'markdown-it'
import { memoize } from '../../lib/memoize.ts'

/** Libraries that only some texts need and that take a while to load. */
export interface MarkdownExtras {
  footnotes?: (md: MarkdownIt) => void
  /** Converts Mermaid's syntax to SVG. Throws an error that says what is unreadable. */
  drawDiagram?: (source: string, gaps?: { nodeSpacing: number; layerSpacing: number }) => string
  sizeOfImage?: (bytes: Uint8Array) => { width: number; height: number }
}

let drawDiagram: MarkdownExtras['drawDiagram']

export async function loadMarkdownExtras(text: string): Promise<MarkdownExtras> {
  const extras: MarkdownExtras = {}
  if (text.includes('[^')) extras.footnotes = (await import('markdown-it-footnote')).default
  if (/^[ \t]*(```+|~~~+)\s*mermaid/m.test(text)) {
    const { renderMermaidSVG } = await import('beautiful-mermaid')
    extras.drawDiagram = drawDiagram ??= memoize(
      (source, gaps) => renderMermaidSVG(source, { transparent: true, padding: 4, font: 'Inter', ...gaps }),
      100,
    )
  }
  if (text.includes('![')) extras.sizeOfImage = (await import('image-size')).imageSize
  return extras
}
