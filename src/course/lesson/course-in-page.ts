import type { CourseFront } from '../../contract/course-front.ts'
import type { Audience, LessonCard } from '../../contract/lesson.ts'
import type { PuzzleOffer } from '../../contract/review.ts'
import type { SiteVersions } from '../../contract/sitting.ts'
import type { ServedPackage } from '../../lab/packages/site.ts'

/**
 * The course of a page that was built without one. `faultline build` writes it into the element #course of index.html.
 * Files are named by their addresses beside the page; each is a module.
 */
export interface CourseInPage {
  /** Changes whenever the course changes. */
  version: string
  /** What sittings record. */
  versions?: SiteVersions
  title: string
  summary: string
  audience?: Audience | undefined
  front?: CourseFront
  cards: LessonCard[]
  /** Addresses by lesson id. */
  lessons: Record<string, string>
  worlds: Record<string, string>
  glossary: string | null
  search: string | null
  reviews?: string
  puzzles?: PuzzleOffer | undefined
  packages: ServedPackage[]
  lessonsWithPackages: string[]
}

export const NO_COURSE: CourseInPage = {
  version: '',
  title: '',
  summary: '',
  cards: [],
  lessons: {},
  worlds: {},
  glossary: null,
  search: null,
  packages: [],
  lessonsWithPackages: [],
}
