import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import { TOTAL } from '../../contract/school-lti.ts'
import type { GradeLimits } from '../../grading/grader.ts'
import { storeCourseExams } from '../exams/editions.ts'
import { recordEvents, type ClassEvent } from '../grades/events.ts'
import { recordGroupWork } from '../groups/course.ts'
import { loadClassMaxPoints } from '../lessons/class-view.ts'
import { queueScores } from '../lti/score-queue.ts'
import type { School } from '../school.ts'
import { describeChange, guessRenamedLesson, UNUSED, countLessonUsage } from './describe-change.ts'
import { changesGroupWork, previewGradeChanges, recordGradeChanges, type GradeChange } from './grade-changes.ts'
import { proveSyllabusEntries } from './prove.ts'
import { moveRecords, readRenamed } from './rename.ts'
import { describeSplit, getWholeLessonId, gradesFromWhole, newSecondHalves, passSecondHalf } from './split-lessons.ts'
import { recordedSyllabus, createSyllabus } from './syllabus.ts'
import type { SyllabusEntry } from './syllabus-entry.ts'

/** What it does to a school to serve its present course. Nothing has been written yet. */
export interface CourseChange {
  /** What the school served before; null at its first start. */
  before: SyllabusEntry[] | null
  entries: SyllabusEntry[]
  /** The lessons that have changed. `from`: the id that each had. `advice` is for whoever runs the server. */
  lessons: { id: string; from: string; sentences: string[]; advice: string[] }[]
  grades: GradeChange[]
  /** Set if grading.yaml now drops another number of lowest grades, and a class with work follows it. */
  dropped: { before: number; after: number } | null
  classes: { id: string; name: string }[]
}

export interface ChangeOptions extends Omit<GradeLimits, 'ended'> {
  /** Each is OLD=NEW. */
  renamed?: readonly string[] | undefined
}

/** [SC8] Compares the course with the one that the school last served. `say` is told what takes time. */
export async function planChange(
  school: School,
  options: ChangeOptions,
  say: (text: string) => void = () => {},
): Promise<CourseChange> {
  const { db, course } = school
  const [before, usage] = [await recordedSyllabus(db), await countLessonUsage(db)]
  const old = createSyllabus(before ?? [])
  const isKnown = (id: string): boolean =>
    usage.has(id) || [...old.values()].some((one) => [one.id, ...one.formerIds].includes(id))
  // The option may stay in a service's command line after it has done its work.
  const renamed = new Map(
    [...readRenamed(options.renamed ?? [], course, isKnown)].filter(
      ([to, from]) => !old.get(to)?.formerIds.includes(from),
    ),
  )
  const present = (await proveSyllabusEntries(course, before ?? [], options, say)).map((entry) => {
    const from = renamed.get(entry.id)
    return from ? { ...entry, formerIds: [...entry.formerIds, ...(old.get(from)?.formerIds ?? []), from] } : entry
  })
  const hasLeft = (id: string): boolean => !course.lessons.has(id) && ![...renamed.values()].includes(id)
  const retired = [...old.values()].filter(({ id, named }) => hasLeft(id) && (usage.has(id) || named.length > 0))
  const entries = [...present, ...retired.map((entry) => ({ ...entry, isRetired: true, failures: [] }))]

  const added = present.filter(({ id }) => !old.has(id) && !renamed.has(id))
  const pairs = entries.flatMap((next) => {
    const from = renamed.get(next.id)
    // A new lesson changes grades if grading.yaml gives points for it.
    const earlier = old.get(from ?? next.id) ?? { ...next, id: from ?? next.id, ...(before && { named: [] }) }
    return isDeepStrictEqual(earlier, next) ? [] : [[earlier, next] as const]
  })
  const lessons = pairs.map(([earlier, next]) => {
    const successor = next.isRetired && !earlier.isRetired ? guessRenamedLesson(earlier, added) : undefined
    const used = usage.get(earlier.id) ?? UNUSED
    const advice = successor ? [renameAdvice(next.id, successor.id)] : []
    if (used.submissions + used.decisions > 0 && !isDeepStrictEqual(earlier.scheme, next.scheme)) advice.push(OF_SCHEME)
    return { id: next.id, from: earlier.id, sentences: describeChange(earlier, next, used), advice }
  })

  const classes = await db.selectFrom('classes').select(['id', 'name']).orderBy('created_at').execute()
  const affectsGrades = ([earlier, next]: (typeof pairs)[number]): boolean =>
    (['pointsMax', 'policy', 'named', 'secret'] as const).some((key) => !isDeepStrictEqual(earlier[key], next[key])) ||
    changesGroupWork([earlier, next])
  const [affecting, grades] = [pairs.filter(affectsGrades), [] as GradeChange[][]]
  for (const { id } of classes)
    if (affecting.length > 0) {
      // [SC105] A class's own edition keeps its maximum, whatever becomes of the course's.
      const maxima = await loadClassMaxPoints(db, id)
      const inClass = affecting.map(([earlier, next]) => {
        const own = maxima.has(earlier.id) && { pointsMax: maxima.get(earlier.id)! }
        return [
          { ...earlier, ...own },
          { ...next, ...own },
        ] as const
      })
      grades.push(await previewGradeChanges(school, id, inClass))
    }
  for (const half of newSecondHalves(course, before ?? []).filter((one) => usage.has(getWholeLessonId(one)))) {
    lessons.push({ id: half.id, from: half.id, sentences: describeSplit(half), advice: [] })
    grades.push(await gradesFromWhole(db, half, createSyllabus(entries), classes))
  }
  return {
    before,
    entries,
    lessons: lessons.filter(({ sentences }) => sentences.length > 0),
    grades: grades.flat(),
    dropped: usage.size > 0 ? await compareDropped(school) : null,
    classes,
  }
}

/** [SC188] A school does not know what it dropped before its first start with this version. */
async function compareDropped({ db, course }: School): Promise<CourseChange['dropped']> {
  const before = (await db.selectFrom('syllabus').select('drop_lowest').executeTakeFirst())?.drop_lowest ?? null
  const follower = await db.selectFrom('classes').select('id').where('drop_lowest', 'is', null).executeTakeFirst()
  const after = course.withheld.dropLowest
  return follower && before !== null && before !== after ? { before, after } : null
}

/** [SC188] The list of changed grades shows neither. */
const OF_SCHEME = 'The new scheme can change totals, or release results that are held back.'

const KEEPS_ITS_OWN = 'The course’s edition has changed. This class keeps its own edition.'

export const renameAdvice = (from: string, to: string): string =>
  `If the lesson was renamed, start the school with --renamed ${from}=${to} to move its grades, rules and drafts.`

/** [SC8] Makes the school follow its present course, and records in each class's history what that has changed. */
export async function applyChange(school: School, change: CourseChange): Promise<void> {
  const { before, entries, lessons, grades, classes } = change
  school.syllabus = createSyllabus(entries)
  await storeCourseExams(school)
  await school.db.transaction().execute(async (db) => {
    // Of several servers that start together, only the first records the change.
    await sql`lock table syllabus in exclusive mode`.execute(db)
    // grading.yaml may have another scheme. A total that has not changed is not sent again.
    for (const { id } of classes) await queueScores(school, db, { classId: id, lesson: TOTAL })
    const [json, drop_lowest] = [JSON.stringify(entries), school.course.withheld.dropLowest]
    await db.updateTable('syllabus').set({ drop_lowest }).execute()
    if (JSON.stringify(await recordedSyllabus(db)) === json) return recordGroupWork(db, school.course, entries)
    await db.deleteFrom('syllabus').execute()
    await db.insertInto('syllabus').values({ lessons: json, drop_lowest }).execute()
    const digests = [...school.course.lessons.values()].map(({ digest }) => digest)
    await db.deleteFrom('regrades').where('applied_at', 'is', null).where('digest', 'not in', digests).execute()
    for (const { id, from } of lessons) if (id !== from) await moveRecords(db, from, id)
    await recordGroupWork(db, school.course, entries)
    for (const half of newSecondHalves(school.course, before ?? [])) await passSecondHalf(school, db, half)

    // [SC111] Another deadline or scheme can hold back or release a score without changing its grade.
    const old = createSyllabus(before ?? [])
    for (const { id: lesson, policy, scheme, secret, formerIds } of entries) {
      const earlier = old.get(lesson) ?? old.get(formerIds.at(-1) ?? '')
      if (earlier && !isDeepStrictEqual([earlier.policy, earlier.scheme, earlier.secret], [policy, scheme, secret]))
        for (const { id: classId } of classes) await queueScores(school, db, { classId, lesson })
    }

    const ofLessons: ClassEvent[] = []
    for (const { id: class_id } of lessons.length > 0 ? classes : []) {
      const corrected = await loadClassMaxPoints(db, class_id)
      for (const { id, sentences } of lessons) {
        const text = corrected.has(id) ? KEEPS_ITS_OWN : sentences.join(' ')
        ofLessons.push({ class_id, lesson: id, kind: 'course', text })
      }
    }
    await recordEvents(db, school.now(), ofLessons)
    await recordGradeChanges(school, db, 'course', grades)
  })
}
