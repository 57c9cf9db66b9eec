import { escapeHtml } from '../../lib/escape-html.ts'
import { buildPaletteCss } from '../../course/lesson/palette.ts'
import type { TextLanguage } from '../../contract/language.ts'

/** A course's name, summary and colour. */
export interface CourseBranding {
  title?: string
  summary?: string
  colour?: string
  language?: TextLanguage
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
export function withBranding(page: string, { title, summary, colour }: CourseBranding): string {
  let own = page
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
