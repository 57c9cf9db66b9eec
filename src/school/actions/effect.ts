import { isDeepStrictEqual } from 'node:util'
import type { BeforeAndAfter, LearnerEffect, LessonEffect, LessonResult } from '../../contract/school-actions.ts'
import type { Total } from '../../contract/scheme.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { byName, listClassLearners, toNumberedPerson } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades, type ClassGrades } from '../grades/class-grades.ts'
import { isPassed } from '../grades/pass.ts'
import { isHeld } from '../grades/release.ts'
import { loadDropLowest, sumStandings } from '../grades/totals.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'

type Row = ClassGrades['rows'][number]

/** The grades of some learners of a class at one moment, by their ids. */
export interface Snapshot {
  rows: Map<string, Row>
  dropLowest: number
}

/** Without `users`, it has the whole class. `db` is a transaction. */
export async function takeSnapshot(
  school: School,
  db: Db,
  classId: string,
  users?: readonly string[],
): Promise<Snapshot> {
  const { syllabus, course } = await schoolOfClass(school, classId, db)
  const { rows } = await computeClassGrades(db, classId, syllabus.values(), await listClassLearners(db, classId, users))
  return {
    rows: new Map(rows.map((row) => [row.learner.id, row])),
    dropLowest: await loadDropLowest({ db, course }, classId),
  }
}

function resultOf(row: Row | undefined, standing: LessonStanding | undefined, now: number): LessonResult | null {
  if (standing === undefined) return null
  const { lesson, points, pointsMax, isExcused } = standing
  const passed = isPassed(standing, row!.facts.get(lesson))
  if (points === null && !isExcused && !passed) return null
  return { points, pointsMax, isExcused, isPassed: passed, isHeld: isHeld(standing, now) }
}

/** Pairs a learner's standings by lesson, without those that are still the very same. */
export function pairStandings({
  before,
  after,
}: BeforeAndAfter<Row | undefined>): BeforeAndAfter<LessonStanding | undefined>[] {
  const earlier = new Map(before?.standings.map((own) => [own.lesson, own]))
  const pairs = (after?.standings ?? []).map((own) => {
    const pair = { before: earlier.get(own.lesson), after: own }
    earlier.delete(own.lesson)
    return pair
  })
  const gone = [...earlier.values()].map((own) => ({ before: own, after: undefined }))
  return [...pairs, ...gone].filter((pair) => pair.before !== pair.after)
}

function totalOf(row: Row | undefined, dropLowest: number, now: number): Total | null {
  if (row === undefined) return null
  const { total, outOf } = sumStandings(row.standings, dropLowest, now)
  return { total, outOf }
}

/** [SC144] Lists what differs between two snapshots of a class. */
export function compareSnapshots(
  classId: string,
  { before, after }: BeforeAndAfter<Snapshot>,
  now: number,
): LearnerEffect[] {
  const everybody = new Map([...before.rows, ...after.rows].map(([id, { learner }]) => [id, learner]))
  return [...everybody.values()].sort(byName).flatMap((learner) => {
    const rows = { before: before.rows.get(learner.id), after: after.rows.get(learner.id) }
    const lessons = pairStandings(rows).flatMap((pair): LessonEffect[] => {
      const results = { before: resultOf(rows.before, pair.before, now), after: resultOf(rows.after, pair.after, now) }
      const { lesson, title } = (pair.after ?? pair.before)!
      return isDeepStrictEqual(results.before, results.after) ? [] : [{ lesson, title, ...results }]
    })
    const total = {
      before: totalOf(rows.before, before.dropLowest, now),
      after: totalOf(rows.after, after.dropLowest, now),
    }
    if (lessons.length === 0 && isDeepStrictEqual(total.before, total.after)) return []
    return { learner: toNumberedPerson(learner), classId, total, lessons }
  })
}
