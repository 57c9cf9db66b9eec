import { nearest } from '../../../../lib/spelling.ts'
import type { LessonSearchText } from '../../../stores/contract.ts'

/** A section that contains all words of a search. */
interface Hit {
  lesson: string
  section: string
  title: string
  snippet: string
}

const MAX_HITS = 12
/** The number of characters to show on either side of the first match. */
const AROUND = 40

/**
 * Returns the sections that contain every typed word, or a word that begins with it. Those with a match in their title
 * come first.
 */
export function findInTexts(texts: readonly LessonSearchText[], typed: string, most = MAX_HITS): Hit[] {
  const words = typed
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  if (words.join('').length < 3) return []
  const starts = words.map(
    (word) => new RegExp(`(?<![\\p{L}\\p{N}])${word.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)}`, 'iu'),
  )
  const found = texts.flatMap(({ lesson, sections }) =>
    sections.flatMap(({ id, title, text }) => {
      if (!starts.every((start) => start.test(text) || start.test(title))) return []
      return [
        {
          inTitle: starts.some((start) => start.test(title)),
          hit: { lesson, section: id, title, snippet: snippetOf(text, starts) },
        },
      ]
    }),
  )
  return [...found.filter(({ inTitle }) => inTitle), ...found.filter(({ inTitle }) => !inTitle)]
    .slice(0, most)
    .map(({ hit }) => hit)
}

/** Replaces each typed word that no text contains by the most similar word; returns '' if a word resembles none. */
export function respelt(texts: readonly LessonSearchText[], typed: string): string {
  const known = wordsOf(texts)
  const words = typed
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
    .map((word) =>
      known.some((one) => one.startsWith(word)) ? word : word.length < SHORTEST ? null : nearest(word, known),
    )
  return words.includes(null) ? '' : words.join(' ')
}

/** Shorter words resemble too many others. */
const SHORTEST = 5

const wordsOf = (texts: readonly LessonSearchText[]): string[] => [
  ...new Set(
    texts.flatMap(({ sections }) =>
      sections.flatMap(({ title, text }) => `${title} ${text}`.toLowerCase().match(/[\p{L}\p{N}]{3,}/gu) ?? []),
    ),
  ),
]

function snippetOf(text: string, starts: readonly RegExp[]): string {
  const at = Math.min(...starts.map((start) => start.exec(text)?.index ?? Infinity))
  const from = Number.isFinite(at) ? Math.max(0, at - AROUND) : 0
  const begin = from === 0 ? 0 : text.indexOf(' ', from) + 1
  const end = text.indexOf(' ', begin + 3 * AROUND)
  return `${begin === 0 ? '' : '… '}${text.slice(begin, end < 0 ? undefined : end)}${end < 0 ? '' : ' …'}`
}
