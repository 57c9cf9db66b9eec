import { LESSON_ID } from '../../contract/lesson-folder.ts'
import type { ClassCard, ShownLesson } from '../../contract/school-lessons.ts'
import { toLessonCard } from '../../course/lesson/page-modules.ts'
import type { Db } from '../database/tables.ts'
import { HttpError, route, type Call, type Caller } from '../http/route.ts'
import { requireLessonParam } from '../teaching/path-params.ts'
import { lessonsOfClass, getBaseSchool } from './class-view.ts'
import { listEarlierEditions } from './earlier-editions.ts'
import { placeLessonInCourse, findWorldLesson } from './graded-edition.ts'
import type { Edition } from '../../contract/edition.ts'
import { withEngineOf1_1 } from '../../course/editions/editions-of-1-1.ts'
import { toServedEdition } from '../../publish/site/served-files.ts'

/** Whether one of somebody's classes has its own edition of a lesson. */
export async function hasClassEdition(db: Db, { id, isOwner }: Caller, lesson: string): Promise<boolean> {
  if (!LESSON_ID.test(lesson)) return false
  const theirs = db.selectFrom('members').select('class_id').where('user_id', '=', id)
  const own = db
    .selectFrom('class_lessons')
    .select('lesson')
    .where('lesson', '=', lesson)
    .where('edition_id', 'is not', null)
  return (await (isOwner ? own : own.where('class_id', 'in', theirs)).limit(1).executeTakeFirst()) !== undefined
}

async function cardsOf({ school, inClass }: Call<'member'>): Promise<ClassCard[] | null> {
  if (school.whole === undefined) return null
  const present = (await lessonsOfClass(school, inClass.id)).filter(({ isWithdrawn }) => !isWithdrawn)
  return present.map(({ id, order, edition, graded }) => {
    if (edition === null) return { id, order, edition: 0 }
    const card = {
      ...toLessonCard(graded.lesson),
      ...(!getBaseSchool(school).course.lessons.has(id) && { isOfClass: true as const }),
    }
    const worldOf = findWorldLesson(getBaseSchool(school), edition.built)?.lesson.id
    return { id, order, edition: edition.number, card, ...(worldOf !== undefined && { worldOf }) }
  })
}

/** A lesson's shape is between a school and its own page, like that of a site's modules, so no snapshot pins it. */
async function shownIn({ school, inClass, params }: Call<'member'>): Promise<Response> {
  const lessons = await lessonsOfClass(school, inClass.id)
  const found = lessons.find(({ id, isWithdrawn }) => id === `${params['part']}/${params['name']}` && !isWithdrawn)
  if (!found?.edition) throw new HttpError(404, 'Your class no longer has this edition of the lesson. Reload the page.')
  const { id, part, order, edition } = found
  const row = school.db.selectFrom('lesson_editions').select('shown').where('id', '=', edition.id)
  const { variants, ...first } = (await row.executeTakeFirstOrThrow()).shown!
  const placed = (lesson: ShownLesson) =>
    placeLessonInCourse(getBaseSchool(school), withEngineOf1_1(lesson), { id, part, order })
  return Response.json({ ...placed(first), ...(variants && { variants: variants.map(placed) }) } satisfies ShownLesson)
}

/** [SC103] What a member's page needs of the class's lessons. None of it has a solution or a withheld check. */
export const ROUTES_FOR_LEARNERS = [
  route({ method: 'GET', path: '/api/classes/:class/cards', access: 'member', handle: cardsOf }),
  route({ method: 'GET', path: '/api/classes/:class/lessons/:part/:name', access: 'member', handle: shownIn }),
  route({
    method: 'GET',
    path: '/api/classes/:class/lessons/:part/:name/earlier',
    access: 'member',
    handle: async (call): Promise<Edition[]> =>
      (await listEarlierEditions(call.school, call.inClass.id, requireLessonParam(call))).flatMap(toServedEdition),
  }),
]
