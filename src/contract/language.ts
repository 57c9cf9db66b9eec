/** [D72] The language of a text, as the attributes of its element. */
export interface TextLanguage {
  lang: string
  dir: 'ltr' | 'rtl'
}

/** The language of the interface, and of the built-in lessons. */
export const ENGLISH: TextLanguage = { lang: 'en', dir: 'ltr' }
