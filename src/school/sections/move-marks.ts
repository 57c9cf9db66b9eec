import { isDeepStrictEqual } from 'node:util'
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

/** Call it once the records have moved. `here`, `there`: the old class before that, and the new one after. */
export async function moveMarks(
  db: Db,
  { to, user, author, at }: Move,
  here: LearnerState,
  there: LearnerState,
): Promise<void> {
  for (const [lesson, { mark }] of here.facts) {
    // The new class may have a later mark of its own.
    if (mark === null || there.facts.get(lesson)?.mark?.revision !== mark.revision) continue
    const [before, after] = [here.rubricOf(lesson), there.rubricOf(lesson)]
    if (before === null || after === null) continue
    const choice = translateMark(mark, before, after)
    if (choice.adjustment === mark.adjustment && isDeepStrictEqual(new Set(choice.items), new Set(mark.items))) continue
    const { feedback } = await db
      .selectFrom('marks')
      .select('feedback')
      .where('id', '=', mark.revision)
      .executeTakeFirstOrThrow()
    await db
      .insertInto('marks')
      .values({
        ...{ class_id: to, user_id: user, lesson, submission_id: mark.submission, author_id: author, at },
        ...{ choice: JSON.stringify(choice), feedback: JSON.stringify(feedback) },
      })
      .execute()
  }
}
