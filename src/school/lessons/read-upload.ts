import path from 'node:path'
import type { Edition } from '../../contract/edition.ts'
import { editionOf } from '../../course/lesson/archive/edition-of.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import type { Lesson, LoadedLesson } from '../../contract/lesson.ts'
import type { ShownLesson } from '../../contract/school-lessons.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { textOfCourse } from '../../course/lesson/course-text.ts'
import { readCourse, type Course } from '../../course/lesson/course.ts'
import { readFrontmatter } from '../../course/lesson/frontmatter.ts'
import { applyGuardSetting } from '../../course/lesson/guards.ts'
import { withoutSolution } from '../../course/lesson/hide-solutions.ts'
import { readFiles, readTemplates, collectLinkTargets } from '../../course/lesson/load.ts'
import { fileProblem } from '../../course/lesson/untrusted/limits.ts'
import { normaliseLessonFiles, readUntrusted, type UntrustedLesson } from '../../course/lesson/untrusted/read-folder.ts'
import { prepareWithheldChecks } from '../../course/lesson/untrusted/withheld.ts'
import { LIMITS } from '../limits.ts'
import type { BuiltEdition } from './tables.ts'

export interface UploadToRead {
  folder: LessonFolder
  /** The folder of the school's course. */
  course: string
  /** The lessons of the course whose world.ts the school has loaded. */
  worlds: string[]
  /** The lessons that the class has added, to which the text may link. */
  added: string[]
  part: Lesson['part']
  /** If it corrects a lesson of the course: how that is graded. */
  corrects: { hasGuards: boolean; machinesDiffer?: boolean | undefined } | null
}

export interface ReadUpload {
  loaded: LoadedLesson
  built: Omit<BuiltEdition, 'pointsMax'>
  shown: ShownLesson
  asEarlier: Edition[]
}

const OF_SITTING = fileProblem('lesson.md', 'drills and exams cannot be uploaded', 'Edit it in the course’s folder.')

/** [SC107] Reads an upload with the parser of every lesson. It reads only the course's files from disk, and runs no code. */
export async function readUpload(given: UploadToRead): Promise<ReadUpload | { problems: SourceProblem[] }> {
  const course = readCourse(given.course)
  const { worldOf, ...loaded } = await parsed(given, course)
  const problems = [...loaded.problems, ...(loaded.lesson.sitting ? [OF_SITTING] : [])]
  if (problems.length > 0) return { problems }

  const all = loaded.variants ?? [loaded]
  const withheld = normaliseLessonFiles(given.folder.withheld)
  const variants = all.map((one) => {
    const checks = { ...one.lesson.checks, ...prepareWithheldChecks(one, withheld) }
    return { lesson: { ...one.lesson, checks, prose: [] }, mistakes: one.mutants.map(({ overlay }) => overlay) }
  })
  const stored = {
    built: { variants, ...(worldOf !== undefined && { worldOf }) },
    shown: shownOf(course, loaded),
    asEarlier: all.map(({ lesson }) => editionOf(lesson)),
  }
  if (JSON.stringify(stored).length <= LIMITS.builtLesson) return { loaded, ...stored }
  const message = `with its variants, mutants and pictures included, the lesson is over ${LIMITS.builtLesson / 1e6} MB`
  return { problems: [fileProblem('lesson.md', message, 'Make its largest files smaller, or draw fewer variants.')] }
}

async function parsed(
  { folder, worlds, added, part, corrects }: UploadToRead,
  course: Course,
): Promise<UntrustedLesson> {
  const placeOf = (id: string) => course.lessons.find((one) => one.id === id)
  const filesOf = async (id: string): Promise<Files | undefined> => placeOf(id) && readFiles(placeOf(id)!.folder, [])
  const original = corrects ? placeOf(folder.id) : undefined
  const isBuiltIn = original?.isBuiltIn ?? false
  const { lessons, library } = collectLinkTargets(course, folder.id, isBuiltIn)
  const scripts: Record<string, string> = {}
  // Of several lessons with the same world.ts, a correction takes its own.
  for (const id of worlds.toSorted((a, b) => Number(b === folder.id) - Number(a === folder.id))) {
    const script = 'world.ts' in folder.files ? getFileText((await filesOf(id)) ?? {}, 'world.ts') : undefined
    if (script !== undefined) scripts[id] = script
  }
  const loaded = await readUntrusted(folder, {
    part,
    lessons: [...lessons, ...added],
    library: { ...library, own: [...library.own, ...added] },
    templates: await readTemplates(isBuiltIn ? [BUILT_IN] : [BUILT_IN, path.join(course.folder, '..')]),
    worlds: scripts,
    filesOf: original && filesOf,
  })
  // A corrected typo must change neither the grading, nor a title that course.yaml has given.
  const text = corrects && getFileText((await filesOf(folder.id)) ?? {}, 'lesson.md')
  const written = text ? readFrontmatter(text, 'lesson.md', []).data?.title : undefined
  const language = isBuiltIn ? undefined : course.settings.language
  const asInCourse = ({ lesson, ...rest }: LoadedLesson): LoadedLesson => {
    const title = (lesson.title === written && original?.title) || lesson.title
    const machinesDiffer = lesson.machinesDiffer ?? corrects?.machinesDiffer ?? true
    const placed = { ...rest, lesson: { ...lesson, title, machinesDiffer, ...(language && { language }) } }
    return corrects ? applyGuardSetting(corrects.hasGuards, placed) : placed
  }
  return { ...loaded, ...asInCourse(loaded), ...(loaded.variants && { variants: loaded.variants.map(asInCourse) }) }
}

/** As a site without solutions has it. */
function shownOf(course: Course, loaded: LoadedLesson): ShownLesson {
  const hidden = withoutSolution(loaded)
  const [{ prose, ofVariants }, { id }] = [textOfCourse(course, [hidden]), hidden.lesson]
  const help = course.settings.help && { help: course.settings.help }
  const variants = hidden.variants?.map(({ lesson }, i) => ({ ...lesson, ...help, prose: ofVariants.get(id)![i]! }))
  return { ...hidden.lesson, ...help, prose: prose.get(id)!, ...(variants && { variants }) }
}
