import { DOUBTS } from '../../contract/school-doubts.ts'
import { NO_ACCOMMODATION, type Accommodation } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { needsProof } from '../../grading/withheld-proof.ts'
import type { YamlDecision } from '../course/syllabus-entry.ts'
import { resolveLessonId } from '../course/syllabus.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import { NO_FACTS, type Facts } from '../grades/facts.ts'
import { gatherGradeInputs, type SchoolWork } from '../grades/standing.ts'
import { toTotalPart } from '../grades/totals.ts'
import { lessonsOfClass } from '../lessons/class-view.ts'
import { listEarlierEditions } from '../lessons/earlier-editions.ts'
import type { School } from '../school.ts'
import { digestWrittenRules, type DownloadedCell, type DownloadedLesson } from './format.ts'

type Lesson = ClassGrades['lessons'][number]

/** Work that waits for the school's grader can be graded from the download. */
const UNKNOWN = { points: 0, pointsMax: 0, checks: '' }

function describeWork(work: SchoolWork, folder: string, isExam: boolean): DownloadedCell['works'][number] {
  const { place: id, key: attempt, at, late, daysLate, isReplaced, marks, doubt, summary } = work
  return {
    ...{ id, folder, attempt, at, late, daysLate, isReplaced, marks },
    isFree: summary.isFree ?? summary.isUngraded,
    ...((doubt === 'copied' || doubt === 'name') && { doubt: DOUBTS[doubt].why }),
    vouchesForTime: summary === UNKNOWN ? isExam : !summary.isUngraded,
  }
}

/** `folders`: by submission. */
export function describeCell(
  { entry, policy }: Lesson,
  [facts, ...decided]: [Facts, YamlDecision, Accommodation],
  standing: LessonStanding,
  folders: ReadonlyMap<string, string>,
  now: number,
): DownloadedCell {
  const handIns = facts.handIns.map((one) => ({ ...one, summary: one.summary ?? UNKNOWN }))
  const { works, terms } = gatherGradeInputs(entry, policy, { ...facts, handIns }, ...decided)
  return {
    terms: { ...terms, attempts: standing.attemptsAllowed, attemptsFrom: [...terms.attemptsFrom] },
    comment: standing.comment,
    works: works.map((work) => describeWork(work, folders.get(work.place)!, entry.secret === 'tasks')),
    part: toTotalPart(standing, now),
  }
}

/** `school` has the class's lessons. */
export async function describeLessons(
  school: School,
  classId: string,
  lessons: readonly Lesson[],
  now: number,
): Promise<DownloadedLesson[]> {
  const [ofClass, described] = [await lessonsOfClass(school, classId), [] as DownloadedLesson[]]
  for (const lesson of lessons) {
    const { entry, policy, blank } = lesson
    const { graded, edition } = ofClass.find(({ id, lacksWorld }) => id === entry.id && !lacksWorld) ?? {}
    const worldOf = edition?.built.worldOf && resolveLessonId(school.syllabus, edition.built.worldOf)
    described.push({
      ...{ id: entry.id, title: entry.title, timeZone: policy.timeZone, written: digestWrittenRules(entry) },
      canBeGraded: graded !== undefined,
      hasWithheld: graded !== undefined && needsProof(graded),
      usual: describeCell(lesson, [NO_FACTS, {}, NO_ACCOMMODATION], blank, new Map(), now),
      ...(edition && {
        own: {
          built: { ...edition.built, ...(worldOf && { worldOf }) },
          earlier: await listEarlierEditions(school, classId, graded!),
        },
      }),
    })
  }
  return described
}
