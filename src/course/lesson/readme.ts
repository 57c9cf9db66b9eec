import createMarkdownIt, { type MarkdownIt, type Token } from 'markdown-it'
import type { ProseSection, SavedRequest } from '../../contract/lesson.ts'
import { PANELS, type PanelId } from '../../contract/panels.ts'
import { readmeRequest } from '../../contract/readme-request.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import { TextTooLarge, useLimits } from './markdown-limits.ts'
import { splitIntoSections } from './sections.ts'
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
  const tokens = parse(md, withoutBom(text))
  for (const token of tokens) for (const child of token.children ?? []) if (child.type === 'link_open') lead(child)
  return splitIntoSections(withoutTitle(tokens), 'README').map(({ tokens: own, ...names }) => ({
    ...names,
    html: md.renderer.render(own, md.options, {}),
  }))
}

const MAX_LENGTH = 200_000
const MAX_ELEMENTS = 100_000

/** [R2] A README may come from a stranger's link. One that is too large gives way to the reason. */
function parse(md: MarkdownIt, text: string): Token[] {
  const instead = (why: string, help: string): Token[] =>
    md.parse(`\`README.md\` is not shown, because ${why}. ${help}`, {})
  if (text.length > MAX_LENGTH) return instead(`it has more than ${MAX_LENGTH / 1e3} kB`, 'Read it in the editor.')
  try {
    return md.use(useLimits, MAX_ELEMENTS).parse(text, {})
  } catch (error) {
    if (error instanceof TextTooLarge) return instead(error.message, error.help)
    throw error
  }
}

const requestOf = (link: Token): string | undefined =>
  /^request:([A-Z]+ http:\/\/\S.*)$/.exec(percentDecode(String(link.attrGet('href') ?? '')))?.[1]

/** [PG7] Returns the requests that a README's links send, one for each text of a link. */
export function extractReadmeRequests(text: string): SavedRequest[] {
  const inline = parse(createMarkdownIt({ html: false }), text).flatMap((token) => token.children ?? [])
  const requests = new Map<string, SavedRequest>()
  for (const [i, token] of inline.entries()) {
    const written = token.type === 'link_open' ? requestOf(token) : undefined
    const name = inline[i + 1]?.content ?? ''
    if (written !== undefined && !requests.has(name)) requests.set(name, readmeRequest(name, written))
  }
  return [...requests.values()]
}

/** Removes the first heading, which repeats the folder's name. */
function withoutTitle(tokens: Token[]): Token[] {
  const isTitle = tokens[0]?.type === 'heading_open' && tokens[0].tag === 'h1'
  return isTitle ? tokens.slice(3) : tokens
}

function lead(link: Token): void {
  const href = String(link.attrGet('href') ?? '')
  const [, panel, view] = /^panel:(\w+)(?:#(dashboards))?$/.exec(href) ?? []
  const request = requestOf(link)
  if (PANELS.includes(panel as PanelId)) {
    link.attrSet('href', '#')
    link.attrSet('data-panel', panel!)
    if (view !== undefined) link.attrSet('data-view', view)
  } else if (request !== undefined) {
    link.attrSet('href', '#')
    link.attrSet('data-send', request)
    // The link's text is somebody else's: the reader can see what it really sends.
    link.attrSet('title', request)
  } else if (href.startsWith('kubectl:')) {
    // The terminal reads one command from it, whatever it says.
    const line = `kubectl ${percentDecode(href.slice('kubectl:'.length))}`
    link.attrSet('href', '#')
    link.attrSet('data-kubectl', line)
    link.attrSet('title', line)
  } else if (/^https?:/i.test(href)) {
    link.attrSet('target', '_blank')
    link.attrSet('rel', 'noreferrer')
  } else if (!href.startsWith('#')) {
    link.attrSet('href', '#')
    link.attrSet('data-file', href.replace(/^\.\//, '').replace(/#.*$/, ''))
  }
}
