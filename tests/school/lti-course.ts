import { randomUUID } from 'node:crypto'
import { SignJWT } from 'jose'
import { afterAll, beforeAll, beforeEach } from 'vitest'
import type { ActivityLaunch, Choice, LinkedClass, Login } from '../../src/contract/school-lti.ts'
import type { ClassOverview, Roster } from '../../src/contract/school-teach.ts'
import { readColumns } from '../../src/school/lti/columns.ts'
import { CLAIM, LINKING_CLAIM } from '../../src/school/lti/launch-message.ts'
import { sendScore } from '../../src/school/lti/passback.ts'
import { SCOPES } from '../../src/school/lti/services.ts'
import type { Jobs } from '../../src/school/pg-boss.ts'
import { LESSON, ORIGIN, type Person, type TestSchool } from './fixture.ts'
import { startPlatform } from './lti-platform.ts'

export const ROLE = 'http://purl.imsglobal.org/vocab/lis/v2/membership#'
export const GRADES = 'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint'

/** Registers a platform with the school, and returns what people can do in its course. */
export async function usePlatformCourse(test: TestSchool) {
  const platform = await startPlatform()
  const owner = {} as Person
  /** Each test has a course of its own. */
  const course = { id: '' }

  const register = (changes = {}) => {
    const { site } = platform
    const addresses = { authUrl: `${site}/auth`, tokenUrl: `${site}/token`, keysUrl: `${site}/keys` }
    const body = { site, issuer: site, clientId: 'school', deployments: '1 2', ...addresses, ...changes }
    return test.send(owner, 'POST', '/api/lti/platforms', body)
  }

  beforeAll(async () => {
    Object.assign(owner, await test.addPerson('owner'))
  })
  beforeEach(async () => {
    course.id = randomUUID()
    Object.assign(platform, { status: 200, scores: [], paths: [], columns: [], attempts: Infinity })
    Object.assign(platform, { keeps: Infinity, typed: null, readsResults: true })
    await register()
  })
  afterAll(() => platform.close())

  /** Does what the browser and the platform do. Returns what the page then sends to finish the login. */
  async function login(claims: object = {}, key = platform.privateKey, client = 'school') {
    const { site } = platform
    const toPage = await test.send(null, 'GET', `/lti/login?iss=${site}&client_id=${client}&login_hint=1`)
    const request = toPage.headers.get('location')!.split('/').at(-1)
    const { url, state, proof } = await test.json<Login>(null, 'POST', '/api/lti/logins', { request })
    const id_token = await new SignJWT({
      iss: site,
      aud: client,
      sub: `learner of ${course.id}`,
      iat: test.time / 1000,
      exp: test.time / 1000 + 60,
      nonce: new URL(url).searchParams.get('nonce'),
      [`${CLAIM}version`]: '1.3.0',
      [`${CLAIM}message_type`]: 'LtiResourceLinkRequest',
      [`${CLAIM}deployment_id`]: '2',
      [`${CLAIM}roles`]: [`${ROLE}Learner`],
      [`${CLAIM}context`]: { id: course.id },
      [`${CLAIM}custom`]: { lesson: LESSON },
      [GRADES]: { scope: [SCOPES.score], lineitem: `${site}/item?type=1` },
      'https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice': { context_memberships_url: `${site}/roster` },
      ...claims,
    })
      .setProtectedHeader({ alg: 'RS256' })
      .sign(key)
    const form = new Request(`${ORIGIN}/lti/launch`, { method: 'POST', body: new URLSearchParams({ state, id_token }) })
    const launched = await test.app.fetch(form, { address: '192.0.2.1' })
    return { state, proof, receipt: launched.headers.get('location')!.split('/').at(-1) }
  }

  const finish = <T>(body: object) => test.json<T>(null, 'POST', '/api/lti/launches', body)

  async function launch(claims: object = {}, client?: string) {
    const {
      session,
      classId = '',
      path: page,
      notice,
    } = await finish<ActivityLaunch>(await login(claims, undefined, client))
    const { token, account } = session
    const role = account.classes.find(({ id }) => id === classId)?.role
    return { id: account.id, token, classId, role, page, notice, path: `/api/classes/${classId}` }
  }

  /** The claims of somebody else in the same course. */
  const as = (who: string, ...roles: string[]) => ({
    sub: `${who} of ${course.id}`,
    name: who,
    [`${CLAIM}roles`]: roles,
  })

  /** Opens the page on which lessons are chosen. */
  async function offer(claims: object, site = platform.site): Promise<Choice> {
    const settings = { deep_link_return_url: `${site}/back`, accept_types: ['ltiResourceLink'], accept_multiple: true }
    const asked = {
      [`${CLAIM}message_type`]: 'LtiDeepLinkingRequest',
      [`${LINKING_CLAIM}deep_linking_settings`]: settings,
    }
    return (await finish<{ choice: Choice }>(await login({ ...asked, ...claims }))).choice
  }

  const RULES = { due: null, late: 0, penaltyPerDay: 0, attempts: null }
  const setRules = (path: string, rules: object) =>
    test.json(owner, 'PUT', `${path}/policies/${LESSON}`, { ...RULES, ...rules })
  const peopleOf = (path: string) => test.json<Roster>(owner, 'GET', `${path}/members`)
  const attentionOf = async (path: string) =>
    (await test.json<ClassOverview>(owner, 'GET', `${path}/overview`)).attention.map(({ kind }) => kind)

  const decide = ({ id, path }: { id: string; path: string }, decision: object, lesson = LESSON) =>
    test.json(owner, 'PUT', `${path}/members/${id}/lessons/${lesson}`, {
      extension: null,
      points: null,
      late: null,
      excused: false,
      comment: '',
      ...decision,
    })

  /** Runs the jobs that wait, once each. Returns the scores that are to be retried. */
  async function work(isLast = false): Promise<Jobs['passback'][]> {
    const [{ boss }, failed] = [test.school.queue, [] as Jobs['passback'][]]
    for (const { data } of await boss.fetch<Jobs['columns']>('columns', { batchSize: 100 }))
      await readColumns(test.school, data).catch(() => {})
    for (const { data } of await boss.fetch<Jobs['passback']>('passback', { batchSize: 100 }))
      await sendScore(test.school, data, isLast).catch(() => failed.push(data))
    return failed
  }

  const linked = (path: string) => test.json<LinkedClass>(owner, 'GET', `${path}/lti`)
  const columnOf = async (path: string) => (await linked(path)).columns[0]!

  return {
    ...{ platform, owner, course, register, login, finish, launch, as, offer },
    ...{ setRules, peopleOf, attentionOf, decide, work, linked, columnOf },
  }
}
