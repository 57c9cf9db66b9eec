import { UsageError } from '../../contract/usage-error.ts'
import { loadCourseOutline, warnOfCourseProblems } from '../../grading/course.ts'
import type { GradedLesson } from '../../grading/grader.ts'
import type { Withheld } from '../../grading/grading-yaml.ts'
import { formatTruncatedList } from '../../grading/intake/unused-inputs.ts'
import { readCourseWithheld, type Class, type ClassInputs } from '../../grading/read-class.ts'
import { needsProof } from '../../grading/withheld-proof.ts'
import { buildSyllabusEntry } from '../course/syllabus.ts'
import type { SchoolCourse } from '../course/school-course.ts'
import { gradedEdition } from '../lessons/graded-edition.ts'
import { digestWrittenRules, type DownloadedLesson } from './format.ts'

type Course = Pick<Class, 'title' | 'course' | 'offered' | 'problems' | 'notes'> & {
  lessons: Map<string, GradedLesson>
  withheld: Withheld
}

function findLesson(course: SchoolCourse, { id, own }: DownloadedLesson): GradedLesson {
  const ofCourse = course.lessons.get(id)
  if (own === undefined) {
    if (ofCourse) return ofCourse
    throw new UsageError(`the course has no lesson ${id}, which the class has. Pass the school’s course with --course.`)
  }
  const { part, order } = (ofCourse ?? own.built.variants[0]!).lesson
  const graded = gradedEdition({ course, syllabus: new Map() }, own.built, { id, part, order })
  const variants = graded.variants?.map((one) => ({ ...one, earlier: own.earlier }))
  return { ...graded, earlier: own.earlier, ...(variants && { variants }) }
}

/** [GR17] Loads the lessons as a class had them. `begun`: those in which anybody has work or a decision, among `all`. */
export async function loadDownloadedCourse(
  begun: readonly DownloadedLesson[],
  all: readonly DownloadedLesson[],
  inputs: ClassInputs,
): Promise<Course> {
  const outline = await loadCourseOutline(inputs.course, inputs.lesson)
  const { withheld } = await readCourseWithheld(outline, inputs)
  const offered = outline.lessons.map(({ id }) => id)
  const chosen = begun.filter(({ id }) => inputs.lesson === undefined || offered.includes(id))
  const wanted = chosen.filter(({ canBeGraded }) => canBeGraded)
  if (wanted.length === 0) throw new UsageError('the download contains no work for these lessons.')
  // A class's own edition may use the world and the packages of any lesson of the course.
  const loaded = await outline.load(wanted.some(({ own }) => own) ? offered : wanted.map(({ id }) => id))
  warnOfCourseProblems(loaded)
  const course = { folder: outline.folder, title: outline.title, lessons: await loaded.with(withheld), withheld }
  const lessons = new Map(wanted.map((one) => [one.id, findLesson(course, one)]))

  const list = (some: readonly DownloadedLesson[]): string => formatTruncatedList(some.map(({ id }) => id))
  const lacking = wanted.filter(({ id, hasWithheld }) => hasWithheld && !needsProof(lessons.get(id)!))
  if (lacking.length > 0)
    throw new UsageError(
      `the school grades ${list(lacking)} with withheld checks or seeds. Pass their folder with --withheld.`,
    )
  const rewritten = (inputs.withheld === undefined ? [] : wanted).filter(
    ({ id, written }) => written !== digestWrittenRules(buildSyllabusEntry(lessons.get(id)!, withheld.policy(id))),
  )
  const kept = chosen.filter(({ canBeGraded }) => !canBeGraded)
  const zoneOf = (id: string) => all.find((one) => one.id === id)?.timeZone ?? undefined
  return {
    ...{ title: outline.title, course: outline.folder, lessons },
    offered: [
      ...outline.lessons.filter(({ id }) => !lessons.has(id)),
      ...[...lessons.values()].map(({ lesson }) => lesson),
    ],
    withheld: { ...withheld, policy: (id) => ({ ...withheld.policy(id), timeZone: zoneOf(id) }) },
    problems:
      rewritten.length === 0
        ? []
        : [
            `grading.yaml and the school have different rules for ${list(rewritten)}. The school’s were used. Make the change in the school, and download the work again.`,
          ],
    notes:
      kept.length === 0 ? [] : [`Only a school can grade ${list(kept)}, so the totals use the school’s grades there.`],
  }
}
