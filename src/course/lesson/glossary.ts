import * as z from 'zod'
import type { GlossaryTerm, Term } from '../../contract/course-text.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { ENGLISH } from '../../contract/language.ts'
import type { ProseSection } from '../../contract/lesson.ts'
import { languageAttributes } from '../../lib/language-attributes.ts'
import { foldCase, hasJoinedWords, patternOfText, WORD_CHARACTER } from '../../lib/word-patterns.ts'
import { createIdMaker } from './slug.ts'
import { readYaml } from './yaml.ts'

/** Reads lessons/glossary.yaml, and finds its terms in a lesson's text. */
const GLOSSARY = 'glossary.yaml'

const text = z.string().min(1)
export const glossarySchema = z.strictObject({
  terms: z
    .array(
      z.strictObject({
        term: text.describe('The term as it is usually written, such as "consumer group"'),
        also: z.array(text).default([]).describe('Other forms in which a text uses it, such as its plural'),
        means: text.describe('What it means, in one to three sentences'),
      }),
    )
    .default([])
    .describe('A list of {term, also, means}'),
})

export function readGlossary(source: string, problems: SourceProblem[]): Term[] {
  const { data, lineOf } = readYaml(source, glossarySchema, GLOSSARY, problems)
  const terms = data?.terms ?? []
  const seen = new Set<string>()
  for (const [i, { term, also }] of terms.entries()) {
    for (const form of [term, ...also].map((form) => form.toLowerCase())) {
      if (seen.has(form))
        problems.push({
          file: GLOSSARY,
          line: lineOf('terms', i),
          key: 'terms',
          message: `"${form}" is defined twice`,
          help: 'Keep one of the two.',
        })
      seen.add(form)
    }
  }
  return terms
}

export type NamedTerm = Omit<GlossaryTerm, 'lessons'>

export function nameTerms(terms: readonly Term[]): NamedTerm[] {
  const idFor = createIdMaker('term')
  return terms.map((term) => ({ ...term, ...idFor(term.term) }))
}

/** Elements whose text stays unchanged, because they react to clicks or are not prose. */
const LEFT_ALONE = /^(a|button|code|pre|h[1-6]|summary|figcaption|svg|label|title)$/

/** A tag, or the text up to the next one. The HTML comes from markdown-it, which writes a > in attributes as &gt;. */
const PIECE = /<(\/?)([a-z][\w-]*)[^>]*>|[^<]+|</gi

/** Makes the first use of each term a button that opens its explanation. Also returns the terms that the text uses. */
export function explainTerms(
  prose: readonly ProseSection[],
  terms: readonly NamedTerm[],
): { prose: ProseSection[]; used: NamedTerm[] } {
  const byForm = new Map(
    terms.flatMap((term) => [term.term, ...term.also].map((form) => [foldCase(form), term] as const)),
  )
  const used = new Set<NamedTerm>()
  if (byForm.size === 0) return { prose: [...prose], used: [] }
  const pattern = patternOfForms([...byForm.keys()])
  const explain = ({ html, ...section }: ProseSection): ProseSection => {
    const here: NamedTerm[] = []
    const explained = inProse(html, (words) =>
      words.replace(pattern, (form: string) => {
        const term = byForm.get(foldCase(form))
        if (term === undefined || used.has(term) || isEverydayWord(form, term)) return form
        used.add(term)
        here.push(term)
        return `<button type="button" class="term" popovertarget="${idOf(term)}">${form}</button>`
      }),
    ).replace(BEFORE_A_MARK, '<span class="kept">$1$3</span>$2')
    return { ...section, html: explained + here.map((term) => popover(term, section)).join('') }
  }
  return { prose: prose.map(explain), used: [...used] }
}

/** [D73] Matches any of the forms as a whole word, the longest first. Some scripts do not show where a word ends. */
function patternOfForms(forms: string[]): RegExp {
  const longestFirst = forms.toSorted((a, b) => b.length - a.length)
  const joined = longestFirst.filter(hasJoinedWords).map(patternOfText)
  const spaced = longestFirst.filter((form) => !hasJoinedWords(form)).map(patternOfText)
  const goesOn = `${WORD_CHARACTER}|[_-]`
  const whole = spaced.length > 0 ? [`(?<!${goesOn})(?:${spaced.join('|')})(?!${goesOn})`] : []
  return new RegExp([...joined, ...whole].join('|'), 'giu')
}

/** An acronym counts only in capitals: REST, but not "the rest". */
const isEverydayWord = (form: string, { term, also }: Term): boolean =>
  ![term, ...also].some((one) => (/^[A-Z]{2,}s?$/.test(one) ? one === form : foldCase(one) === foldCase(form)))

/** A term with the punctuation after it. A browser may break the line after any button, even before a comma. */
const BEFORE_A_MARK =
  /(<button type="button" class="term"[^>]*>[^<]*<\/button>)(<\/(?:em|strong)>)?([.,;:!?)،؛؟、。，；：！？）]+)/g

const idOf = ({ id }: NamedTerm): string => `term-${id}`

const popover = (term: NamedTerm, around: Pick<ProseSection, 'language'>): string =>
  `<div popover id="${idOf(term)}" class="explained"${languageAttributes(term.language ?? (around.language && ENGLISH))}><strong>${escaped(term.term)}</strong> ${escaped(term.means)}</div>`

const escaped = (words: string): string =>
  words.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')

/** Changes the text between a section's tags, except in elements that stay unchanged. */
function inProse(html: string, change: (words: string) => string): string {
  let within = 0
  return html.replace(PIECE, (piece, slash: string | undefined, tag: string | undefined) => {
    if (tag === undefined) return within > 0 ? piece : change(piece)
    if (LEFT_ALONE.test(tag.toLowerCase()) && !piece.endsWith('/>')) within += slash === '/' ? -1 : 1
    return piece
  })
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'", '#x26': '&', '#x3C': '<' }

/** The text of a section without its tags. */
export const plainText = (html: string): string =>
  html
    .replace(/<\/?(?:p|li|div|h\d|tr|td|th|pre|figure|details|summary|br)\b[^>]*>/g, ' ')
    .replace(/<[^>]*>/g, '')
    .replace(/&(amp|lt|gt|quot|#39|#x26|#x3C);/g, (_, name: string) => ENTITIES[name]!)
    .replace(/\s+/g, ' ')
    .trim()
