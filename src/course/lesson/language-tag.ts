import type { TextLanguage } from '../../contract/language.ts'

/** Reads a tag of BCP 47, such as pt-BR. Returns null if it names no known language. */
export function readLanguageTag(tag: string): TextLanguage | null {
  try {
    const locale = new Intl.Locale(tag) as Intl.Locale & { getTextInfo(): { direction?: TextLanguage['dir'] } }
    const name = new Intl.DisplayNames('en', { type: 'language', fallback: 'none' }).of(locale.language)
    return name === undefined ? null : { lang: locale.toString(), dir: locale.getTextInfo().direction ?? 'ltr' }
  } catch {
    return null
  }
}
