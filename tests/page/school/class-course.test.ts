import { expect, it } from 'vitest'
import type { LessonCard } from '../../../src/contract/lesson.ts'
import type { ClassCard } from '../../../src/contract/school-lessons.ts'
import { openClassCourse } from '../../../src/page/school/stores/class-course.ts'
import { createSchoolClient } from '../../../src/page/shared/stores/school/client.ts'

const card = (id: string): LessonCard => {
  const part = { id: 'p', title: 'Part', order: 1 }
  return { id, part, order: 1, title: id, summary: '', minutes: 1, points: 1 }
}
const SITE = [card('p/a'), card('p/b')]
const listWith = (edition: number): ClassCard[] => [
  { id: 'own/c', order: 1, edition, card: card('own/c'), worldOf: 'p/b' },
  { id: 'p/a', order: 2, edition: 0 },
]

function setUp() {
  const classes = ['one', 'two'].map((id) => ({ id, name: id, role: 'instructor' as const, handsInOnPass: false }))
  const world = {
    respond: async (path: string) => Response.json(path.includes('/one/') ? listWith(1) : null),
    kept: {} as Record<string, ClassCard[] | null>,
    timeOut: (): void => {},
  }
  const school = createSchoolClient({
    fetch: (path) => world.respond(path),
    session: { read: () => ({ token: '', account: { id: '', name: '', isOwner: false, classes } }), write() {} },
    restartAt() {},
  })
  school.chooseClass('one')
  const open = (address = '/') =>
    openClassCourse(school, SITE, address, {
      timers: { after: (_, run) => ((world.timeOut = run), () => {}) },
      lists: { read: () => world.kept, write: (lists) => ((world.kept = lists), true) },
    })
  return { world, school, open }
}

it('[SC103] shows the class’s lessons in its order, also when the school is down or slow', async () => {
  const { world, open } = setUp()
  const course = await open()
  expect(course.cards.map(({ id, order }) => `${order} ${id}`)).toEqual(['1 own/c', '2 p/a'])
  expect([course.worldOf('own/c'), course.worldOf('p/a'), course.lessonOf('p/a')]).toEqual(['p/b', 'p/a', undefined])
  world.respond = () => Promise.reject(new Error('offline'))
  expect((await open()).cards).toEqual(course.cards)
  world.respond = () => new Promise(() => {})
  const slow = open()
  world.timeOut()
  expect((await slow).cards).toEqual(course.cards)
})

it('[SC103] notices another edition, and another class, but only where they matter', async () => {
  const { world, school, open } = setUp()
  const course = await open()
  const changed = (address = '/') =>
    Promise.all([undefined, 'own/c', 'p/a'].map(async (id) => (await course.changes(address, id)).isChanged))
  expect(await changed()).toEqual([false, false, false])
  expect(await changed('/school/teach/two/replay/u/own/c/w')).toEqual([true, true, false])
  school.chooseClass('two')
  expect(await changed()).toEqual([true, true, false])
  school.chooseClass('one')
  world.respond = async () => Response.json(listWith(2))
  expect(await changed()).toEqual([true, true, false])
})
