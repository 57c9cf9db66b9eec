import { findClosestName } from './closest-name.ts'
import { foldCase, hasJoinedWords, patternOfText, WORD_CHARACTER } from './word-patterns.ts'

/** The text that search covers: each lesson's sections as plain text. */
export interface LessonSearchText {
  lesson: string
  sections: { id: string; title: string; text: string }[]
}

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
  const starts = toPatterns(typed)
  if (starts.length === 0) return []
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

/**
 * Returns the sections that contain at least half of the typed words, for a search that no section matches in full.
 * Rare words count for more than common ones, and double in a title.
 */
export function findClosest(texts: readonly LessonSearchText[], typed: string, most = MAX_HITS): Hit[] {
  const starts = toPatterns(typed)
  const matches = texts.flatMap(({ lesson, sections }) =>
    sections.map((section) => ({
      lesson,
      ...section,
      matched: starts.filter((start) => start.test(section.text) || start.test(section.title)),
    })),
  )
  const weights = new Map(
    starts.map((start) => [
      start,
      Math.log(matches.length / matches.filter((one) => one.matched.includes(start)).length),
    ]),
  )
  const score = ({ matched, title }: (typeof matches)[number]): number =>
    matched.reduce((sum, start) => sum + weights.get(start)! * (start.test(title) ? 2 : 1), 0)
  return matches
    .filter(({ matched }) => matched.length > 0 && matched.length >= starts.length / 2)
    .toSorted((a, b) => score(b) - score(a))
    .slice(0, most)
    .map(({ lesson, id, title, text, matched }) => ({ lesson, section: id, title, snippet: snippetOf(text, matched) }))
}

const splitWords = (typed: string): string[] => foldCase(typed.normalize()).match(/\S+/g) ?? []

/** Fewer than three letters match too much, unless they are a name such as k6 or S3, or in a script such as Chinese. */
export const isLongEnough = (typed: string): boolean =>
  hasJoinedWords(typed) || /^(?:...|\p{L}\d)/u.test(splitWords(typed).join(''))

/** Returns a pattern for each typed word, which matches the start of a word. */
function toPatterns(typed: string): RegExp[] {
  if (!isLongEnough(typed)) return []
  return splitWords(typed).map((word) => {
    const mayBeInside = hasJoinedWords(word) || HAS_PREFIXES.test(word)
    return new RegExp(`${mayBeInside ? '' : `(?<!${WORD_CHARACTER})`}${patternOfText(word)}`, 'iu')
  })
}

/** [D73] These scripts write articles and prepositions as part of the next word. */
const HAS_PREFIXES = /[\p{sc=Arabic}\p{sc=Hebrew}]/u

/** Replaces each typed word that no text contains by the most similar word; returns '' if a word resembles none. */
export function correctSpelling(texts: readonly LessonSearchText[], typed: string): string {
  const known = wordsOf(texts)
  const words = splitWords(typed).map((word) =>
    known.some((one) => one.startsWith(word))
      ? word
      : word.length < MIN_FUZZY_WORD_LENGTH
        ? null
        : findClosestName(word, known),
  )
  return words.includes(null) ? '' : words.join(' ')
}

/** Shorter words resemble too many others. */
const MIN_FUZZY_WORD_LENGTH = 5

const wordsOf = (texts: readonly LessonSearchText[]): string[] => [
  ...new Set(
    texts.flatMap(({ sections }) =>
      sections.flatMap(({ title, text }) => foldCase(`${title} ${text}`).match(/[\p{L}\p{M}\p{N}]{3,}/gu) ?? []),
    ),
  ),
]

function snippetOf(text: string, starts: readonly RegExp[]): string {
  const at = Math.min(...starts.map((start) => start.exec(text)?.index ?? Infinity))
  const from = Number.isFinite(at) ? Math.max(0, at - AROUND) : 0
  const begin = from === 0 ? 0 : nextBreak(text, from)
  const end = nextBreak(text, begin + 3 * AROUND)
  return `${begin === 0 ? '' : '… '}${text.slice(begin, end).trim()}${end >= text.length ? '' : ' …'}`
}

/** The place after the next space, or `from` itself if no space is near. */
function nextBreak(text: string, from: number): number {
  const space = `${text} `.indexOf(' ', from)
  return space < 0 || space - from >= AROUND ? from : space + 1
}
