import path from 'node:path'
import { ARCHIVE } from '../../contract/earlier-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { SiteVersions } from '../../contract/sitting.ts'
import { Archive } from '../../course/lesson/archive/archive.ts'
import { hashContent } from '../../course/lesson/archive/contents.ts'
import { isNumbered } from '../../course/lesson/archive/numbered-editions.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { BUILT_IN_LESSONS, readCourse, builtInFolder, type Course } from '../../course/lesson/course.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { isSitting, type SittingLesson } from '../../course/sitting/plan.ts'
import { courseVersion, faultlineVersion } from '../../node/versions.ts'
import { getCourseArchivePath, archiveText, readArchive } from './archive.ts'
import { currentEdition, type Edition } from './edition.ts'
import { saveArchive } from './save.ts'
import { sittingEntry, listArchivedEditions, type ArchivedEdition } from './sitting-entries.ts'

/** The editions of one drill or exam. `current` is an id. `archived` is oldest first, and may include the current. */
export interface Editions {
  current: string
  archived: ArchivedEdition[]
  /** The lesson's own archive, if it has one. */
  file?: string
}

/** `courseDir`: as for courseVersion. For a built-in lesson, it is the course that has chosen it. */
export async function loadSittingEditions(lesson: SittingLesson, courseDir: string): Promise<Editions> {
  const course = readCourse(courseDir)
  const own = hasOwnArchive(course, lesson.id) && { file: `lessons/${lesson.id}/${ARCHIVE}` }
  return { current: hashContent(await editionIn(course, lesson)), archived: archivedIn(course, lesson.id), ...own }
}

/** The lesson as it is now. */
export const loadCurrentEdition = (lesson: SittingLesson, courseDir: string): Promise<Edition> =>
  editionIn(readCourse(courseDir), lesson)

const isBuiltIn = ({ lessons }: Course, id: string): boolean => lessons.some((one) => one.id === id && one.isBuiltIn)

const hasOwnArchive = (course: Course, id: string): boolean =>
  !isBuiltIn(course, id) && isFile(path.join(course.folder, id, ARCHIVE))

const editionIn = (course: Course, lesson: SittingLesson): Promise<Edition> =>
  currentEdition(
    lesson,
    isBuiltIn(course, lesson.id) ? builtInFolder(course, lesson.id) : path.join(course.folder, lesson.id),
  )

/** [D10] A built-in lesson brings its archive along. The course's own holds only the editions that this one lacks. */
const archivedIn = (course: Course, id: string): ArchivedEdition[] =>
  [...(isBuiltIn(course, id) ? [BUILT_IN_LESSONS] : []), course.folder]
    .flatMap((folder) => [
      ...readArchive(getCourseArchivePath(folder)),
      ...listArchivedEditions(Archive.ofLesson(path.join(folder, id))),
    ])
    .filter(({ edition }) => edition.lesson === id)

const currentEditions = (course: Course, lessons: readonly Lesson[]): Promise<Edition[]> =>
  Promise.all(lessons.filter(isSitting).map((lesson) => editionIn(course, lesson)))

/** [Z9] What a site with these lessons writes into its sittings. */
export async function siteVersions(courseDir: string, lessons: readonly Lesson[]): Promise<SiteVersions> {
  const editions = await currentEditions(readCourse(courseDir), lessons)
  return {
    faultline: await faultlineVersion(),
    course: await courseVersion(courseDir),
    editions: Object.fromEntries(editions.map((edition) => [edition.lesson, hashContent(edition)])),
  }
}

/**
 * [Z10] Adds the current editions of the drills and exams among these lessons to their archives, or else to the course's
 * editions.json. Returns what to tell the author, or ''.
 */
export async function archiveEditions(courseDir: string, lessons: readonly Lesson[]): Promise<string> {
  const course = readCourse(courseDir)
  const shared = getCourseArchivePath(courseDir)
  const missing = (await currentEditions(course, lessons)).filter(
    (edition) => !archivedIn(course, edition.lesson).some(({ id }) => id === hashContent(edition)),
  )
  if (missing.length === 0 || isInstalled(shared)) return ''
  const versions = { course: await courseVersion(courseDir), faultline: await faultlineVersion() }
  const fileOf = ({ edition: { lesson } }: ArchivedEdition): string =>
    hasOwnArchive(course, lesson) ? path.join(course.folder, lesson, ARCHIVE) : shared
  const byFile = Map.groupBy(
    missing.map((edition) => ({ id: hashContent(edition), ...versions, edition })),
    fileOf,
  )
  const told = [...byFile].map(([file, added]) => {
    saveArchive(file, file === shared ? archiveText([...readArchive(file), ...added]) : withAdded(course, file, added))
    return (
      `${file} now has this edition of ${added.map(({ edition }) => edition.lesson).join(', ')}. ` +
      'Commit the file, so that sittings can still be graded after you change a lesson.'
    )
  })
  return told.join('\n')
}

function withAdded(course: Course, file: string, added: readonly ArchivedEdition[]): string {
  const archive = new Archive(file)
  for (const one of added) archive.add({ ...sittingEntry(archive, one), ...(isNumbered(course) && { draft: true }) })
  return archive.text()
}
