import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { MarkChoice, Rubric } from '../../contract/school-marking.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import type { Db } from '../database/tables.ts'
import type { LearnerState } from './move-effect.ts'
import type { Move } from './move-records.ts'

const wordsOf = ({ text }: Rubric['items'][number]): string => text.normalize().toLowerCase().replaceAll(/\s+/g, ' ')

/**
 * [SC121] Rewrites a mark for another class's rubric. Rubrics that were typed separately share no ids, so items are also
 * matched by their words. The points of an item that has no match go into the adjustment.
 */
function translateMark({ items, adjustment }: MarkChoice, from: Rubric, to: Rubric): MarkChoice {
  const next = { items: [] as string[], adjustment }
  for (const item of from.items.filter(({ id }) => items.includes(id))) {
    const free = to.items.filter(({ id }) => !next.items.includes(id))
    const match = free.find(({ id }) => id === item.id) ?? free.find((one) => wordsOf(one) === wordsOf(item))
    if (match) next.items.push(match.id)
    else next.adjustment = roundPoints(next.adjustment + item.points)
  }
  return next
}

const isSameChoice = (one: MarkChoice, other: MarkChoice): boolean =>
  one.adjustment === other.adjustment && isDeepStrictEqual(new Set(one.items), new Set(other.items))

/** Call it once the records have moved. `here`, `there`: the old class before that, and the new one after. */
export async function moveMarks(db: Db, { author, at }: Move, here: LearnerState, there: LearnerState): Promise<void> {
  for (const [lesson, { handIns }] of here.facts) {
    const [before, after] = [here.rubricOf(lesson), there.syllabus.has(lesson) ? there.rubricOf(lesson) : null]
    if (before === null || after === null) continue
    const marks = handIns.flatMap(({ mark }) => mark ?? []).sort((a, b) => a.revision - b.revision)
    const first = marks.findIndex((mark) => !isSameChoice(mark, translateMark(mark, before, after)))
    // The later ones are stored again too, so that the latest stays the latest.
    for (const mark of first === -1 ? [] : marks.slice(first))
      await sql`insert into marks (class_id, lesson, submission_id, choice, feedback, at, author_id)
        select class_id, lesson, submission_id, ${JSON.stringify(translateMark(mark, before, after))}::text::json, feedback,
          ${at}::timestamptz, ${author}::uuid
        from marks where id = ${mark.revision}`.execute(db)
  }
}
