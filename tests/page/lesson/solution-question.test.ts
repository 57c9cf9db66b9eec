import { describe, expect, it } from 'vitest'
import { toLessonCard } from '../../../src/course/lesson/page-modules.ts'
import { giveHelp } from '../../../src/page/lesson/help/stores/give-help.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import {
  confirmSolution,
  declineSolution,
  showStepSolution,
} from '../../../src/page/lesson/stores/solution-question.ts'
import { fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const PASS = { lessonId: lesson.id, passed: ['a'], total: 1, points: 5, pointsMax: 5 }

async function open(stored: LessonProgress[] = []) {
  const { ports } = fakeBrowser().tab(fakeRuntime())
  const app = createStores({ cards: [toLessonCard(lesson)], loadLesson: async () => lesson }, ports)
  await app.progress.getState().merge(stored)
  const stores = await app.openLesson(lesson)
  const see = () => ({
    asked: stores.ui.getState().solutionQuestion?.use,
    shown: stores.ui.getState().comparison?.kind,
    noted: app.progress.getState().byLesson[lesson.id]?.usedSolution,
  })
  return { app, stores, see }
}

describe.each<[string, (opened: Awaited<ReturnType<typeof open>>) => void]>([
  ['change', ({ app, stores }) => giveHelp(app, stores, 'a', 'change')],
  ['step', ({ app, stores }) => showStepSolution(app, stores, 'first')],
])('[U104] the solution of a %s', (use, ask) => {
  it('is neither shown nor noted until the learner confirms, however often they ask', async () => {
    const opened = await open()
    ask(opened)
    ask(opened)
    expect(opened.see()).toEqual({ asked: use })
    confirmSolution(opened.app, opened.stores)
    expect(opened.see()).toEqual({ shown: use, noted: true })
  })

  it('stays hidden once the learner has declined', async () => {
    const opened = await open()
    ask(opened)
    declineSolution(opened.stores)
    confirmSolution(opened.app, opened.stores)
    expect(opened.see()).toEqual({})
  })

  it('needs no question after a pass without it', async () => {
    const opened = await open([{ ...PASS, aid: 'none' }])
    ask(opened)
    expect(opened.see()).toEqual({ shown: use })
  })

  it('needs one again after starting over from a pass that did not record its aid', async () => {
    const opened = await open([{ ...PASS, startedOver: 1 }])
    ask(opened)
    expect(opened.see()).toEqual({ asked: use })
  })
})
