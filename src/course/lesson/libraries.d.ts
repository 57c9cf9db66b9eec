/** Types for the parts of the libraries in markdown-extras.ts that are used here. */
declare module 'markdown-it-footnote' {
  import type { MarkdownIt } from 'markdown-it'
  const footnotes: (md: MarkdownIt) => void
  export default footnotes
}
declare module 'beautiful-mermaid' {
  export function renderMermaidSVG(
    source: string,
    options: { transparent: boolean; padding: number; font: string },
  ): string
}
declare module 'image-size' {
  export function imageSize(bytes: Uint8Array): { width: number; height: number }
}
