import { isTotalInDoubt, type PlaceInTotal, type Total } from '../../contract/scheme.ts'
import { NOT_FINAL, type NotFinal, type RosterEntry } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import type { Cell } from '../../grading/csv.ts'
import { listUnjoinedEntries } from '../classes/roster.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import type { LearnerFacts } from '../grades/facts.ts'
import { computeFormerGrades } from '../grades/former-grades.ts'
import { isDue, isHeld } from '../grades/release.ts'
import { awaitsMarks, hasOutdatedMark, isPending, loadDropLowest, sumStandings } from '../grades/totals.ts'
import { csvResponse } from '../http/csv-response.ts'
import { route, type Call } from '../http/route.ts'

interface Grade {
  own: LessonStanding
  place: PlaceInTotal
  notFinal: NotFinal | undefined
}

/** `id` is '' for somebody on the roster who has not joined. `movedTo` is null for a learner who was removed. */
interface Row extends Total {
  id: string
  name: string
  entry: Pick<RosterEntry, 'studentNumber' | 'email'> | null
  movedTo?: string | null
  grades: Grade[]
}

interface Gradebook {
  lessons: LessonStanding[]
  rows: Row[]
}

function whyNotFinal(own: LessonStanding, facts: LearnerFacts | undefined, now: number): NotFinal | undefined {
  if (own.isExcused) return undefined
  if (own.doubt !== '') return 'doubt'
  if (own.waiting > 0 && !own.isOverridden) return 'waiting'
  if (own.points === null) return undefined
  if (awaitsMarks(own) || (!own.isOverridden && hasOutdatedMark(own, facts?.get(own.lesson)))) return 'unmarked'
  if (isHeld(own, now)) return 'held'
  return isDue(own, now) ? undefined : 'not-due'
}

/** [SC26, SC123] Has a row for each present or former learner, and the lessons that count or in which anybody has work. */
async function loadGradebook({ school, inClass: { id: classId } }: Call<'staff'>): Promise<Gradebook> {
  const [{ db, syllabus }, now] = [school, school.now()]
  const present = await computeClassGrades(db, classId, syllabus.values())
  const former = await computeFormerGrades(db, classId, syllabus.values())
  const [blank, dropLowest] = [present.lessons.map((lesson) => lesson.blank), await loadDropLowest(school, classId)]
  const absent = (await listUnjoinedEntries(db, classId)).map((entry) => ({
    learner: { id: '', name: entry.name, entry },
    standings: blank,
    facts: undefined,
  }))
  const rows = [...present.rows, ...former, ...absent].map(({ learner, standings, facts }): Row => {
    const { places, ...total } = sumStandings(standings, dropLowest, now)
    const grades = standings.map((own, i) => ({ own, place: places[i]!, notFinal: whyNotFinal(own, facts, now) }))
    return { ...learner, ...total, grades }
  })
  const isShown = ({ own, place, notFinal }: Grade): boolean =>
    place === 'counted' || place === 'dropped' || own.points !== null || own.isExcused || notFinal !== undefined
  const shown = blank.map((_, i) => rows.some(({ grades }) => isShown(grades[i]!)))
  return {
    lessons: blank.filter((_, i) => shown[i]),
    rows: rows.map((row) => ({ ...row, grades: row.grades.filter((_, i) => shown[i]) })),
  }
}

/** [SC135] Points that are only a part of the grade would be taken for all of it. */
const pointsOf = ({ own }: Grade): number | null => (isPending(own) ? null : own.points)

const describeNotFinal = ({ grades }: Row): string =>
  grades.flatMap(({ own, notFinal }) => (notFinal ? `${own.title} (${NOT_FINAL[notFinal]})` : [])).join('; ')

const describeStatus = ({ movedTo }: Row): string =>
  movedTo === undefined ? '' : movedTo === null ? 'Former learner' : `Moved to ${movedTo}`

/** A total would count work that has moved to another class as missing. */
const hasTotal = ({ movedTo, grades }: Row): boolean => !movedTo && !isTotalInDoubt(grades.map(({ place }) => place))

type Column = [heading: string, cellOf: (row: Row) => Cell]

const lessonColumns = ({ lessons }: Gradebook, cellOf: (grade: Grade) => Cell): Column[] =>
  lessons.map(({ title, pointsMax }, i) => [`${title} (${pointsMax})`, ({ grades }) => cellOf(grades[i]!)])

const ROSTER_COLUMNS: Column[] = [
  ['Student number', ({ entry }) => entry?.studentNumber ?? ''],
  ['Email', ({ entry }) => entry?.email ?? ''],
]

const unlessEmpty = (rows: readonly Row[], column: Column): Column[] =>
  rows.some((row) => column[1](row) !== '') ? [column] : []

function toCsvResponse(columns: readonly Column[], rows: readonly Row[]): Response {
  const table = [columns.map(([heading]) => heading), ...rows.map((row) => columns.map(([, cellOf]) => cellOf(row)))]
  return csvResponse(table)
}

function toFullCsv(book: Gradebook): Response {
  const { rows } = book
  const columns: Column[] = [
    ['Name', ({ name }) => name],
    ['Account', ({ id }) => id],
    ...lessonColumns(book, (grade) => (grade.own.isExcused ? 'EX' : (pointsOf(grade) ?? ''))),
    ['Total', (row) => (hasTotal(row) ? row.total : '')],
    ['Out of', (row) => (hasTotal(row) ? row.outOf : '')],
    // These come last, so that the other columns keep their places.
    ...(rows.some(({ entry }) => entry !== null) ? ROSTER_COLUMNS : []),
    ...unlessEmpty(rows, ['Not final', describeNotFinal]),
    ...unlessEmpty(rows, ['Status', describeStatus]),
  ]
  return toCsvResponse(columns, rows)
}

/**
 * [SC136] Moodle gives up a whole import at an unknown person, a text, or a value above an item's maximum, and shows
 * learners what it imports. It leaves empty grades out of its totals, so missing work is written as 0.
 * Source: Moodle, grade/import/csv/classes/load_data.php
 */
function toMoodleCsv(book: Gradebook, now: number): Response {
  const rows = book.rows.filter(({ movedTo }) => movedTo === undefined)
  const cellOf = (grade: Grade): Cell => {
    const { own, place } = grade
    const points = pointsOf(grade) ?? (place === 'counted' || place === 'dropped' ? 0 : null)
    return points === null || isHeld(own, now) ? '' : Math.min(points, own.pointsMax)
  }
  const describeCuts = ({ grades, total, outOf }: Row): string =>
    [...grades.map(({ own }) => own), { title: 'Total', points: outOf === 0 ? null : total, pointsMax: outOf }]
      .flatMap(({ title, points, pointsMax }) =>
        (points ?? 0) > pointsMax ? `${title} (${points} of ${pointsMax})` : [],
      )
      .join('; ')
  const columns: Column[] = [
    ['Name', ({ name }) => name],
    ...ROSTER_COLUMNS,
    ...lessonColumns(book, cellOf),
    [
      'Total (100)',
      (row) => (hasTotal(row) && row.outOf > 0 ? roundPoints(Math.min(1, row.total / row.outOf) * 100) : ''),
    ],
    ...unlessEmpty(rows, ['Not final', describeNotFinal]),
    ...unlessEmpty(rows, ['Cut to the maximum', describeCuts]),
  ]
  return toCsvResponse(columns, rows)
}

export const GRADEBOOK_ROUTES = [
  route({
    method: 'GET',
    path: '/api/classes/:class/gradebook.csv',
    access: 'staff',
    handle: async (call) => toFullCsv(await loadGradebook(call)),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/gradebook-moodle.csv',
    access: 'staff',
    handle: async (call) => toMoodleCsv(await loadGradebook(call), call.school.now()),
  }),
  route({
    method: 'GET',
    path: '/api/classes/:class/gradebook/not-final',
    access: 'staff',
    async handle(call): Promise<Partial<Record<NotFinal, number>>> {
      const all = (await loadGradebook(call)).rows.flatMap(({ grades }) =>
        grades.flatMap(({ notFinal }) => notFinal ?? []),
      )
      return Object.fromEntries([...Map.groupBy(all, (why) => why)].map(([why, { length }]) => [why, length]))
    },
  }),
]
