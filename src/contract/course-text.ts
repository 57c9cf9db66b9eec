import type { TextLanguage } from './language.ts'
import type { ProseSection } from './lesson.ts'

export type { LessonSearchText } from '../lib/search-text.ts'

/** A glossary term of the course, and the lessons that use it. */
export interface Term {
  term: string
  /** Other forms of the term in the texts. */
  also: string[]
  means: string
  language?: TextLanguage
}

export interface GlossaryTerm extends Term {
  /** The term's name in URLs. */
  id: string
  /** [D71] Its id in a to z alone, if that differs. */
  formerId?: string
  /** Ids of the lessons that use the term. */
  lessons: string[]
}

/** The texts of the pages around the lessons, which load them when one of them opens. */
export interface Glossary {
  terms: GlossaryTerm[]
  openings: PartOpening[]
  /** What learners can do after each lesson, by its id. */
  objectives: Record<string, string[]>
  /** [A26] The same for the skills that certificates name, if the course lists any. */
  skills?: Record<string, string[]>
}

/** What a part of the course is about, as safe HTML. `part` is the name of its folder. */
interface PartOpening {
  part: string
  prose: ProseSection[]
}
