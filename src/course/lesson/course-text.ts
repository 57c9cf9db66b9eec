import { join } from 'node:path'
import type { Glossary, LessonSearchText, Term } from '../../contract/course-text.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { TextLanguage } from '../../contract/language.ts'
import type { Lesson, LoadedLesson, ProseSection } from '../../contract/lesson.ts'
import { BUILT_IN_LESSONS, type Course } from './course.ts'
import { readTextFile } from './lesson-folders.ts'
import { explainTerms, nameTerms, plainText, readGlossary, type NamedTerm } from './glossary.ts'
import { slug } from './slug.ts'
import { inLanguage } from './language.ts'

/** The results of all texts of a course together: explained terms, the glossary, and the text for search. */
export interface CourseText {
  prose: Map<string, ProseSection[]>
  /** The prose of each variant of the lessons that have several. */
  ofVariants: Map<string, ProseSection[][]>
  glossary: Glossary
  search: LessonSearchText[]
  problems: SourceProblem[]
}

/** Reads the course's glossary.yaml, and the built-in one if the course has chosen built-in lessons. */
export function textOfCourse(
  { folder, lessons: chosen, settings }: Course,
  lessons: readonly LoadedLesson[],
): CourseText {
  const glossaryIn = (place: string): string | null => readTextFile(join(place, 'glossary.yaml'))
  const builtIn = chosen.some(({ isBuiltIn }) => isBuiltIn) ? glossaryIn(BUILT_IN_LESSONS) : null
  return courseText(glossaryIn(folder), builtIn, lessons, settings.language)
}

/** [D10] A built-in term is kept where a lesson uses it, unless the course explains it itself. */
function courseText(
  source: string | null,
  builtIn: string | null,
  lessons: readonly LoadedLesson[],
  language: TextLanguage | undefined,
): CourseText {
  const problems: SourceProblem[] = []
  const own =
    source === null ? [] : readGlossary(source, problems).map((term) => ({ ...term, ...(language && { language }) }))
  const formsOf = ({ term, also }: Term): string[] => [term, ...also].map(slug)
  const taken = new Set(own.flatMap(formsOf))
  const added = (builtIn === null ? [] : readGlossary(builtIn, [])).filter(
    (term) => !formsOf(term).some((form) => taken.has(form)),
  )
  const terms = nameTerms([...own, ...added])
  const uses = new Map<NamedTerm, string[]>(terms.map((term) => [term, []]))
  const explain = (lesson: Lesson) => explainTerms(inLanguage(lesson.prose, lesson.language), terms)
  const whole = lessons.filter((one) => one.problems.length === 0).map(({ lesson }) => lesson)
  const prose = new Map(
    whole.map((lesson) => {
      const { prose, used } = explain(lesson)
      for (const term of used) uses.get(term)!.push(lesson.id)
      return [lesson.id, prose]
    }),
  )
  const openings = new Map(
    lessons.flatMap(({ lesson, opening }) => (opening ? [[lesson.part.id, opening] as const] : [])),
  )
  const search = whole.map(({ id, prose }) => ({
    lesson: id,
    sections: prose.map((section) => ({ id: section.id, title: section.title, text: plainText(section.html) })),
  }))
  const ofVariants = new Map(
    lessons.flatMap(({ lesson, variants }) =>
      variants ? [[lesson.id, variants.map((one) => explain(one.lesson).prose)] as const] : [],
    ),
  )
  return {
    prose,
    ofVariants,
    search,
    problems,
    glossary: {
      terms: [...uses]
        .filter(([, lessons], i) => lessons.length > 0 || i < own.length)
        .map(([term, lessons]) => ({ ...term, lessons })),
      openings: [...openings].map(([part, prose]) => ({ part, prose: explainTerms(prose, terms).prose })),
      objectives: Object.fromEntries(whole.map(({ id, objectives }) => [id, objectives])),
      skills: Object.fromEntries(whole.flatMap(({ id, skills }) => (skills ? [[id, skills]] : []))),
    },
  }
}
