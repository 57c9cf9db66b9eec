import * as z from 'zod/mini'
import type { Choice, Chosen } from '../../contract/school-lti.ts'
import { HttpError, route } from '../http/route.ts'
import { MINUTE } from '../limits.ts'
import type { School } from '../school.ts'
import { hashOf, newSecret } from '../secrets.ts'
import { signed } from './key.ts'
import { CLAIM, LINKING_CLAIM, refusedLaunch, type Message } from './message.ts'
import { roleOf } from './match-users.ts'
import { platformOf } from './platforms.ts'
import { isAtSite } from './services.ts'
import type { Platform } from './tables.ts'

/** [SC43] Begins deep linking. It needs no account: the ticket is good only for one response to this request. */
export async function offerLessons({ db, now, course }: School, platform: Platform, message: Message): Promise<Choice> {
  const settings = message.deep_linking_settings
  if (roleOf(message.roles) !== 'instructor') throw new HttpError(403, 'Only an instructor can choose lessons.')
  if (!settings?.accept_types.includes('ltiResourceLink')) throw refusedLaunch('it does not accept links to a tool')
  const returnUrl = settings.deep_link_return_url
  if (!isAtSite(platform, returnUrl)) throw refusedLaunch(`it asks for a response outside ${platform.site}`)
  const [ticket, isMultiple] = [newSecret(), String(settings.accept_multiple) === 'true']
  const request = JSON.stringify({ deployment: message.deployment_id, returnUrl, isMultiple, data: settings.data })
  await db.deleteFrom('lti_choices').where('expires_at', '<=', new Date(now())).execute()
  await db
    .insertInto('lti_choices')
    .values({ hash: hashOf(ticket), platform_id: platform.id, request, expires_at: new Date(now() + 60 * MINUTE) })
    .execute()
  const lessons = [...course.lessons].map(([id, { lesson }]) => ({ id, title: lesson.title }))
  return { ticket, isMultiple, lessons }
}

export const CHOICE_ROUTE = route({
  method: 'POST',
  path: '/api/lti/choices',
  access: 'anyone',
  body: z.object({ ticket: z.string(), lessons: z.array(z.string()).check(z.minLength(1, 'Choose a lesson.')) }),
  async handle({ school, origin, body }): Promise<Chosen> {
    const items = body.lessons.map((id) => {
      const lesson = school.course.lessons.get(id)?.lesson
      if (lesson === undefined) throw new HttpError(422, 'The course has no such lesson.')
      const lineItem = { label: lesson.title, scoreMaximum: lesson.points, resourceId: id }
      const link = { type: 'ltiResourceLink', title: lesson.title, url: `${origin}/lti/launch`, custom: { lesson: id } }
      return lesson.points > 0 ? { ...link, lineItem } : link
    })
    const choice = await school.db
      .deleteFrom('lti_choices')
      .where('hash', '=', hashOf(body.ticket))
      .where('expires_at', '>', new Date(school.now()))
      .returningAll()
      .executeTakeFirst()
    if (choice === undefined)
      throw new HttpError(410, 'This page has expired. Close it, and start again in the platform.')
    const { deployment, returnUrl, isMultiple, data } = choice.request
    if (!isMultiple && items.length > 1) throw new HttpError(422, 'The platform takes one lesson here. Start again.')
    const { client_id, issuer } = await platformOf(school.db, choice.platform_id)
    const jwt = await signed(school, {
      iss: client_id,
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
