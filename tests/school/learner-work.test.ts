import { expect, it } from 'vitest'
import { WORK_LIMITS, type SaveResponse } from '../../src/contract/school-learner.ts'
import { Exchange } from '../../src/page/school/adapters/work-exchange.ts'
import { Follower } from '../../src/page/school/adapters/sync-work.ts'
import { WorkSync } from '../../src/page/school/platform/adapters/work-sync.ts'
import { diffDrafts } from '../../src/page/lab/stores/saving/journal-steps.ts'
import { replaceDraft } from '../../src/page/lab/stores/saving/replace-draft.ts'
import type { LessonProgress, SettingsStorage } from '../../src/page/shared/stores/ports.ts'
import { createProgress } from '../../src/page/shared/stores/progress/progress.ts'
import { recordAttempt } from '../../src/page/practice/review/stores/history.ts'
import { createSchoolClient } from '../../src/page/shared/stores/school/client.ts'
import { createHandIn } from '../../src/page/school/stores/hand-in.ts'
import { APP, idle, noise, STARTER } from '../page/school/platform/learner.ts'
import { fakeBrowser, lesson as sample } from '../page/fakes.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'

const test = useSchool()
const lesson = { ...sample, id: LESSON, title: 'First', start: { [APP]: STARTER }, open: [APP] }
const DRAFT = `/api/drafts/${LESSON}`

function memory(): SettingsStorage {
  let value: unknown
  return { read: () => value, write: (next) => void (value = structuredClone(next)) }
}

let devices = 0

/** A browser in which somebody is signed in. Its requests go to the school's app, unless its `network` fails. */
function deviceOf(who: Person) {
  const browser = fakeBrowser()
  const { ports: tab, timers } = browser.tab()
  const name = `device-${++devices}`
  const drafts = { ...browser.drafts, ids: async () => [...browser.drafts.stored.keys()] }
  const ports = { ...tab, drafts, now: () => test.time, newId: () => name }
  const network = { is: 'up' as 'up' | 'down' | 'losing responses' | 'silent', saves: 0 }
  const school = createSchoolClient({
    async fetch(path, { method, body }) {
      if (network.is === 'down') throw new TypeError('offline')
      if (network.is === 'silent') await new Promise(() => {})
      if (method === 'PUT') network.saves++
      const response = await test.send(who, method!, path, JSON.parse(body as string))
      if (network.is === 'losing responses') throw new TypeError('reset')
      return response
    },
    session: { read: () => null, write() {} },
    restartAt() {},
  })
  const progress = createProgress(ports.progress, ports.now)
  const work = new WorkSync({ ...ports, variantsOf: async () => [lesson], versions: memory() })
  const exchange = new Exchange(work, progress, { ...ports, school, copies: memory() })
  const follower = new Follower(exchange, [lesson], progress, ports)
  const files = () => browser.drafts.stored.get(LESSON)?.edits ?? {}
  const write = (path: string, text: string) =>
    replaceDraft({ lessonId: LESSON, version: 0, edits: { ...files(), [path]: text }, open: [], active: '' }, ports)
  return {
    ...{ browser, network, school, progress, follower, timers, files, write },
    state: () => follower.store.getState(),
    edit: (from: string, to: string) => write(APP, ((files()[APP] as string) ?? STARTER).replace(from, to)),
    /** Goes on until the round is over, because a merge waits for a pause in typing. */
    async sync() {
      let isOver = false
      void follower.sync().then(() => (isOver = true))
      await expect.poll(() => ((test.time += 2000), timers.pass(2000), isOver), { interval: 20 }).toBe(true)
    },
  }
}

async function twoDevices() {
  const who = await test.addPerson('learner')
  return [deviceOf(who), deviceOf(who)] as const
}

it('[SC10] merges offline edits from the last version that both devices had', async () => {
  const [laptop, phone] = await twoDevices()
  await laptop.edit('line_3 = 3', 'line_3 = "both"')
  await laptop.sync()
  await phone.sync()
  laptop.network.is = phone.network.is = 'down'
  // Compared with the starter, both devices have now changed the third line.
  await laptop.edit('"both"', '"laptop"')
  await phone.edit('line_9 = 9', 'line_9 = "phone"')
  await laptop.sync()
  expect(laptop.state()).toMatchObject({ isSaved: false, problem: expect.stringContaining('cannot be reached') })

  laptop.network.is = phone.network.is = 'up'
  for (const device of [laptop, phone, laptop]) await device.sync()
  const merged = STARTER.replace('= 3', '= "laptop"').replace('= 9', '= "phone"')
  expect([laptop.files(), phone.files()]).toEqual([{ [APP]: merged }, { [APP]: merged }])
  expect(laptop.state()).toMatchObject({ isSaved: true, problem: '' })
})

it('[SC184] sends the last words and the results of a tab that has closed', async () => {
  const [laptop, phone] = await twoDevices()
  await laptop.sync()
  const before = { lessonId: LESSON, version: 0, edits: {}, open: [], active: '' }
  laptop.browser.journal.write(LESSON, [diffDrafts(before, { ...before, edits: { [APP]: 'the last words' } })])
  laptop.browser.progress.set(LESSON, { lessonId: LESSON, passed: [], total: 2, points: 1, pointsMax: 5 })
  for (const device of [laptop, phone]) await device.sync()
  expect([phone.files(), phone.progress.getState().byLesson[LESSON]?.points]).toEqual([{ [APP]: 'the last words' }, 1])
})

it('[SC10] [SC11] keeps both versions of a line, also if a save meets one that it did not know of', async () => {
  const [laptop, phone] = await twoDevices()
  await phone.sync()
  await laptop.edit('= 3', '= "laptop"')
  await laptop.sync()
  await phone.edit('= 3', '= "phone"')
  test.time += 2000
  await phone.follower.save()
  await laptop.sync()
  expect(laptop.files()).toEqual({
    [APP]: expect.stringContaining('"phone"'),
    [`${APP}.other-browser`]: expect.stringContaining('"laptop"'),
  })
  expect(phone.state().notes).toEqual([expect.stringContaining('.other-browser')])
})

it('[SC10] recovers from a lost response, and from a school that has lost the draft', async () => {
  const [laptop, phone] = await twoDevices()
  await laptop.sync()
  await laptop.edit('= 3', '= "first"')
  laptop.network.is = 'losing responses'
  await laptop.follower.save()
  laptop.network.is = 'up'
  await laptop.edit('"first"', '"second"')
  await laptop.sync()
  await test.school.db.deleteFrom('saved_work').execute()
  await laptop.sync()
  await phone.sync()
  expect(phone.files()).toEqual({ [APP]: STARTER.replace('= 3', '= "second"') })
})

it('[SC10] both devices end with the better result and its work, and then stop saving', async () => {
  const [laptop, phone] = await twoDevices()
  const work = { edits: { [APP]: '\0' }, version: 'v', sandbox: 's', checks: [] }
  const result: LessonProgress = { lessonId: LESSON, passed: ['a'], total: 2, points: 1, pointsMax: 2, steps: ['x'] }
  await laptop.progress
    .getState()
    .merge([{ ...result, passed: ['a', 'b'], points: 2, finished: 5, work, steps: ['y'] }])
  await phone.progress.getState().merge([result])
  for (const device of [laptop, phone, laptop, phone, laptop]) await device.sync()
  for (const { progress, network } of [laptop, phone]) {
    const own = progress.getState().byLesson[LESSON]!
    expect([own.points, own.work, own.steps!.toSorted(), network.saves]).toEqual([2, work, ['x', 'y'], 1])
  }
})

it('[RV6] both devices end with all attempts of the daily review, and then stop saving', async () => {
  const [laptop, phone] = await twoDevices()
  await recordAttempt(laptop.progress, { lessonId: LESSON, kind: 'pull', name: 'a' }, { at: 2, grade: 'good' })
  await recordAttempt(phone.progress, { lessonId: LESSON, kind: 'question', name: 'q' }, { at: 1, grade: 'missed' })
  for (const device of [laptop, phone, laptop, phone, laptop]) await device.sync()
  for (const { progress, network } of [laptop, phone]) {
    expect(progress.getState().byLesson[LESSON]!.reviewed).toEqual(['1 missed question q', '2 good pull a'])
    expect(network.saves).toBe(1)
  }
})

it('[SC11] saves steady typing once in ten seconds', async () => {
  const [laptop] = await twoDevices()
  await laptop.follower.sync()
  for (let second = 0; second < 30; second++) {
    await laptop.write(APP, `${second}`)
    test.time += 1000
    laptop.timers.pass(1000)
    await idle()
    if (second % 10 === 9) await expect.poll(() => laptop.state().isSaved).toBe(true)
  }
  expect(laptop.network.saves).toBe(3)
})

it('[SC11] of two saves that follow one revision, one is stored, and only its account gets it', async () => {
  const [one, other] = [await test.addPerson('learner'), await test.addPerson('owner')]
  const body = (follows: number) => ({ follows, value: { version: {}, diff: 'mine' } })
  const { revision } = await test.json<SaveResponse>(one, 'PUT', DRAFT, body(0))
  const saves = await Promise.all([0, revision, revision].map((follows) => test.send(one, 'PUT', DRAFT, body(follows))))
  expect(saves.map(({ status }) => status)).toEqual([409, 200, 409])
  const nothing = { drafts: {}, progress: {} }
  expect(await test.json(other, 'POST', '/api/account/changes', nothing)).toEqual({ drafts: [], progress: [] })
  expect((await test.send(other, 'PUT', DRAFT, body(revision + 1))).status).toBe(409)
  expect((await test.send(one, 'PUT', '/api/drafts/no/lesson', body(0))).status).toBe(404)
})

it('[SC12] names the lesson that is too large, or does not fit into the account', async () => {
  const who = await test.addPerson('learner')
  const laptop = deviceOf(who)
  await laptop.write('big.txt', noise(WORK_LIMITS.lesson + 1000))
  await laptop.sync()
  expect(Object.values(laptop.state().refused)).toEqual([expect.stringMatching(/“First”.*512 KiB/)])
  await laptop.write('big.txt', '')
  await laptop.sync()
  expect(laptop.state().refused).toEqual({})

  const full = { user_id: who.id, kind: 'drafts', lesson: 'a/b', revision: 1, bytes: WORK_LIMITS.account } as const
  await test.school.db
    .insertInto('saved_work')
    .values({ ...full, value: '{}' })
    .execute()
  await laptop.write('big.txt', 'more')
  await laptop.sync()
  expect(Object.values(laptop.state().refused)).toEqual([expect.stringContaining('16 MiB')])
})

it('[SC13] a lesson waits for its draft, but not for ever', async () => {
  const [laptop, phone] = await twoDevices()
  await laptop.edit('= 3', '= "laptop"')
  await laptop.sync()
  await phone.follower.arrived(LESSON)
  expect(phone.files()).toEqual(laptop.files())

  test.time += 60_000
  phone.network.is = 'silent'
  const arrived = phone.follower.arrived(LESSON)
  phone.timers.pass(5000)
  await arrived
  expect(phone.state().problem).toContain('slow')
})

it('[SC15] files keep their id until the school has confirmed them', async () => {
  const inClass = await test.addClass()
  const [who, other] = [await test.addPerson('learner', inClass), await test.addPerson('learner', inClass)]
  const { school, network } = deviceOf(who)
  const timers = { after: (_ms: number, action: () => void) => (action(), () => {}) }
  const handIn = createHandIn(school, LESSON, { timers, newUuid: () => crypto.randomUUID() })
  const listed = (person: Person) => test.json<unknown[]>(person, 'GET', `/api/account/submissions/${LESSON}`)
  network.is = 'losing responses'
  await expect(handIn(inClass, lesson.start)).rejects.toThrow('has not confirmed')
  network.is = 'up'
  await handIn(inClass, lesson.start)
  expect(await listed(who)).toEqual([expect.objectContaining({ classId: inClass, result: null })])
  await handIn(inClass, lesson.start)
  expect([(await listed(who)).length, await listed(other)]).toEqual([2, []])
})
