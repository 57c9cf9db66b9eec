import createMarkdownIt, { type Token } from 'markdown-it'
import type { ProseSection } from '../../contract/lesson.ts'
import { PANELS, type PanelId } from '../../contract/panels.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import { intoSections } from './sections.ts'
import { useScrollingTables } from './tables.ts'

/**
 * Renders the README of a learner's folder as safe HTML, in sections like a lesson's text. Tags are shown as text.
 * Links leave the page, open a file of the folder in the editor, show a panel or send a request into the lab ([PG7]).
 * Images are replaced by their names.
 */
export function renderReadme(text: string): ProseSection[] {
  const md = createMarkdownIt({ html: false, linkify: true, typographer: false })
  md.renderer.rules.image = (tokens, i) => md.utils.escapeHtml(`[${tokens[i]!.content}]`)
  useScrollingTables(md)
  md.renderer.rules.fence = (tokens, i) =>
    `<figure class="code"><pre tabindex="0"><code>${md.utils.escapeHtml(tokens[i]!.content)}</code></pre></figure>\n`
  const tokens = md.parse(text.replace(/^\uFEFF/, ''), {})
  for (const token of tokens) for (const child of token.children ?? []) if (child.type === 'link_open') lead(child)
  return intoSections(withoutTitle(tokens), 'README').map(({ id, title, tokens: own }) => ({
    id,
    title,
    html: md.renderer.render(own, md.options, {}),
  }))
}

/** Removes the first heading, which repeats the folder's name. */
function withoutTitle(tokens: Token[]): Token[] {
  const isTitle = tokens[0]?.type === 'heading_open' && tokens[0].tag === 'h1'
  return isTitle ? tokens.slice(3) : tokens
}

function lead(link: Token): void {
  const href = String(link.attrGet('href') ?? '')
  const [, panel, view] = /^panel:(\w+)(?:#(dashboards))?$/.exec(href) ?? []
  const request = /^request:([A-Z]+ http:\/\/\S.*)$/.exec(percentDecode(href))?.[1]
  if (PANELS.includes(panel as PanelId)) {
    link.attrSet('href', '#')
    link.attrSet('data-panel', panel!)
    if (view !== undefined) link.attrSet('data-view', view)
  } else if (request !== undefined) {
    link.attrSet('href', '#')
    link.attrSet('data-send', request)
    // The link's text is somebody else's: the reader can see what it really sends.
    link.attrSet('title', request)
  } else if (/^https?:/i.test(href)) {
    link.attrSet('target', '_blank')
    link.attrSet('rel', 'noreferrer')
  } else if (!href.startsWith('#')) {
    link.attrSet('href', '#')
    link.attrSet('data-file', href.replace(/^\.\//, '').replace(/#.*$/, ''))
  }
}
