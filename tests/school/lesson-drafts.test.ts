import { expect, it } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { LESSON_DRAFT_LIMITS } from '../../src/contract/school-lesson-drafts.ts'
import { syncLessonDrafts } from '../../src/page/school/adapters/sync-lesson-drafts.ts'
import { createProjects } from '../../src/page/playground/stores/projects.ts'
import { SchoolError } from '../../src/page/shared/stores/school/client.ts'
import type { SchoolWorkState } from '../../src/page/shared/stores/school/work.ts'
import { fakeBrowser } from '../page/fakes.ts'
import { useSchool, type Person } from './fixture.ts'

const test = useSchool()
const PATH = '/api/account/lesson-drafts'

async function browserOf(who: Person) {
  const ports = { ...fakeBrowser().tab().ports, newId: () => crypto.randomUUID() }
  const projects = createProjects(await ports.projects(), ports)
  const store = createStore<SchoolWorkState>(() => ({
    isSaved: true,
    problem: '',
    refused: {},
    notes: [],
    guestWork: 'none',
  }))
  const network = { isDown: false }
  async function request<T>(method: string, path: string, body?: unknown): Promise<T> {
    if (network.isDown) throw new SchoolError('The school cannot be reached.', 0)
    const response = await test.send(who, method, path, body)
    const value = (await response.json()) as T & { message: string }
    if (!response.ok) throw new SchoolError(value.message, response.status)
    return value
  }
  let kept: unknown
  const agreed = { read: () => kept, write: (value: unknown) => void (kept = value) }
  const drafts = syncLessonDrafts(async () => projects, store, {
    ...ports,
    school: { request },
    agreed,
    isAuthor: () => true,
  })
  return {
    ...drafts,
    network,
    projects,
    said: () => [...store.getState().notes, ...Object.values(store.getState().refused)].join(' '),
    create: (name: string, text: string) => projects.create({ name, kind: 'lesson', files: { 'lesson.md': text } }),
    write: async (id: string, text: string) =>
      projects.restore({ ...(await projects.read(id))!, files: { 'lesson.md': text } }),
    async synced() {
      await drafts.sync()
      const all = await Promise.all((await projects.list()).map(({ id }) => projects.read(id)))
      return Object.fromEntries(all.map((one) => [one!.name, one!.files['lesson.md']]))
    },
  }
}

async function twoBrowsers() {
  const author = await test.addPerson('instructor', await test.addClass())
  const [office, home] = [await browserOf(author), await browserOf(author)]
  const id = await office.create('Ghosts', 'first')
  await office.projects.create({ name: 'A project', files: {} }).then(async (project) => {
    await office.sync()
    await office.projects.remove(project)
  })
  expect(await home.synced()).toEqual({ Ghosts: 'first' })
  return { author, office, home, id }
}

it('[SC132] a draft follows its author, and reaches nobody else', async () => {
  const { office, home, id } = await twoBrowsers()
  await home.write(id, 'second')
  expect(await home.listUnsaved()).toEqual(['Ghosts'])
  await home.sync()
  expect([await home.listUnsaved(), await office.synced()]).toEqual([[], { Ghosts: 'second' }])
  const [owner, learner] = [await test.addPerson('owner'), await test.addPerson('learner', await test.addClass())]
  expect([await test.json(owner, 'GET', PATH), (await test.send(owner, 'GET', `${PATH}/${id}`)).status]).toEqual([
    [],
    404,
  ])
  const draft = { name: 'Mine', files: {} }
  expect((await test.send(learner, 'PUT', `${PATH}/${id}`, { follows: 0, draft })).status).toBe(422)
})

it('[SC132] edits in two browsers are both kept, in both', async () => {
  const { office, home, id } = await twoBrowsers()
  await Promise.all([office.write(id, 'at the office'), home.write(id, 'at home')])
  await office.sync()
  const both = { Ghosts: 'at home', 'Ghosts (from another browser)': 'at the office' }
  expect([await home.synced(), await office.synced(), await home.synced()]).toEqual([both, both, both])
  expect(home.said()).toContain('“Ghosts (from another browser)”')
})

it('[SC132] a deletion reaches other browsers, but never takes later edits, and an eviction is none', async () => {
  const { office, home, id } = await twoBrowsers()
  await office.projects.remove(id)
  expect(await office.synced()).toEqual({ Ghosts: 'first' })
  const remove = () => office.projects.remove(id).then(() => (office.markDeleted(id), office.synced()))
  await home.write(id, 'later')
  expect(await remove()).toEqual({})
  expect([await home.synced(), await office.synced()]).toEqual([{ Ghosts: 'later' }, { Ghosts: 'later' }])
  expect([await remove(), await home.synced()]).toEqual([{}, {}])
})

it('[SC132] a school that was restored from a backup gets the draft again', async () => {
  const { author, office } = await twoBrowsers()
  await test.school.db.deleteFrom('lesson_drafts').execute()
  await office.sync()
  expect(await (await browserOf(author)).synced()).toEqual({ Ghosts: 'first' })
})

it('[SC132] names a draft that is too large, or that could not be sent', async () => {
  const { office, home, id } = await twoBrowsers()
  const large = await office.create('Large', 'x'.repeat(LESSON_DRAFT_LIMITS.draft))
  await office.write(id, 'second')
  await office.sync()
  expect(office.said()).toContain('The draft “Large” is only in this browser. A draft can be at most 8 MiB.')
  expect([await office.listUnsaved(), await home.synced()]).toEqual([['Large'], { Ghosts: 'second' }])
  await office.write(large, 'small')
  office.network.isDown = true
  await office.sync()
  expect(office.said()).toContain('Your latest edits to “Large” are only in this browser.')
  office.network.isDown = false
  await office.sync()
  expect(office.said()).toBe('')
})

it('[SC132] an account that is full takes no further draft, but still saves its own', async () => {
  const { author, office, id } = await twoBrowsers()
  const row = { user_id: author.id, revision: 1, bytes: 2, draft: '{}' }
  const more = Array.from({ length: LESSON_DRAFT_LIMITS.drafts - 1 }, (_, i) => ({ ...row, id: `d${i}` }))
  await test.school.db.insertInto('lesson_drafts').values(more).execute()
  const draft = (await office.projects.read(id))!
  const put = async (at: string, follows: number) =>
    (await test.send(author, 'PUT', `${PATH}/${at}`, { follows, draft })).status
  expect([await put('another', 0), await put('d0', 1), await put('d0', 1)]).toEqual([413, 200, 409])
})
