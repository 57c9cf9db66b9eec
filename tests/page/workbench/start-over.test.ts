import { describe, expect, it } from 'vitest'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { toLessonCard } from '../../../src/course/lesson/page-modules.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { confirmSolution } from '../../../src/page/lesson/stores/solution-question.ts'
import { startOver } from '../../../src/page/workbench/stores/start-over.ts'
import { listTestedOutLessons } from '../../../src/page/course/next-lesson.ts'
import { restoreVersion } from '../../../src/page/workbench/versions/restore.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson as sample, settle } from '../fakes.ts'

const FILE = 'orders/main.py'
const TEST: Lesson = { ...sample, testsOut: true, solution: { [FILE]: 'model' } }
const RELEASED = { lessonId: TEST.id, passed: ['a'], total: 1, points: 5, pointsMax: 5 }

async function learner(stored: LessonProgress[] = [], lesson = TEST) {
  const check = async () => ({ results: [checkResult('a', 'passed')], points: 5, pointsMax: 5, error: '' })
  const cards = [toLessonCard({ ...sample, id: 'a/other' }), toLessonCard(lesson)]
  let clock = 0
  const now = () => ++clock
  const { ports } = fakeBrowser().tab(fakeRuntime({ check }))
  const app = createStores({ cards, loadLesson: async () => lesson }, { ...ports, now })
  await app.progress.getState().merge(stored)
  const stores = await app.openLesson(lesson)
  const workspace = () => stores.workspace.getState()
  const progress = () => app.progress.getState().byLesson[lesson.id]!
  return {
    ...{ app, stores, workspace, progress },
    look: () => app.progress.getState().noteSolutionUsed(lesson.id),
    reset: () => startOver(stores, app.progress, now(), workspace().resetAll),
    /** Returns what is recorded, and whether the learner has tested out. */
    async pass(text: string) {
      workspace().edit(FILE, text)
      await stores.checks.getState().run()
      await stores.versions!()
      await settle()
      return [progress().aid, listTestedOutLessons(cards, app.progress.getState().byLesson).length > 0]
    },
  }
}
type Learner = Awaited<ReturnType<typeof learner>>

async function borrower(): Promise<Learner> {
  const one = await learner()
  await one.look()
  await one.pass('borrowed')
  return one
}

describe('[A21] [D26] a pass', () => {
  it('without the solution tests out, even if the learner compares afterwards', async () => {
    const { pass, look } = await learner()
    expect(await pass('own')).toEqual(['none', true])
    await look()
    expect(await pass('model')).toEqual(['none', true])
  })

  it('[DF10] without the solution keeps its files for the defence, even if the solution is checked afterwards', async () => {
    const { pass, progress } = await learner()
    await pass('own')
    await pass('model')
    expect(progress().work?.edits).toEqual({ [FILE]: 'own' })
    await pass('better')
    expect(progress().work?.edits).toEqual({ [FILE]: 'better' })
  })

  it('with the solution tests out of nothing, however it is edited', async () => {
    expect(await (await borrower()).pass('edited')).toEqual(['solution', false])
  })

  it('from before this was recorded still tests out, and checking again claims nothing', async () => {
    const { pass, look } = await learner([RELEASED])
    expect(await pass('as before')).toEqual([undefined, true])
    await look()
    expect(await pass('model')).toEqual([undefined, true])
  })

  it('with a copy of a milestone’s solution is one with the solution, wherever that came from', async () => {
    const milestone = { ...TEST, milestone: { earlier: [], model: {} } } as unknown as Lesson
    expect(await (await learner([], milestone)).pass('model')).toEqual(['solution', false])
    expect(await (await learner([], milestone)).pass('own')).toEqual(['none', true])
    expect(await (await learner()).pass('model')).toEqual(['none', true])
  })
})

describe('[A22] starting over', () => {
  it('lets a learner pass by themselves, and no earlier backup takes that back', async () => {
    const { app, pass, reset, progress } = await borrower()
    const backup = await app.saveProgress()
    reset()
    expect(progress().aid).toBe('solution')
    await app.progress.getState().merge([(await borrower()).progress()])
    expect(await pass('own')).toEqual(['none', true])
    await app.loadProgress(backup)
    expect(progress()).toMatchObject({ aid: 'none', work: { edits: { [FILE]: 'own' } } })
  })

  it('replaces a pass that was not recorded', async () => {
    const { pass, reset } = await learner([RELEASED])
    await pass('as before')
    reset()
    expect(await pass('own')).toEqual(['none', true])
  })

  it.each<[string, (one: Learner) => unknown]>([
    ['looks again', ({ look }) => look()],
    [
      'undoes the reset',
      ({ workspace }) => {
        workspace().add('notes.txt')
        workspace().bringBack(workspace().lost[0]!)
      },
    ],
    ['undoes it in the editor', ({ workspace }) => workspace().edit(FILE, 'borrowed')],
    [
      'restores an earlier version, and confirms that',
      async ({ app, stores, workspace, progress }) => {
        workspace().add('notes.txt')
        const versions = await stores.versions!()
        const version = { ...versions.getState().versions[0]!, edits: { [FILE]: 'half borrowed' } }
        restoreVersion(stores, versions, version, 'it', () => {})
        expect([workspace().files[FILE], progress().usedSolution]).toEqual([TEST.start[FILE], undefined])
        confirmSolution(app, stores)
        expect(workspace().files[FILE]).toBe('half borrowed')
      },
    ],
  ])('is in vain for a learner who %s', async (_, act) => {
    const one = await borrower()
    one.reset()
    await act(one)
    expect(await one.pass('edited')).toEqual(['solution', false])
  })

  it('[U124] keeps unchecked work as a version, which outlasts the page and counts as one from before', async () => {
    const { app, stores, workspace, reset } = await borrower()
    workspace().edit(FILE, 'never checked')
    reset()
    await settle()
    await stores.dispose()
    const versions = await (await app.openLesson(TEST)).versions!()
    await versions.getState().load()
    const kept = versions.getState().versions.find(({ outcome }) => outcome === 'replaced')!
    expect(kept.edits).toEqual({ [FILE]: 'never checked' })
    expect(versions.getState().restore(kept)).toBe('unconfirmed')
  })

  it('leaves the learner free to restore what they have written since', async () => {
    const { stores, pass, reset } = await borrower()
    reset()
    const versions = await stores.versions!()
    await versions.getState().keep({ ...TEST.start, [FILE]: 'half own' }, null)
    expect(versions.getState().restore(versions.getState().versions[0]!)).toBe('restored')
    expect(await pass('own')).toEqual(['none', true])
  })
})
