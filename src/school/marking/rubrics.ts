import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod/mini'
import { MARKING_LIMITS, type Rubric } from '../../contract/school-marking.ts'
import { isDefenceId } from '../../contract/school-defences.ts'
import { plural } from '../../lib/plural.ts'
import { signedPoints } from '../../lib/signed-points.ts'
import { action } from '../actions/action.ts'
import type { Db } from '../database/tables.ts'
import { standingsChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { textField } from '../http/fields.ts'
import { HttpError } from '../http/route.ts'
import { requireSyllabusEntryParam } from '../teaching/path-params.ts'
import { recordScheme } from '../teaching/scheme.ts'

const { items: MAX_ITEMS, points: MAX_POINTS } = MARKING_LIMITS
const MAXIMUM = `A rubric’s maximum must be above 0, and at most ${MAX_POINTS}.`
const POINTS = `Enter a number of points from -${MAX_POINTS} to ${MAX_POINTS}.`
export const pointsField = z.number(POINTS).check(z.minimum(-MAX_POINTS, POINTS), z.maximum(MAX_POINTS, POINTS))

const rubricSchema = z.object({
  pointsMax: z.number(MAXIMUM).check(z.positive(MAXIMUM), z.maximum(MAX_POINTS, MAXIMUM)),
  startsFull: z.boolean(),
  items: z
    .array(
      z.object({
        id: z.string().check(z.regex(/^[\w-]{1,40}$/)),
        text: textField('rubric’s item', 500).check(z.trim(), z.minLength(1, 'Describe each item, or remove it.')),
        points: pointsField,
      }),
    )
    .check(
      z.maxLength(MAX_ITEMS, `A rubric can have up to ${MAX_ITEMS} items.`),
      z.refine((items) => new Set(items.map(({ id }) => id)).size === items.length, 'Two items have the same id.'),
    ),
})

export async function loadRubric(
  db: Db,
  class_id: string,
  lesson: string,
): Promise<{ rubric: Rubric | null; revision: number }> {
  const all = db
    .selectFrom('rubrics')
    .select(['rubric', 'id as revision'])
    .where((is) => is.and({ class_id, lesson }))
  return (await all.orderBy('id', 'desc').limit(1).executeTakeFirst()) ?? { rubric: null, revision: 0 }
}

const describe = (rubric: Rubric | null): string =>
  rubric === null
    ? 'The rubric was removed, so marks no longer count.'
    : [
        `The rubric gives up to ${plural(rubric.pointsMax, 'point')}, starting from ${rubric.startsFull ? 'the maximum' : '0'}.`,
        ...rubric.items.map(({ text, points }) => `“${text}”: ${signedPoints(points)}.`),
      ].join(' ')

/** [SC117] Marks name a rubric's items, so a change here reaches everybody who has got the item. */
export const RUBRIC_ROUTE = action({
  method: 'PUT',
  path: '/api/classes/:class/rubrics/:part/:name',
  access: 'instructor',
  what: 'change of a rubric',
  body: z.object({ rubric: z.nullable(rubricSchema), follows: z.int(), holdsResults: z._default(z.boolean(), false) }),
  async act(call, db) {
    const { school, inClass, caller } = call
    const [{ rubric, follows, holdsResults }, entry] = [call.body, requireSyllabusEntryParam(call)]
    if (school.course.lessons.get(entry.id)?.lesson.sitting)
      throw new HttpError(422, 'A drill or an exam has no code to mark. Give bonus points, or override the grade.')
    if (isDefenceId(entry.id))
      throw new HttpError(422, 'Defences are marked automatically. Give bonus points, or override the grade.')
    const present = await loadRubric(db, inClass.id, entry.id)
    if (present.revision !== follows)
      throw new HttpError(409, 'Somebody has just changed this rubric. Nothing was saved: open it again.')
    if (holdsResults) await recordScheme(call, db, { lessons: { [entry.id]: { release: 'on-request' } } }, '')
    if (isDeepStrictEqual(present.rubric, rubric)) return
    const row = { class_id: inClass.id, lesson: entry.id, author_id: caller.id }
    await db
      .insertInto('rubrics')
      .values({ ...row, rubric: rubric && JSON.stringify(rubric), at: new Date(school.now()) })
      .execute()
    await recordEvents(db, school.now(), [{ ...row, kind: 'mark', text: describe(rubric) }])
    await standingsChanged(school, db, { classId: inClass.id, lesson: entry.id })
  },
})
