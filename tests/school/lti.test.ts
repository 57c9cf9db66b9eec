import { randomUUID } from 'node:crypto'
import { decodeJwt, generateKeyPair } from 'jose'
import { expect, it } from 'vitest'
import { CLAIM, LINKING_CLAIM } from '../../src/school/lti/launch-message.ts'
import { sendScore } from '../../src/school/lti/passback.ts'
import { SCOPES } from '../../src/school/lti/services.ts'
import type { DeepLinkResponse } from '../../src/contract/school-lti.ts'
import type { ClassPolicies } from '../../src/contract/school-teach.ts'
import { DAY } from '../../src/school/limits.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { addEdition } from './editions.ts'
import { HELLO, helloFolder } from './lesson-folders.ts'
import { addGraded } from './grades.ts'
import { GRADES, ROLE, usePlatformCourse } from './lti-course.ts'
import { isNewSubmission, startPlatform } from './lti-platform.ts'

const NEXT = '04-resilience/01-timeouts'
const test = useSchool([LESSON, NEXT], {
  'grading.yaml': JSON.stringify({ lessons: { '01-timeouts': { overrides: { 'Named Learner': { points: 4 } } } } }),
})
const lti = await usePlatformCourse(test)
const { platform, owner, course, register, login, finish, launch, as, offer } = lti
const { setRules, peopleOf, attentionOf, decide, work, linked, columnOf } = lti

/** Acts while the syllabus says something else about the lesson. */
async function withLesson<T>(changes: object, act: () => Promise<T>): Promise<T> {
  const { syllabus } = test.school
  test.school.syllabus = new Map(syllabus).set(LESSON, { ...syllabus.get(LESSON)!, ...changes })
  return act().finally(() => (test.school.syllabus = syllabus))
}

it('[SC40] refuses an address without HTTPS, and a login from a platform that is not registered', async () => {
  expect((await register({ keysUrl: 'http://platform.example/keys' })).status).toBe(422)
  const request = Buffer.from(`iss=${platform.site}&client_id=other`).toString('base64url')
  await expect(test.json(null, 'POST', '/api/lti/logins', { request })).rejects.toThrow('not registered')
})

it.each([
  [{ iss: 'https://other.example' }, 'could not be verified'],
  [{ aud: 'other' }, 'could not be verified'],
  [{ exp: 1 }, 'could not be verified'],
  [{ aud: ['school', 'other'] }, 'another tool'],
  [{ nonce: 'other' }, 'another login'],
  [{ sub: undefined }, 'claim sub'],
  [{ [`${CLAIM}deployment_id`]: '3' }, 'deployment 3'],
  [
    { [`${CLAIM}roles`]: ['http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor'] },
    'Only the learners',
  ],
  [{ [`${CLAIM}custom`]: { lesson: 'gone' } }, 'no longer has'],
])('[SC41] refuses a launch with %j', async (claims, message) => {
  await expect(launch(claims)).rejects.toThrow(message)
})

it('[SC41] a login needs the platform’s key, works once, and only in the browser that began it', async () => {
  const { privateKey } = await generateKeyPair('RS256')
  await expect(finish(await login({}, privateKey))).rejects.toThrow('could not be verified')
  await expect(finish({ ...(await login()), proof: '' })).rejects.toThrow('410')
  await expect(finish({ ...(await login()), receipt: '' })).rejects.toThrow('410')
  const [once, slow] = [await login(), await login()]
  await finish(once)
  await expect(finish(once)).rejects.toThrow('410')
  test.time += 600_000
  await expect(finish(slow)).rejects.toThrow('410')
})

it('[SC42] a person keeps their account, and has the role that the platform gives', async () => {
  const first = await launch({ [`${CLAIM}roles`]: [`${ROLE}Instructor`] })
  expect(first.role).toBe('instructor')
  expect(await launch()).toMatchObject({ id: first.id, classId: first.classId, role: 'learner' })
  const other = await launch({ sub: 'other', [`${CLAIM}context`]: { id: 'other' } })
  expect((await test.send(other, 'GET', `${first.path}/standings`)).status).toBe(404)
})

it('[SC42] a launch names its class, which holds back the certificate, and its session ends after four idle hours', async () => {
  const sub = `repeater of ${course.id}`
  const [autumn, spring] = [
    await launch({ sub }),
    await launch({ sub, [`${CLAIM}context`]: { id: `${course.id} again` } }),
  ]
  expect(spring.classId).not.toBe(autumn.classId)
  expect((await launch({ sub })).classId).toBe(autumn.classId)
  expect((await peopleOf(spring.path)).holdsCertificate).toBe(true)
  test.time += DAY / 6
  expect((await test.send(spring, 'GET', '/api/account')).status).toBe(401)
})

it('[SC43] only those who build the course choose lessons, once for each request', async () => {
  await expect(offer({})).rejects.toThrow('Only an instructor')
  const { ticket } = await offer(as('Instructor', `${ROLE}Instructor`))
  const choose = (lessons: string[]) => test.send(null, 'POST', '/api/lti/choices', { ticket, lessons })
  expect([(await choose([])).status, (await choose([LESSON])).status, (await choose([LESSON])).status]).toEqual([
    422, 200, 410,
  ])
})

it('[SC43] a lesson’s line item has its one maximum, and the front page has none', async () => {
  const { ticket } = await offer(as('Instructor', `${ROLE}Instructor`))
  const { jwt } = await withLesson({ pointsMax: 15 }, () =>
    test.json<DeepLinkResponse>(null, 'POST', '/api/lti/choices', { ticket, lessons: [LESSON], hasHome: true }),
  )
  const { sub, [`${LINKING_CLAIM}content_items`]: items } = decodeJwt(jwt)
  const custom = { course_history: '$Context.id.history', course_start: '$CourseSection.timeFrame.begin' }
  expect(sub).toBe('school')
  expect(items).toEqual([
    { type: 'ltiResourceLink', url: `${ORIGIN}/lti/launch`, title: 'A course', custom },
    expect.objectContaining({
      custom: { ...custom, lesson: LESSON },
      lineItem: { label: 'Your first endpoint', scoreMaximum: 15, resourceId: LESSON },
    }),
  ])
})

it('[SC100] [SC108] a class’s own lesson is chosen, opened and graded there and in a copy, and nowhere else', async () => {
  const [teacher, ofLesson] = [as('Instructor', `${ROLE}Instructor`), { [`${CLAIM}custom`]: { lesson: HELLO } }]
  const instructor = await launch({ ...teacher, [GRADES]: undefined })
  await addEdition(test, instructor, instructor.path, helloFolder())
  const { ticket, lessons } = await offer(teacher)
  expect(lessons.at(-1)).toEqual({ id: HELLO, title: 'Hello' })
  const { jwt } = await test.json<DeepLinkResponse>(null, 'POST', '/api/lti/choices', { ticket, lessons: [HELLO] })
  expect(decodeJwt(jwt)[`${LINKING_CLAIM}content_items`]).toMatchObject([{ lineItem: { scoreMaximum: 2 } }])

  const learner = await launch(ofLesson)
  expect(learner.page).toBe(`/lesson/${HELLO}`)
  const decision = { extension: null, points: 1, late: null, excused: false, comment: '' }
  await test.json(owner, 'PUT', `${learner.path}/members/${learner.id}/lessons/${HELLO}`, decision)
  await work()
  expect(platform.scores).toMatchObject([{ scoreGiven: 1, scoreMaximum: 2 }])

  const ofCopy = { [`${CLAIM}custom`]: { lesson: HELLO, course_history: course.id } }
  course.id = randomUUID()
  await expect(launch(ofLesson)).rejects.toThrow('no longer has this activity’s lesson')
  expect((await launch(ofCopy)).page).toBe(`/lesson/${HELLO}`)
}, 60_000)

it('[SC40] [SC44] a platform can have two sites, and an audience of its own', async () => {
  const [second, instructor] = ['https://college.example', as('Instructor', `${ROLE}Instructor`)]
  await expect(offer(instructor, second)).rejects.toThrow('can add that address to the registration')
  expect((await register({ site: `${platform.site} http://college.example` })).status).toBe(422)
  await register({ site: `${second} ${platform.site}`, audience: 'https://tokens.example' })
  expect((await offer(instructor, second)).lessons).toHaveLength(2)
  await decide(await launch(), { points: 1 })
  await work()
  await register()
  expect(platform.scores).toMatchObject([{ scoreGiven: 1 }])
  expect(decodeJwt(platform.assertions.at(-1)!).aud).toBe('https://tokens.example')
})

it('[SC44] calls no service outside the registered site, and follows no redirect', async () => {
  const elsewhere = await startPlatform()
  const learner = await launch({ [GRADES]: { scope: [SCOPES.score], lineitem: `${elsewhere.site}/item` } })
  await launch()
  platform.status = 307
  await decide(learner, { points: 1 })
  expect(await work()).toHaveLength(2)
  elsewhere.close()
  expect(elsewhere.paths).toEqual([])
  expect(platform.paths).not.toContain('/elsewhere')
})

it('[SC45] sends the present grade, shows failures, and clears an excused one', async () => {
  const learner = await launch({ [GRADES]: undefined })
  await addGraded(test, learner.classId, learner, { points: 3 })
  await launch()
  expect((await columnOf(learner.path)).counts.waiting).toBe(1)
  platform.status = 503
  const [job] = await work()
  expect(await columnOf(learner.path)).toMatchObject({ counts: { retrying: 1 }, problem: expect.stringMatching(/503/) })
  await decide(learner, { points: 7 })
  await work(true)
  expect((await columnOf(learner.path)).counts.failed).toBe(1)

  platform.status = 200
  await sendScore(test.school, job!, false)
  await decide(learner, { points: 7, extraAttempts: 1 })
  await work()
  const score = { at: '/item/scores?type=1', userId: `learner of ${course.id}`, scoreGiven: 7, scoreMaximum: 11 }
  expect(platform.scores).toMatchObject([score])
  expect(await columnOf(learner.path)).toMatchObject({ counts: { sent: 1, failed: 0 }, problem: '' })

  await test.json(owner, 'POST', `${learner.path}/lti/scores`)
  await work()
  await decide(learner, { excused: true })
  await work()
  expect(platform.scores.map(({ scoreGiven }) => scoreGiven)).toEqual([7, 7, undefined])
})

it('[SC46] the roster adds and removes the platform’s people, and leaves invited ones', async () => {
  const { classId, path } = await launch()
  await test.addPerson('learner', classId, 'Invited')
  platform.roster = [
    [{ user_id: `learner of ${course.id}`, roles: ['Learner'], status: 'Inactive' }],
    [{ user_id: 7, roles: ['Learner'], name: 'New\0' }],
  ]
  expect(await test.json(owner, 'POST', `${path}/lti/roster`)).toEqual({ added: 1, removed: 1 })
  expect(await test.json(owner, 'GET', `${path}/members`)).toMatchObject({
    members: [{ name: 'Invited' }, { name: 'New' }],
  })
})

it('[SC46] the roster lowers no role, and does not remove whoever asks for it', async () => {
  const [teacher, manager] = [await launch(as('Teacher', 'Instructor')), await launch(as('Manager', 'Instructor'))]
  const [promoted] = [await launch(as('Promoted', 'Learner')), await launch(as('Gone', 'Instructor'))]
  platform.roster = [
    [
      { user_id: `Teacher of ${course.id}`, roles: ['Learner'] },
      { user_id: `Promoted of ${course.id}`, roles: ['Instructor'] },
    ],
  ]
  expect(await test.json(manager, 'POST', `${manager.path}/lti/roster`)).toEqual({ added: 0, removed: 1 })
  expect((await peopleOf(manager.path)).members).toMatchObject(
    [manager, promoted, teacher].map(({ id }) => ({ id, role: 'instructor' })),
  )
})

const ASSISTANT = 'http://purl.imsglobal.org/vocab/lis/v2/membership/Instructor#TeachingAssistant'
const ADMINISTRATOR = 'http://purl.imsglobal.org/vocab/lis/v2/institution/person#Administrator'

it.each([
  ['Canvas’s assistant', [`${ROLE}Instructor`, ASSISTANT], 'assistant'],
  ['Open edX’s helper in the forum', [`${ROLE}Learner`, ASSISTANT], 'learner'],
  ['an administrator who takes the course', [`${ROLE}Learner`, ADMINISTRATOR], 'learner'],
])('[SC48] %s', async (who, roles, role) => {
  const person = await launch({ ...as(who, ...roles), [`${CLAIM}custom`]: [] })
  expect(person).toMatchObject({ role, page: role === 'learner' ? '/' : `/school/teach/${person.classId}` })
})

it.each([`${ROLE}ContentDeveloper`, ADMINISTRATOR])(
  '[SC48] %s chooses and opens lessons, but sees no grade',
  async (role) => {
    const { path } = await launch(as('Builder', `${ROLE}Instructor`))
    expect((await offer(as('Builder', role))).lessons).toHaveLength(2)
    const builder = await launch(as('Builder', role))
    expect(builder).toMatchObject({ classId: '', page: `/lesson/${LESSON}` })
    expect((await test.send(builder, 'GET', `${path}/overview`)).status).toBe(404)
  },
)

const withIds = (who: string, number: string, email: string) => ({
  ...as(who, 'Learner'),
  name: 'Learner Five',
  email,
  [`${CLAIM}lis`]: { person_sourcedid: number },
})

it('[SC49] namesakes can be told apart, and nobody is missing from a roster that was never imported', async () => {
  const first = await launch(withIds('first', 'S1', 'first@college.example'))
  const second = await launch(withIds('second', '$Person.sourcedId', 'second@college.example'))
  await test.addPerson('learner', first.classId, 'Invited')
  const entryOf = async ({ id }: Person) => (await peopleOf(first.path)).members.find((one) => one.id === id)?.entry
  expect(await entryOf(first)).toMatchObject({ studentNumber: 'S1', email: 'first@college.example' })
  expect(await entryOf(second)).toMatchObject({ studentNumber: '', email: 'second@college.example' })
  expect(await attentionOf(first.path)).not.toContain('not-on-roster')

  await test.json(second, 'POST', '/api/account/deletion', { name: 'Learner Five' })
  const kept = test.school.db.selectFrom('roster_entries').select('email').where('class_id', '=', first.classId)
  expect(await kept.execute()).toEqual([{ email: 'first@college.example' }])
})

it('[SC49] on an imported roster a learner takes their own place, and changes nothing', async () => {
  const first = await launch(withIds('first', '1', 'first@college.example'))
  const base64 = Buffer.from('Name,Student number\nListed One,1\nListed Two,2\nListed Three,3\n').toString('base64')
  await test.json(owner, 'PUT', `${first.path}/roster`, { name: 'roster.csv', base64, isPreview: false })
  await launch(withIds('first', '1', 'changed@college.example'))
  const [second, claimant] = [await launch(withIds('second', '002', '')), await launch(withIds('claimant', '1', ''))]
  const { members, notJoined } = await peopleOf(first.path)
  const places = [first, second, claimant].map(({ id }) => members.find((one) => one.id === id)!.entry)
  expect(places).toMatchObject([{ name: 'Listed One', email: '' }, { name: 'Listed Two', studentNumber: '2' }, null])
  expect(notJoined).toMatchObject([{ name: 'Listed Three' }])
})

it('[SC80] a score has the time of its hand-in and its reasons, and a correction is no new submission', async () => {
  const learner = await launch()
  await addGraded(test, learner.classId, learner, { points: 10 })
  const handedIn = test.time
  await work()
  test.time += 7 * DAY
  await setRules(learner.path, { due: handedIn - 1.5 * DAY, penaltyPerDay: 0.1 })
  await work()
  await decide(learner, { comment: 'See me.' })
  await work()
  await decide(learner, { points: 9 })
  await work()
  await test.json(owner, 'POST', `${learner.path}/lti/scores`)
  await work()
  const penalty = 'Your work earned 10 of 11 points. It was 2 days late, which leaves 8.'
  expect(platform.scores.map((score) => [score['scoreGiven'], isNewSubmission(score), score['comment']])).toEqual([
    [10, true, undefined],
    [8, false, penalty],
    [8, false, `${penalty}\n\nSee me.`],
    [9, false, 'An instructor has set this grade.'],
    [9, false, 'An instructor has set this grade.'],
  ])
  for (const score of platform.scores)
    expect(score['submission']).toEqual({ submittedAt: new Date(handedIn).toISOString() })
})

it('[SC80] a better hand-in is a new submission, and arrives even when Canvas allows no more', async () => {
  const learner = await launch()
  platform.attempts = 2
  for (const points of [3, 2, 5, 7]) {
    await addGraded(test, learner.classId, learner, { points })
    expect(await work()).toEqual([])
  }
  expect(platform.scores.map((score) => [score['scoreGiven'], isNewSubmission(score)])).toEqual([
    [3, true],
    [5, true],
    [7, false],
  ])
})

const listing = (url = `${platform.site}/columns`) => ({
  [GRADES]: { scope: [SCOPES.score, SCOPES.readColumns], lineitem: `${platform.site}/item?type=1`, lineitems: url },
})

it('[SC81] a lesson whose activity nobody has opened gets its grades, and a deleted column is dropped', async () => {
  const learner = await launch(listing('https://elsewhere.example/columns'))
  await addGraded(test, learner.classId, learner, { lesson: NEXT, points: 5 })
  await work()
  expect(await linked(learner.path)).toMatchObject({
    withoutColumn: [test.school.syllabus.get(NEXT)!.title],
    columnsProblem: expect.stringContaining('elsewhere.example'),
  })

  const [own, next] = [{ id: `${platform.site}/item?type=1` }, { id: `${platform.site}/next`, resourceId: NEXT }]
  platform.columns = [own, next, { id: `${platform.site}/other`, resourceId: 'of another course' }]
  await launch(listing())
  await launch(listing())
  await work()
  expect(platform.paths.filter((path) => path === '/columns')).toHaveLength(1)
  expect(platform.scores).toMatchObject([{ at: '/next/scores', scoreGiven: 5 }])
  expect(await linked(learner.path)).toMatchObject({ columns: [{}, {}], withoutColumn: [], columnsProblem: '' })

  Object.assign(platform, { columns: [], status: 404 })
  await addGraded(test, learner.classId, learner, { lesson: NEXT, points: 6 })
  await work()
  await launch(listing())
  await work()
  expect((await linked(learner.path)).columns).toMatchObject([{ title: 'Your first endpoint' }])
})

it('[SC45] points from grading.yaml follow the name that the platform gives', async () => {
  const next = { [`${CLAIM}custom`]: { lesson: NEXT } }
  for (const name of ['Somebody', 'Named Learner', 'Somebody']) {
    await launch({ ...next, name })
    await work()
  }
  expect(platform.scores.map(({ scoreGiven }) => scoreGiven)).toEqual([4, undefined])
})

it('[SC82] a copied course gets the rules with their dates moved, and its first instructor is told', async () => {
  const autumn = await launch({ [`${CLAIM}custom`]: { course_history: '', course_start: '2027-01-04T00:00:00+00:00' } })
  const due = Date.UTC(2027, 1, 1)
  await setRules(autumn.path, { due, attempts: 2 })
  const custom = {
    course_history: `unused,${course.id}`,
    course_start: '$CourseSection.timeFrame.begin',
    canvas_start: '$Canvas.course.startAt',
    canvas_term_start: '2027-05-23 17:00:00 -0700',
  }
  const copy = { [`${CLAIM}context`]: { id: `copy of ${course.id}` }, [`${CLAIM}custom`]: custom }
  const spring = await launch(copy)
  expect(spring.notice).toBeUndefined()
  const rules = await test.json<ClassPolicies>(owner, 'GET', `${spring.path}/policies`)
  expect(rules[LESSON]).toMatchObject({ due: due + 140 * DAY, attempts: 2 })

  const instructor = { ...copy, ...as('Instructor', 'Instructor') }
  expect((await launch(instructor)).notice).toContain('moved by 140 days')
  expect((await launch(instructor)).notice).toBeUndefined()
  expect(await attentionOf(spring.path)).toContain('copied-rules')
  await setRules(spring.path, { due: due + 141 * DAY })
  expect(await attentionOf(spring.path)).not.toContain('copied-rules')
})

it('[SC82] a class that already has work keeps its rules', async () => {
  await setRules((await launch()).path, { attempts: 1 })
  const copy = { [`${CLAIM}context`]: { id: `copy of ${course.id}` } }
  const learner = await launch(copy)
  await addGraded(test, learner.classId, learner)
  await launch({ ...copy, [`${CLAIM}custom`]: { course_history: course.id } })
  await work()
  expect((await test.json<ClassPolicies>(owner, 'GET', `${learner.path}/policies`))[LESSON]!.attempts).toBeNull()
})

it('[SC83] the activity and the line item of a renamed lesson keep working', async () => {
  const former = '01-rest-apis/01-former'
  platform.columns = [{ id: `${platform.site}/second`, resourceId: former }]
  await withLesson({ formerIds: [former] }, async () => {
    const learner = await launch({ ...listing(), [`${CLAIM}custom`]: { lesson: former } })
    expect(learner.page).toBe(`/lesson/${LESSON}`)
    await addGraded(test, learner.classId, learner)
    await work()
  })
  expect(platform.scores.map(({ at }) => at).sort()).toEqual(['/item/scores?type=1', '/second/scores'])
})

it('[SC84] a refusal names the learner and the way out, and ends when they leave', async () => {
  const claims = withIds('refused', 'S5', '')
  const learner = await launch(claims)
  platform.status = 400
  await decide(learner, { points: 2 })
  const [job] = await work()
  expect((await columnOf(learner.path)).problem).toMatch(
    /^Learner Five \(S5\): \S+ responded with 400\. Check on the platform that the learner is enrolled/,
  )
  expect(await attentionOf(learner.path)).toContain('scores')

  platform.roster = [[{ user_id: `other of ${course.id}`, roles: ['Learner'] }]]
  await test.json(owner, 'POST', `${learner.path}/lti/roster`)
  await expect(sendScore(test.school, job!, false)).resolves.toBeUndefined()
  expect(await columnOf(learner.path)).toMatchObject({ counts: { retrying: 0, failed: 0 }, problem: '' })
  expect(await attentionOf(learner.path)).not.toContain('scores')
  expect((await peopleOf(learner.path)).notJoined).toEqual([])

  platform.status = 200
  await launch(claims)
  await work()
  expect(platform.scores).toMatchObject([{ scoreGiven: 2 }])
})

it('[SC121] sends a moved learner’s score to the new course, and nothing to the old one', async () => {
  const first = await launch()
  await addGraded(test, first.classId, first, { points: 3 })
  const column = { scope: [SCOPES.score], lineitem: `${platform.site}/other?type=1` }
  const second = await launch({ [`${CLAIM}context`]: { id: `${course.id} B` }, [GRADES]: column })
  await test.json(owner, 'PUT', `${first.path}/members/${first.id}/class`, { to: second.classId })
  await work()
  expect(platform.scores.filter(({ userId }) => userId === `learner of ${course.id}`)).toMatchObject([
    { scoreGiven: 3 },
  ])
  expect((await columnOf(second.path)).counts).toMatchObject({ sent: 1 })
})

it('[SC125] lets only its members into an archived class', async () => {
  const { path } = await launch()
  await test.json(owner, 'PUT', `${path}/archive`, { isArchived: true })
  expect(await launch()).toMatchObject({ role: 'learner' })
  await expect(launch(as('Newcomer', `${ROLE}Learner`))).rejects.toThrow(/410.*archived/)
})
