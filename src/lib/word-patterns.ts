/** [D73] Finds and counts words in any script, also in those that put no spaces between them. */

const classOf = (...scripts: string[]): string => scripts.map((script) => `\\p{scx=${script}}`).join('')

const UNSPACED = classOf('Han', 'Hiragana', 'Katakana', 'Thai', 'Lao', 'Khmer', 'Myanmar')
/** Korean has spaces, but attaches particles to its words. */
const JOINED = UNSPACED + classOf('Hangul')
const JOINED_LETTER = new RegExp(`(?=\\p{L})[${JOINED}]`, 'u')
const UNSPACED_LETTERS = new RegExp(`(?=\\p{L})[${UNSPACED}]`, 'gu')

/** Whether the text is in a script in which no space or punctuation marks where a word ends. */
export const hasJoinedWords = (text: string): boolean => JOINED_LETTER.test(text)

/** A pattern for a character that continues a word, in the other scripts. */
export const WORD_CHARACTER = `(?![${JOINED}])[\\p{L}\\p{M}\\p{N}]`

/** Like `toLowerCase`, but also for the letters whose small form depends on the language or on their place. */
export const foldCase = (text: string): string => text.replace(/[İı]/g, 'i').toLowerCase().replaceAll('ς', 'σ')

/** A pattern for the text itself, to be used with the flags i and u. Those know nothing of Turkish İ and ı. */
export const patternOfText = (text: string): string =>
  text.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`).replace(/[iIİı]/g, '[iİı]')

/** In a script without spaces, two letters count as a word. */
export function countWords(text: string): number {
  const spaced = text.replace(UNSPACED_LETTERS, ' ').split(/\s+/)
  const unspaced = text.match(UNSPACED_LETTERS)?.length ?? 0
  return spaced.filter((word) => /[\p{L}\p{N}_]/u.test(word)).length + Math.ceil(unspaced / 2)
}
