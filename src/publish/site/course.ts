import { readFile } from 'node:fs/promises'
import path from 'node:path'
import type { CourseInPage } from '../../course/lesson/course-in-page.ts'
import { toFileBytes } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { OFFLINE_NEEDS } from '../../contract/offline.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { describeFront } from '../../course/lesson/course-front.ts'
import { textOfCourse } from '../../course/lesson/course-text.ts'
import { servedFiles } from './served-files.ts'
import { withoutPool, withoutSolution } from '../../course/lesson/hide-solutions.ts'
import {
  toLessonCard,
  jsonModule,
  lessonModule,
  puzzleOfferOf,
  reviewsModule,
} from '../../course/lesson/page-modules.ts'
import { loadLessons, type LessonOnDisk } from '../../course/lesson/load.ts'
import { asciiSlug } from '../../course/lesson/slug.ts'
import { sha256 } from '../../node/system/files.ts'
import { siteVersions } from '../../node/versions.ts'
import { warnOnce } from '../../node/warnings.ts'
import { prefixProblemPaths, warnOfMisplaced, dedupeProblems } from '../../node/find-lessons.ts'
import { authoringFiles } from './authoring-files.ts'
import type { CourseBranding } from './branding.ts'
import { noteOnEditions, noteOnLinks, noteOnOrder, notesOnSolutions } from './course-notes.ts'
import { figureFiles } from './figure-files.ts'
import { readLogo } from './logo.ts'
import { packageFiles } from './package-files.ts'
import { worldScript } from './world-script.ts'

/** A course in the form of the page: the data for its index.html, and the files beside it. */
export interface SiteCourse {
  /** Its permanent name on learning platforms, if it has been given one. */
  id: string | undefined
  look: CourseBranding
  /** The lessons that the site has, with their solutions even if it has none. */
  lessons: Lesson[]
  inPage: CourseInPage
  files: Map<string, string | Uint8Array>
  /** What the instructor should know about the site. */
  notes: string[]
  /** Problems in the course. A lesson with problems is left out. */
  problems: SourceProblem[]
}

interface SiteOptions {
  /** Use only these lessons. */
  some?: LessonOnDisk[]
  /** All the course's lessons, if they are loaded already. */
  loaded?: LessonOnDisk[]
  /** [D11] false: leave the solutions out. */
  solutions?: boolean | undefined
  /** [SC31] A school deals the exams' tasks, so the site has none. */
  dealsExams?: boolean
  /** [D92] Draws the lessons' figures, which may need a sandbox. */
  drawsFigures?: boolean
}

/** `root` is the folder that contains lessons/. */
export async function siteCourse(
  root: string,
  { some, loaded, solutions = true, dealsExams, drawsFigures }: SiteOptions = {},
): Promise<SiteCourse> {
  const read = readCourse(root)
  warnOfMisplaced(read)
  const { settings: course, folder } = read
  const all = some ?? loaded ?? (await loadLessons(root))
  const whole = all.filter((one) => one.problems.length === 0)
  const shown = solutions ? whole : whole.map(withoutSolution)
  const text = textOfCourse(read, shown)
  const files = new Map<string, string | Uint8Array>()
  /**
   * Each name contains its content's hash, like everything in assets/, because hosts let browsers cache that folder for
   * ever.
   */
  const add = (name: string, module: string): string => {
    const file = `assets/${asciiSlug(name)}-${sha256(module).slice(0, 12)}.js`
    files.set(file, module)
    return file
  }

  const lessons: Record<string, string> = {}
  const worlds: Record<string, string> = {}
  for (const one of shown) {
    const { lesson } = one
    const served = dealsExams ? withoutPool(one) : one
    lessons[lesson.id] = add(lesson.id, lessonModule(served, text))
    const file = path.join(one.folder, 'world.ts')
    const world = await textAt(file)
    if (world !== null) worlds[lesson.id] = add(`${lesson.id}-world`, worldScript(world, file))
    for (const [name, content] of Object.entries(servedFiles(served)))
      files.set(`lessons/${lesson.id}/${name}`, toFileBytes(content))
  }
  const packages = await packageFiles(whole)
  for (const [name, content] of packages.files) files.set(name, content)
  for (const [name, content] of await authoringFiles(root, whole, { solutions })) files.set(name, content)
  const figures = await figureFiles(drawsFigures ? whole : [], { solutions })
  for (const [name, content] of figures.files) files.set(name, content)
  // A figure may fail for want of a package, which must not keep a course from its learners.
  for (const problem of figures.problems) warnOnce(problem)
  files.set(OFFLINE_NEEDS, JSON.stringify(packages.needs))

  const ofFront: SourceProblem[] = []
  const logo = readLogo(read, ofFront)
  if (logo) files.set(logo.icon.src, logo.bytes)
  const front = describeFront(course, whole)
  // A preview has no first page to speak of, and a course with problems gets no site.
  if (course.demonstration && !some && whole.length === all.length) {
    const { makeDemonstration } = await import('./demonstration.ts')
    front.demonstration = await makeDemonstration(read, course.demonstration, whole, ofFront)
  }
  const look = { ...course, ownName: front.own?.name, icon: logo?.icon }

  const inPage = {
    title: course.title ?? '',
    summary: course.summary ?? '',
    audience: course.audience,
    front,
    cards: whole.map((one) => toLessonCard((dealsExams ? withoutPool(one) : one).lesson)),
    lessons,
    worlds,
    glossary: add('glossary', jsonModule(text.glossary)),
    search: add('search', jsonModule(text.search)),
    reviews: add('reviews', reviewsModule(shown)),
    puzzles: puzzleOfferOf(shown),
    packages: packages.list,
    lessonsWithPackages: packages.lessons,
  }
  const versions = await siteVersions(root)
  // An author's view as a learner is reloaded when this changes, which an edit of a mutant must not cause.
  const version = sha256(JSON.stringify([inPage, look, some ? null : versions])).slice(0, 12)
  return {
    id: course.id,
    look,
    lessons: whole.map(({ lesson }) => lesson),
    files,
    inPage: { version, versions, ...inPage },
    notes: [
      ...noteOnLinks(whole),
      ...noteOnOrder(read),
      ...noteOnEditions(read),
      ...(solutions ? [] : notesOnSolutions(whole, dealsExams ? shown.map(withoutPool) : shown)),
    ],
    problems: dedupeProblems([
      ...prefixProblemPaths(folder, read.problems),
      ...all.flatMap((one) => prefixProblemPaths(one.folder, one.problems)),
      ...prefixProblemPaths(folder, [...text.problems, ...ofFront]),
    ]),
  }
}

const textAt = (file: string): Promise<string | null> => readFile(file, 'utf8').catch(() => null)
