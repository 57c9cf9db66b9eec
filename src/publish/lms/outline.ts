import { asciiSlug } from '../../course/lesson/slug.ts'
import { sha256 } from '../../node/system/files.ts'
import type { SiteCourse } from '../site/course.ts'
import type { TextLanguage } from '../../contract/language.ts'

/**
 * An entry in the list of a learning platform (LMS). `name` is the same in each build, so that a newer package replaces
 * the older one.
 */
export interface Entry {
  name: string
  title: string
  summary: string
  language?: TextLanguage
}
export interface OutlineLesson extends Entry {
  /** The lesson's id, such as 04-resilience/01-timeouts. */ id: string
}
export interface OutlinePart extends Entry {
  lessons: OutlineLesson[]
}
export interface Outline extends Entry {
  parts: OutlinePart[]
}

/** [K40] A course without an id is identified by its title, or by its lessons if it has none. */
export function buildCourseOutline({
  id,
  look: { title, summary, language },
  inPage: { cards },
}: Pick<SiteCourse, 'id' | 'look' | 'inPage'>): Outline {
  const name = id ?? nameOf('course', title ?? cards.map((card) => card.id).join())
  const parts = [...Map.groupBy(cards, ({ part }) => part.id).values()].map((its): OutlinePart => ({
    name: nameOf('part', its[0]!.part.id),
    title: its[0]!.part.title,
    summary: its.map((card) => card.title).join(', '),
    language: its[0]!.part.language,
    lessons: its.map((card) => ({
      name: nameOf('lesson', card.id),
      id: card.id,
      title: card.title,
      summary: card.summary,
      language: card.language,
    })),
  }))
  return {
    name,
    title: title ?? 'Faultline',
    summary: summary ?? parts.map((part) => part.title).join(', '),
    language,
    parts,
  }
}

/** Returns a name that is valid in XML, in addresses and as a file name, whatever characters the text has. */
const nameOf = (kind: string, text: string): string =>
  [kind, asciiSlug(text), sha256(text).slice(0, 8)].filter((part) => part !== '').join('-')
