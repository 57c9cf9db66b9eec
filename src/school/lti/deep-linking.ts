import * as z from 'zod/mini'
import { TOTAL, type Choice, type DeepLinkResponse } from '../../contract/school-lti.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { Db } from '../database/tables.ts'
import { loadClassRules, type LessonRules } from '../grades/class-policies.ts'
import { HttpError, route } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { hashOf, newSecret } from '../secrets.ts'
import { COURSE_PARAMETERS } from './courses.ts'
import { signJwt } from './key.ts'
import { CLAIM, LINKING_CLAIM, refusedLaunch, type Message } from './launch-message.ts'
import { loadPlatform, computePlatformRealm } from './platforms.ts'
import { canBuildCourse } from './roles.ts'
import { assertRegisteredOrigin } from './services.ts'
import type { Platform } from './tables.ts'

/** [SC43] Begins deep linking. It needs no account: the ticket is good only for one response to this request. */
export async function offerLessons(school: School, platform: Platform, message: Message): Promise<Choice> {
  const { db, now } = school
  const settings = message.deep_linking_settings
  if (!canBuildCourse(message.roles))
    throw new HttpError(403, 'Only an instructor, an assistant, a designer or an administrator can choose lessons.')
  if (!settings?.accept_types.includes('ltiResourceLink')) throw refusedLaunch('it does not accept links to a tool')
  const returnUrl = settings.deep_link_return_url
  assertRegisteredOrigin(platform, returnUrl, 400)
  const [ticket, isMultiple] = [newSecret(), String(settings.accept_multiple) === 'true']
  const classId = await classFor(db, platform, message)
  const request = JSON.stringify({
    deployment: message.deployment_id,
    returnUrl,
    isMultiple,
    data: settings.data,
    classId,
  })
  await db.deleteFrom('lti_choices').where('expires_at', '<=', new Date(now())).execute()
  await db
    .insertInto('lti_choices')
    .values({ hash: hashOf(ticket), platform_id: platform.id, request, expires_at: new Date(now() + 60 * MINUTE) })
    .execute()
  const { syllabus } = classId === undefined ? school : await schoolOfClass(school, classId)
  const lessons = [...syllabus.values()].filter(({ isRetired }) => !isRetired).map(({ id, title }) => ({ id, title }))
  return { ticket, isMultiple, lessons }
}

/** The class of the platform's course, if it has one yet. */
async function classFor(db: Db, platform: Platform, { context }: Message): Promise<string | undefined> {
  if (context === undefined) return undefined
  const all = db.selectFrom('lti_courses').select('class_id').where('realm', '=', computePlatformRealm(platform))
  return (await all.where('context', '=', context.id).executeTakeFirst())?.class_id
}

type RubricLookup = (lesson: SyllabusEntry) => Pick<LessonRules, 'rubric'>

function itemFor({ syllabus, course }: School, rulesFor: RubricLookup | undefined, id: string): object {
  const label = `${course.title || 'Faultline'}: total`
  if (id === TOTAL)
    return {
      title: label,
      custom: { lesson: id, ...COURSE_PARAMETERS },
      lineItem: { label, scoreMaximum: 100, resourceId: id },
    }
  const lesson = syllabus.get(id)
  if (lesson === undefined || lesson.isRetired) throw new HttpError(422, 'The course has no such lesson.')
  const { title } = lesson
  const pointsMax = roundPoints(lesson.pointsMax + (rulesFor?.(lesson).rubric?.pointsMax ?? 0))
  const lineItem = { label: title, scoreMaximum: pointsMax, resourceId: id }
  return { title, custom: { lesson: id, ...COURSE_PARAMETERS }, ...(pointsMax > 0 && { lineItem }) }
}

export const CHOICE_ROUTE = route({
  method: 'POST',
  path: '/api/lti/choices',
  access: 'anyone',
  body: z.object({ ticket: z.string(), lessons: z.array(z.string()), hasHome: z.optional(z.boolean()) }),
  async handle({ school, origin, body }): Promise<DeepLinkResponse> {
    const link = { type: 'ltiResourceLink', url: `${origin}/lti/launch` }
    const home = { ...link, title: school.course.title || 'Faultline', custom: COURSE_PARAMETERS }
    const waiting = school.db.selectFrom('lti_choices').select('request').where('hash', '=', hashOf(body.ticket))
    const classId = (await waiting.executeTakeFirst())?.request.classId
    const own = classId === undefined ? school : await schoolOfClass(school, classId)
    const rulesFor = classId === undefined ? undefined : await loadClassRules(school.db, classId)
    const lessons = body.lessons.map((id) => ({ ...link, ...itemFor(own, rulesFor, id) }))
    const items = body.hasHome ? [home, ...lessons] : lessons
    if (items.length === 0) throw new HttpError(422, 'Choose a lesson.')
    const choice = await school.db
      .deleteFrom('lti_choices')
      .where('hash', '=', hashOf(body.ticket))
      .where('expires_at', '>', new Date(school.now()))
      .returningAll()
      .executeTakeFirst()
    if (choice === undefined)
      throw new HttpError(410, 'This page has expired. Close it, and start again in the platform.')
    const { deployment, returnUrl, isMultiple, data } = choice.request
    if (!isMultiple && items.length > 1) throw new HttpError(422, 'The platform accepts only one lesson here.')
    const { client_id, issuer } = await loadPlatform(school.db, choice.platform_id)
    const jwt = await signJwt(school, {
      iss: client_id,
      // Blackboard requires this.
      sub: client_id,
      aud: issuer,
      nonce: newSecret(),
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}message_type`]: 'LtiDeepLinkingResponse',
      [`${CLAIM}deployment_id`]: deployment,
      [`${LINKING_CLAIM}content_items`]: items,
      [`${LINKING_CLAIM}data`]: data,
    })
    return { url: returnUrl, jwt }
  },
})
