import { ENGLISH, type TextLanguage } from '../../contract/language.ts'
import type { ProseSection } from '../../contract/lesson.ts'
import { languageAttributes } from '../../lib/language-attributes.ts'
import { CONTAINERS } from './markdown-containers.ts'

/** The parts of a lesson's HTML that belong to the interface, each up to the end of its tag's name. */
const OF_INTERFACE = new RegExp(
  ['<button(?= type="button" class="copy")', '<div(?= class="outcome")', '(?<=<div class="why">)<b(?=>)'].join('|'),
  'g',
)
/** These too, but their margins have to follow the text's direction. */
const MARKERS = /<span(?= class="hint-label")|<i(?= class="tick")/g
const DEFAULT_TITLE = new RegExp(
  `(?<=<p class="callout-title">(?:<i [^>]*></i>)?)(?:${Object.values(CONTAINERS).join('|').replaceAll('?', '\\?')})(?=</p>)`,
  'g',
)

/** [D72] Returns the sections as a text in this language, in which the interface's words are marked as English. */
export function inLanguage(sections: readonly ProseSection[], language: TextLanguage | undefined): ProseSection[] {
  if (language === undefined) return [...sections]
  const english = languageAttributes(ENGLISH)
  return sections.map((section) => ({
    ...section,
    language,
    html: section.html
      .replace(DEFAULT_TITLE, `<span${english}>$&</span>`)
      .replace(OF_INTERFACE, `$&${english}`)
      .replace(MARKERS, `$& lang="${ENGLISH.lang}"`),
  }))
}
