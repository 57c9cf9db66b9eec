import { escapeHtml } from './escape-html.ts'

/** The attributes for a tag of HTML, with a space before them; '' for a text in the page's own language. */
export const languageAttributes = (language: { lang: string; dir: string } | undefined): string =>
  language ? ` lang="${escapeHtml(language.lang)}" dir="${escapeHtml(language.dir)}"` : ''
