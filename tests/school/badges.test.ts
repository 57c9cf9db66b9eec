import { beforeAll, expect, it, onTestFinished } from 'vitest'
import type { ReplayedSitting } from '../../src/grading/replay-sitting.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { createApp } from '../../src/school/http/app.ts'
import { ROUTES } from '../../src/school/routes.ts'
import type { IssuedBadge, Offer } from '../../src/contract/school-teach.ts'
import { decryptBadge, parseNumber, publishedPath } from '../../src/course/certify/certificate-number.ts'
import { checkBadge, readToken, type TrustedIssuer } from '../../src/course/certify/check-badge.ts'
import { extractBadgeToken } from '../../src/course/certify/extract-token.ts'
import { readRevokedIndexes } from '../../src/course/certify/status-list.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const EXAM = '08-capstone/04-exam'
const test = useSchool([LESSON, EXAM], { 'grading.yaml': 'lessons:\n  04-exam: {attempts: 3, release: at-once}\n' })

const open = (address: string) => test.send(null, 'GET', address.replace(ORIGIN, ''))
const offers = (who: Person, path: string) => test.json<Offer[]>(who, 'GET', `${path}/offers`)
const ask = async (who: Person, path: string, offer = exam) =>
  (await test.send(who, 'POST', `${path}/badges`, { offer })).status
const held = (who: Person) => test.json<IssuedBadge[]>(who, 'GET', '/api/account/badges')
const tokenOf = async ({ links }: IssuedBadge) => extractBadgeToken(await (await open(links!.badge)).bytes())!
const verify = async (token: string) =>
  checkBadge(token, [await test.json<TrustedIssuer>(null, 'GET', '/certificates/issuer.json')], new Date(test.time))
const published = async ({ links }: IssuedBadge) =>
  open(`/certificates/${await publishedPath(parseNumber(links!.verify)!)}`)

const sat = (passed: boolean) => {
  const skills = [{ name: 'Events', points: 40, pointsMax: 44 }]
  return {
    lesson: EXAM,
    points: 40,
    sitting: { passed, needed: 30, minutes: 120, pause: 10, skills } as ReplayedSitting,
  }
}

let [part, exam] = ['', '']
beforeAll(async () => {
  const { learner, path } = await smallClass(test)
  ;[part, exam] = (await offers(learner, path)).map(({ id }) => id) as [string, string]
})

/** A learner who has passed the exam and the other lesson, and has the exam's badge. */
async function withBadge(name?: string) {
  const made = await smallClass(test, name)
  await addGraded(test, made.id, made.learner)
  await addGraded(test, made.id, made.learner, sat(true))
  expect(await ask(made.learner, made.path)).toBe(204)
  const badge = (await held(made.learner))[0]!
  return { ...made, badge, token: await tokenOf(badge) }
}

it('[SC27] signs only what the official grades have earned, only on request, and only once', async () => {
  const { id, learner, path } = await smallClass(test)
  await addGraded(test, id, learner, { points: 9 })
  await addGraded(test, id, learner, sat(false))
  expect((await offers(learner, path))[0]!.missing.map(({ reason }) => reason)).toEqual([
    '9 of 11 points, 11 needed',
    '40 of 44 points, but the sitting was not passed',
  ])
  expect([await ask(learner, path), await ask(learner, path, 'none')]).toEqual([409, 404])
  await addGraded(test, id, learner, sat(true))
  expect(await held(learner)).toEqual([])
  expect(await Promise.all([exam, exam, part].map((one) => ask(learner, path, one)))).toEqual([204, 204, 409])
  expect(await held(learner)).toHaveLength(1)
})

it('[A24] says what the learner’s saved progress says of the solution and of practice', async () => {
  const { id, learner, path } = await smallClass(test)
  await addGraded(test, id, learner)
  await addGraded(test, id, learner, sat(true))
  const pass = { lessonId: LESSON, passed: ['a'], total: 1, points: 11, pointsMax: 11 }
  const value = { ...pass, aid: 'solution', defences: [{ at: 1, score: 3, challenges: 5 }] }
  await test.send(learner, 'PUT', `/api/progress/${LESSON}`, { follows: 0, value })
  expect(await ask(learner, path, part)).toBe(204)
  const { conditions } = readToken(await tokenOf((await held(learner))[0]!))!.badge
  expect(conditions).toMatch(/Passed with the model solution, or part of it: “.+Not supervised: “.+”, 3 of 5\./)
})

it('[SC28] anybody with its number can verify and print a badge', async () => {
  const { badge, token } = await withBadge('Learner <One>')
  expect(await verify(token)).toMatchObject({
    problems: [],
    badge: { learner: 'Learner <One>', issuer: 'school.example', isExam: true, skills: ['Events'] },
  })
  expect(await decryptBadge(await (await published(badge)).bytes(), parseNumber(badge.links!.verify)!)).toBe(token)
  expect(await (await open(badge.links!.certificate)).text()).toContain('Learner &lt;One&gt;')
  expect(await (await open(readToken(token)!.kid)).json()).toEqual(
    expect.not.objectContaining({ d: expect.anything() }),
  )
  expect(await (await open('/certificates/verify.html')).text()).not.toMatch(/Learner (<|&lt;)One/)
})

it('[SC29] a withdrawn badge is neither public nor valid, and nor is that of a deleted account', async () => {
  const [own, other] = [await withBadge(), await withBadge()]
  const withdraw = async (who: Person) => (await test.send(who, 'DELETE', `/api/account/badges/${own.badge.id}`)).status
  expect([await withdraw(other.learner), await withdraw(own.learner)]).toEqual([404, 204])
  await test.school.db.deleteFrom('users').where('id', '=', other.learner.id).execute()
  for (const { badge, token } of [own, other]) {
    expect([(await published(badge)).status, (await open(badge.links!.certificate)).status]).toEqual([404, 404])
    expect((await verify(token)).problems).toEqual([expect.stringContaining('withdrawn')])
  }
  expect(await ask(own.learner, own.path)).toBe(204)
})

it('[SC29] a revoked badge blocks new ones, in any class, until its instructor allows one', async () => {
  const { instructor, learner, path, badge, token } = await withBadge()
  const other = await smallClass(test)
  const revoke = async (who: Person, at: string) =>
    (await test.send(who, 'POST', `${at}/badges/${badge.id}/revocation`, { reason: 'Copied work.' })).status
  expect([await revoke(other.instructor, other.path), await revoke(instructor, path)]).toEqual([404, 204])
  expect((await open(badge.links!.certificate)).status).toBe(410)
  expect(readRevokedIndexes(await (await open('/certificates/revoked.jwt')).text())).toContain(readToken(token)!.index)

  await test.json(learner, 'DELETE', `/api/account/badges/${badge.id}`)
  await enrol(test.school.db, other.id, learner.id, 'learner', test.time)
  await addGraded(test, other.id, learner, sat(true))
  expect([await ask(learner, path), await ask(learner, path, part), await ask(learner, other.path)]).toEqual([
    409, 409, 409,
  ])
  await test.json(instructor, 'POST', `${path}/badges/${badge.id}/replacement`)
  expect(await ask(learner, path)).toBe(204)
  expect((await verify(await tokenOf((await held(learner))[0]!))).problems).toEqual([])
  expect((await verify(token)).problems).toEqual(['The issuer has revoked this badge: Copied work.'])
})

it(
  '[SC68] a badge stays valid at the school’s new address, and can be revoked there',
  { timeout: 60_000 },
  async () => {
    // The command has its own clock, by which the badge must not come from the future.
    const [first, time, MOVED] = [test.app, test.time, 'https://moved.example']
    onTestFinished(() => void Object.assign(test, { app: first, time }))
    test.time = Date.UTC(2026, 0, 1)
    await test.school.db
      .updateTable('issuers')
      .set({ created_at: new Date(test.time) })
      .execute()
    const { instructor, learner, path, badge, token } = await withBadge()
    const earlierKey = await (await open(readToken(token)!.kid)).json()
    test.app = createApp(test.school, MOVED, ROUTES)
    const atNew = async (name: string) => test.app.fetch(new Request(`${MOVED}/certificates/${name}`), { address: '' })

    const files = folder({ 'badge.jwt': token, 'issuer.json': await (await atNew('issuer.json')).text() })
    onTestFinished(() => files.remove())
    expect(await faultline(files.dir, 'verify', 'badge.jwt', '--issuer', 'issuer.json')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('The badge was issued from a previous address of moved.example.'),
    })
    const inPage = /id="settings">(.*?)<\/script>/.exec(await (await atNew('verify.html')).text())![1]!
    const { issuer } = JSON.parse(inPage) as { issuer: TrustedIssuer }
    expect((await checkBadge(token, [issuer], new Date(test.time))).problems).toEqual([])
    expect((await held(learner))[0]!.links!.verify).toBe(badge.links!.verify.replace(ORIGIN, MOVED))

    // Other verifiers ask the earlier host.
    expect(await (await open(readToken(token)!.kid)).json()).toEqual(earlierKey)
    expect(await (await atNew('keys/1.json')).json()).toMatchObject({ kid: `${MOVED}/certificates/keys/1.json` })
    await test.json(instructor, 'POST', `${path}/badges/${badge.id}/revocation`, { reason: 'Copied work.' })
    const list = await (await open('/certificates/revoked.jwt')).text()
    expect([readToken(list)!.kid, readRevokedIndexes(list)]).toEqual([
      readToken(token)!.kid,
      expect.arrayContaining([readToken(token)!.index]),
    ])
    expect((await verify(token)).problems).toEqual(['The issuer has revoked this badge: Copied work.'])
  },
)
