import { escapeHtml } from '../../lib/escape-html.ts'
import { buildPaletteCss } from '../../course/lesson/palette.ts'
import type { TextLanguage } from '../../contract/language.ts'
import type { Icon } from './logo.ts'

/** A course's name, summary, colour and logo. */
export interface CourseBranding {
  title?: string
  summary?: string
  colour?: string
  language?: TextLanguage
  /** [D75] For a course of an author's own lessons. It stands in for a missing title or summary. */
  ownName?: string | undefined
  icon?: Icon | undefined
}

/**
 * Replaces what `found` matches. Throws if there is no match, because a renamed part of the page would otherwise go
 * unnoticed.
 */
export function replaceOrThrow(page: string, found: RegExp, text: string): string {
  if (!found.test(page)) throw new Error(`the page has no ${found.source}`)
  return page.replace(found, () => text)
}

/** Returns the page's index.html with the look of a course. Its scripts and styles do not change. */
export function withBranding(page: string, look: CourseBranding): string {
  const { colour, icon, ownName, title = ownName, summary = ownName } = look
  let own = icon ? withLogo(page, icon) : page
  if (title !== undefined) own = replaceOrThrow(own, /<title>[^<]*<\/title>/, `<title>${escapeHtml(title)}</title>`)
  if (summary !== undefined)
    own = replaceOrThrow(
      own,
      /<meta name="description" content="[^"]*"/,
      `<meta name="description" content="${escapeHtml(summary)}"`,
    )
  return colour === undefined
    ? own
    : replaceOrThrow(own, /<\/head>/, `<style>${buildPaletteCss(colour)}</style></head>`)
}

/** [D74] The logo is a background in place of Faultline's mark, so nothing in an SVG can run or reach the page. */
function withLogo(page: string, { src, type }: Icon): string {
  // iOS takes no SVG for an app's icon.
  const touchIcon = type === 'image/png' ? `<link rel="apple-touch-icon" href="./${src}" />` : ''
  const style = `[data-logo]{width:24px;height:24px;border-radius:4px;stroke-opacity:0;background:#fff url(./${src}) center/contain no-repeat}`
  const own = replaceOrThrow(page, /<link rel="icon"[^>]*>/, `<link rel="icon" href="./${src}" type="${type}" />`)
  return replaceOrThrow(own, /<link rel="apple-touch-icon"[^>]*>/, `${touchIcon}<style>${style}</style>`)
}
