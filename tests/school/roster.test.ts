import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import type { Effect } from '../../src/contract/school-actions.ts'
import type { ClassOverview, Roster } from '../../src/contract/school-teach.ts'
import type { Account, LessonStanding } from '../../src/contract/school.ts'
import { createSchoolClient, getCurrentClass } from '../../src/page/shared/stores/school/client.ts'
import { createHandIn } from '../../src/page/school/stores/hand-in.ts'
import { loadAccount } from '../../src/school/accounts/sessions.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { smallClass } from './grades.ts'
import { downloadCodes } from './personal-links.ts'

const test = useSchool([LESSON], {
  'grading.yaml': 'lessons:\n  01-first-endpoint:\n    overrides:\n      Learner Two: {points: 2, comment: Private.}\n',
})

const ROSTER = 'Name,Student number\nLearner One,1001\nLearner Two,1002\n'
const [THEIRS, NOTHING] = [
  { points: 2, comment: 'Private.' },
  { points: null, comment: '' },
]

async function newClass(roster?: string) {
  const id = await test.addClass()
  const [instructor, path] = [await test.addPerson('instructor', id), `/api/classes/${id}`]
  const set = (address: string, body: object) => test.json<Effect>(instructor, 'PUT', path + address, body)
  const upload = (text: string) => set('/roster', { name: 'class.csv', base64: btoa(text) })
  if (roster !== undefined) await upload(roster)
  const invite = async (more: object = {}) =>
    (await test.json<{ link: string }>(instructor, 'POST', `${path}/invitations`, { role: 'learner', ...more })).link
      .split('/')
      .at(-1)!
  return {
    ...{ id, instructor, path, set, upload, invite },
    codes: () => downloadCodes(test, instructor, path),
    roster: () => test.json<Roster>(instructor, 'GET', `${path}/members`),
    standing: async (who: Person) => (await test.json<LessonStanding[]>(who, 'GET', `${path}/standings`))[0]!,
    rows: async () =>
      (await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text()).match(/^Learner \w+/gm),
  }
}

const named = (name: string) => test.addPerson('learner', undefined, name)
const accept = async (who: Person, code: string | undefined, more: object = {}) =>
  (await test.send(who, 'POST', '/api/invitations/accept', { code, ...more })).status
const preview = (code: string | undefined) => test.json(null, 'POST', '/api/invitations/preview', { code })

it('[SC176] neither a link nor open enrolment admits somebody who knows a classmate’s name and number', async () => {
  const { id, set, invite } = await newClass(ROSTER)
  await set('', { name: 'Open', isOpen: true })
  const claim = { name: 'Learner Two', studentId: '1002', vouched: { studentNumber: '1002', email: '' } }
  for (const code of [await invite(), id]) {
    expect(await preview(code)).toMatchObject({ roster: 'only', invitee: null })
    expect(await accept(await named('Learner Two'), code, claim)).toBe(422)
    const account = { ...claim, code, username: 'two', password: 'walrus lantern thimble' }
    expect((await test.send(null, 'POST', '/api/accounts/password', account)).status).toBe(422)
  }
})

it('[SC176] a new roster does not close a class that its instructor has opened to others', async () => {
  const { set, upload, invite } = await newClass()
  await set('', { name: 'A class', isOpen: false, isRosterOnly: false })
  await upload(ROSTER)
  expect(await accept(await named('A guest'), await invite())).toBe(200)
})

it('[SC177] a personal link gives its place once, and outlasts a new roster that keeps the place', async () => {
  const { instructor, upload, codes, roster, standing } = await newClass(ROSTER)
  const [first, second] = [await codes(), await codes()]
  await upload('Name,Student number\nLearner Two,1002\nLearner Three,1003\n')
  const [two, other] = [await named('Dos'), await named('Learner Two')]
  expect(await accept(other, first['Learner One'])).toBe(410)
  expect(await accept(instructor, first['Learner Two'])).toBe(200)
  expect(await preview(first['Learner Two'])).toMatchObject({ invitee: 'Learner Two', roster: null })
  expect(await accept(two, first['Learner Two'])).toBe(200)
  expect(await standing(two)).toMatchObject(THEIRS)
  for (const one of [first, second]) expect(await accept(other, one['Learner Two'])).toBe(410)

  const left = await codes()
  expect(Object.keys(left)).toEqual(['Learner Three'])
  expect(await accept(two, left['Learner Three'])).toBe(409)
  expect((await roster()).notJoined).toMatchObject([{ name: 'Learner Three' }])
})

it('[SC177] an instructor can make one link, only for a free place of their class, and can withdraw it', async () => {
  const [{ instructor, path, invite, roster }, other] = [await newClass(ROSTER), await newClass(ROSTER)]
  const entry = (await roster()).notJoined[0]!.id
  await expect(other.invite({ entry })).rejects.toThrow('409')
  await expect(invite({ entry, role: 'assistant' })).rejects.toThrow('422')
  const code = await invite({ entry })
  expect(await preview(code)).toMatchObject({ invitee: 'Learner One' })
  await test.json(instructor, 'DELETE', `${path}/invitations`)
  expect(await accept(await named('Learner One'), code)).toBe(410)
})

it('[SC178] grading.yaml ignores a name that a learner has chosen, until an instructor confirms it', async () => {
  const { instructor, path, set, invite, standing } = await newClass()
  const [two, namesake] = [await named('Learner Two'), await named('Learner Two')]
  await accept(two, await invite())
  expect(await standing(two)).toMatchObject(NOTHING)
  const { attention } = await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)
  expect(JSON.stringify(attention)).toContain('a learner chose that name')
  await set(`/members/${two.id}`, { name: 'Learner Two', entry: null, confirmsName: true })
  await accept(namesake, await invite())
  expect([await standing(two), await standing(namesake)]).toMatchObject([THEIRS, NOTHING])
})

it('[SC179] a learner with the name of a free place has one row, and gets the place only once it is confirmed', async () => {
  const { set, upload, invite, roster, standing, rows } = await newClass()
  const two = await named('Learner Two')
  await accept(two, await invite())
  await upload(ROSTER)
  expect(await rows()).toEqual(['Learner Two', 'Learner One'])
  expect(await standing(two)).toMatchObject(NOTHING)
  expect(await roster()).toMatchObject({
    claims: [{ learner: { id: two.id }, entry: { studentNumber: '1002' } }],
    notJoined: [{ name: 'Learner One' }],
  })
  await expect(set('/roster/claims', { learners: [two.id, randomUUID()] })).rejects.toThrow('409')
  expect((await set('/roster/claims', { learners: [two.id] })).learners).toHaveLength(1)
  expect(await standing(two)).toMatchObject(THEIRS)
  expect(await rows()).toEqual(['Learner Two', 'Learner One'])
})

it('[SC179] a claim by name does not keep the right person from their place, even if they have joined already', async () => {
  const { set, invite, codes, roster, standing } = await newClass(ROSTER)
  await set('', { name: 'A class', isOpen: false, isRosterOnly: false })
  const [impostor, two] = [await named('Learner Two'), await named('Dos')]
  for (const who of [impostor, two]) await accept(who, await invite())
  expect(await accept(two, (await codes())['Learner Two'])).toBe(200)
  expect([await standing(two), await standing(impostor)]).toMatchObject([THEIRS, NOTHING])
  expect((await roster()).claims).toEqual([])
})

it('[SC180] the open tab of a moved learner says so, and hands in to the new class', async () => {
  const [{ learner, path, id }, owner] = [await smallClass(test), await test.addPerson('owner')]
  const [second, third] = [await test.addClass('Section B'), await test.addClass('Section C')]
  const session = { token: learner.token, account: await loadAccount(test.school.db, learner.id) }
  const school = createSchoolClient({
    fetch: async (address, init) => test.app.fetch(new Request(ORIGIN + address, init), { address: '192.0.2.1' }),
    session: { read: () => session, write() {} },
    restartAt() {},
  })
  const handIn = createHandIn(school, LESSON, { timers: { after: () => () => {} }, newUuid: randomUUID })
  await test.json(owner, 'PUT', `${path}/members/${learner.id}/class`, { to: second })
  await test.json(owner, 'PUT', `/api/classes/${second}/members/${learner.id}/class`, { to: third })

  const files = { 'orders/main.py': '# Mine' }
  await expect(handIn(id, files)).rejects.toThrow(/moved you to “Section C”.*Hand in again/)
  const state = school.store.getState()
  expect([getCurrentClass(state)?.id, state.moveNotice]).toEqual([third, expect.stringContaining('Section C')])
  await handIn(third, files)
  expect(await test.json(learner, 'GET', `/api/classes/${third}/standings`)).toMatchObject([{ waiting: 1 }])
  const stranger = await test.send(learner, 'GET', `/api/classes/${await test.addClass()}/standings`)
  expect(await stranger.json()).toEqual({ message: 'There is no such class.' })
})

it('[SC181] an instructor of any class can create a class, and teaches it', async () => {
  const { id, instructor, learner } = await smallClass(test)
  for (const who of [learner, await test.addPerson('assistant', id)])
    expect((await test.send(who, 'POST', '/api/classes', { name: 'Mine' })).status).toBe(403)
  const made = await test.json<{ id: string }>(instructor, 'POST', '/api/classes', { name: 'Mine' })
  const { classes } = await test.json<Account>(instructor, 'GET', '/api/account')
  expect(classes.find((one) => one.id === made.id)).toMatchObject({ name: 'Mine', role: 'instructor' })
})
