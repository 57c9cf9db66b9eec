/**
 * Made by the lessons plugin at build time: the cards are in the main bundle, and each lesson is a chunk of its own.
 */
declare module 'virtual:lessons' {
  import type { RequestHandler } from 'msw'
  import type { LessonCard, LessonInPage } from '../../contract/lesson.ts'
  /** The course's name; '' if it has none. */
  export const title: string
  /** Describes the course in a sentence; '' if it has no description. */
  export const summary: string
  export const audience: import('../../contract/lesson.ts').Audience | undefined
  export const front: import('../../contract/course-front.ts').CourseFront | undefined
  export const versions: import('../../contract/sitting.ts').SiteVersions | undefined
  export const puzzles: import('../../contract/review.ts').PuzzleOffer | undefined
  export const cards: LessonCard[]
  export function loadLesson(id: string): Promise<LessonInPage>
  /** The outside worlds, for lessons that have one. */
  export const worlds: Record<string, () => Promise<{ handlers: RequestHandler[] }>>
}

/** The terms of lessons/glossary.yaml, with the lessons that use them, and what each part is about. */
declare module 'virtual:glossary' {
  const glossary: import('../../contract/course-text.ts').Glossary
  export default glossary
}

/** Every lesson's text without its markup. */
declare module 'virtual:lesson-search' {
  const texts: import('../../contract/course-text.ts').LessonSearchText[]
  export default texts
}

/** The lessons' summaries by their ids. Only lists of lessons need them, so the cards may lack them. */
declare module 'virtual:lesson-summaries' {
  const summaries: Record<string, string>
  export default summaries
}

/** The lessons' pull requests. */
declare module 'virtual:reviews' {
  const reviews: import('../../contract/review.ts').CourseReviews
  export default reviews
}

/** Made by the packages plugin: Python packages that lessons use in addition to the sandbox's. */
declare module 'virtual:packages' {
  import type { ServedPackage } from '../../lab/packages/site.ts'
  const packages: ServedPackage[]
  export default packages
}

/** The ids of the lessons that use any of these. */
declare module 'virtual:lessons-with-packages' {
  const ids: string[]
  export default ids
}

/** What the sandbox's packages and their extras require, by package. */
declare module 'virtual:package-extras' {
  const extras: Record<string, string[]>
  export default extras
}

/** The docs as HTML. */
declare module 'virtual:manual' {
  const manual: import('../../contract/manual.ts').Manual
  export default manual
}
