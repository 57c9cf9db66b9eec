import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import type { Lesson, LessonCard } from '../../../src/contract/lesson.ts'
import { editionOf } from '../../../src/course/lesson/archive/edition-of.ts'
import { withCurrentStarter } from '../../../src/course/lesson/current-starter.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { listLessonCorrections } from '../../../src/page/lesson/stores/lesson-corrections.ts'
import { beginWith } from '../../../src/page/lesson/stores/milestones.ts'
import { fakeBrowser, lesson, type FakeBrowser } from '../fakes.ts'

const PLACEHOLDER = { 'app/compose.yaml': 'services: {}\n' }
const MODELS: Files[] = [
  {},
  { 'app/compose.yaml': 'model 1', 'app/shop/main.py': 'model 1' },
  { 'app/compose.yaml': 'model 2', 'app/shop/main.py': 'model 2' },
  { 'app/compose.yaml': 'model 3', 'app/shop/main.py': 'model 3' },
]
const milestone = (number: number): Lesson => ({
  ...lesson,
  id: `part/project-${number}`,
  title: `Project ${number}`,
  open: ['contract.yaml'],
  start: { ...PLACEHOLDER, 'contract.yaml': `contract ${number}` },
  solution: MODELS[number]!,
  milestone: {
    earlier: [2, 1].filter((one) => one < number).map((one) => `part/project-${one}`),
    model: MODELS[number - 1]!,
    inherited: [],
  },
})
const [FIRST, SECOND, THIRD] = [milestone(1), milestone(2), milestone(3)]

async function open(browser: FakeBrowser, one: Lesson, course = [FIRST, SECOND, THIRD]) {
  const loadLesson = async (id: string) => course.find((other) => other.id === id)!
  const stores = await createStores({ cards: course as LessonCard[], loadLesson }, browser.tab().ports).openLesson(one)
  return { ...stores, state: () => stores.workspace.getState() }
}

async function write(browser: FakeBrowser, one: Lesson, files: Record<string, string>): Promise<void> {
  const stores = await open(browser, one)
  stores.state().applyEdits(files)
  await stores.dispose()
}

const MINE = { 'app/compose.yaml': 'mine', 'app/gigs/api.py': 'mine' }

describe('[D17] a milestone', () => {
  it("opens with the learner's own files and the new contract, and with nothing of the model solution", async () => {
    const browser = fakeBrowser()
    await write(browser, FIRST, { ...MINE, 'contract.yaml': 'scribbled on' })
    const { state, beginnings } = await open(browser, SECOND)
    expect(state().files).toEqual({ ...MINE, 'contract.yaml': 'contract 2' })
    expect(beginnings!.own).toMatchObject({ from: { title: 'Project 1' }, leftOut: ['contract.yaml'] })
  })

  it('adds its files to start from, without replacing or reviving any of the learner’s', async () => {
    const drafts = (...names: string[]): Files => Object.fromEntries(names.map((name) => [`app/${name}.py`, 'draft']))
    const giving = (one: Lesson, files: Files): Lesson => ({
      ...one,
      start: { ...one.start, ...files },
      solution: { ...one.solution, ...files },
    })
    const course = [giving(FIRST, drafts('unwanted')), giving(SECOND, drafts('unwanted', 'new', 'gigs/api'))]
    const browser = fakeBrowser()
    const first = await open(browser, course[0]!, course)
    first.state().applyEdits({ ...MINE, 'app/unwanted.py': null })
    await first.dispose()
    const { state } = await open(browser, course[1]!, course)
    expect(state().files).toEqual({ ...MINE, ...drafts('new'), 'contract.yaml': 'contract 2' })
  })

  it('opens with the model solution for a learner who has skipped the earlier ones', async () => {
    const { state } = await open(fakeBrowser(), THIRD)
    expect(state().files).toEqual({ ...MODELS[2], 'contract.yaml': 'contract 3' })
  })

  it('does not take a look at the model solution for work', async () => {
    const browser = fakeBrowser()
    const look = await open(browser, SECOND)
    look.state().show('app/shop/main.py')
    await look.dispose()
    await write(browser, FIRST, MINE)
    expect((await open(browser, THIRD)).beginnings!.own!.from!.title).toBe('Project 1')
    expect((await open(browser, SECOND)).state().files).toEqual({ ...MINE, 'contract.yaml': 'contract 2' })
  })

  it('keeps its own work when an earlier milestone changes, and leaves that one alone', async () => {
    const browser = fakeBrowser()
    await write(browser, FIRST, MINE)
    await write(browser, SECOND, { 'app/gigs/pay.py': 'second' })
    await write(browser, FIRST, { 'app/gigs/api.py': 'improved' })
    expect((await open(browser, SECOND)).state().files).toMatchObject({ ...MINE, 'app/gigs/pay.py': 'second' })
    expect((await open(browser, FIRST)).state().files).not.toHaveProperty(['app/gigs/pay.py'])
    expect((await open(browser, THIRD)).state().files).toMatchObject({ ...MINE, 'app/gigs/pay.py': 'second' })
  })

  it('keeps all files of a design when a new edition changes the drafts that it was built on', async () => {
    const edition = (one: Lesson, drafts: Files, contract: string): Lesson => ({
      ...one,
      start: { ...one.start, ...drafts, 'contract.yaml': contract },
      solution: { ...one.solution, ...drafts },
    })
    const old = { 'app/database.py': 'SQLite', 'app/dropped.py': 'old' }
    const [before, browser] = [edition(FIRST, old, 'old'), fakeBrowser()]
    await write(browser, before, MINE)
    const drafts = { 'app/database.py': 'PostgreSQL', 'app/tables.sql': 'new' }
    const course = [FIRST, SECOND].map((one) => edition(one, drafts, 'new'))
    const expected = { ...MINE, ...old, 'contract.yaml': 'new' }
    expect((await open(browser, course[1]!, course)).state().files).toEqual(expected)

    const first = await open(browser, course[0]!, course)
    expect(first.state().files).toEqual(expected)
    expect(listLessonCorrections(first.state()).map(({ path }) => path)).toEqual(['contract.yaml'])
    first.state().resetFile('app/database.py')
    await first.dispose()
    expect((await open(browser, course[0]!, course)).state().files['app/database.py']).toBe('PostgreSQL')

    const submitted = { ...expected, 'contract.yaml': 'old' }
    const graded = { lesson: course[0]!, earlier: [editionOf(before)] }
    expect(withCurrentStarter(graded, submitted)).toEqual(expected)
  })

  it('swaps all files for the model solution, and back', async () => {
    const browser = fakeBrowser()
    await write(browser, FIRST, MINE)
    const { state, workspace, beginnings } = await open(browser, SECOND)
    beginWith(workspace, beginnings!.model!)
    expect(state().files).toEqual({ ...MODELS[1], 'contract.yaml': 'contract 2' })
    state().bringBack(state().lost[0]!)
    expect(state().files).toEqual({ ...MINE, 'contract.yaml': 'contract 2' })
  })

  it('opens in a course that has neither the earlier milestones nor their solutions', async () => {
    const alone = { ...THIRD, milestone: { ...THIRD.milestone!, model: {} } }
    const { state, beginnings } = await open(fakeBrowser(), alone, [alone])
    expect([state().files, beginnings]).toEqual([THIRD.start, { own: null, model: null }])
  })
})
