import { expect, it } from 'vitest'
import { exampleDraft } from '../../../src/authoring/editing/new-drafts.ts'
import type { Files } from '../../../src/contract/files.ts'
import { createAuthoring } from '../../../src/page/authoring/stores/authoring.ts'
import { createIsolatedStores, openAsLearner } from '../../../src/page/authoring/stores/open-as-learner.ts'
import type { Verdict } from '../../../src/page/shared/stores/contract.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { listLessonCorrections } from '../../../src/page/lesson/stores/lesson-corrections.ts'
import { isComplete } from '../../../src/page/shared/stores/progress/progress.ts'
import { read } from '../../authoring/drafts.ts'
import { fakeBrowser, lesson, type FakeBrowser } from '../fakes.ts'

const MAIN = 'orders/main.py'
const EXAMPLE = exampleDraft('Hello')
const corrected = (comment: string): Files => ({
  ...EXAMPLE,
  [`start/${MAIN}`]: `# ${comment}\n${EXAMPLE[`start/${MAIN}`] as string}`,
})
const PASS = { results: [{ id: 'test_a', seed: 1, outcome: 'passed' }], points: 2, pointsMax: 2 } as unknown as Verdict

/** Opens the lesson in a new tab, does something, and closes it. Returns what was there on arrival. */
async function visit(
  browser: FakeBrowser,
  files: Files,
  does: { types?: string; passes?: boolean } = {},
  isKept = true,
) {
  const { ports } = browser.tab()
  ports.drafts.ids = async () => [...browser.drafts.stored.keys()]
  const course = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const authoring = createAuthoring(course, ports, () => expect.unreachable())
  const app = createIsolatedStores(authoring, isKept)
  const stores = await openAsLearner(await read(files), authoring, { app, files, isKept })
  const workspace = stores.workspace.getState()
  const found = {
    code: workspace.files[MAIN],
    corrections: listLessonCorrections(workspace).map(({ path }) => path),
    hasPassed: isComplete(app.progress.getState().byLesson[stores.lesson.id]),
  }
  if (does.types) workspace.edit(MAIN, does.types)
  if (does.passes) await app.progress.getState().record(stores.lesson.id, PASS)
  await stores.dispose()
  return { ...found, course }
}

it('[AU22] a shared lesson keeps its pass, in this browser and in its backup', async () => {
  const [browser, other] = [fakeBrowser(), fakeBrowser()]
  await visit(browser, EXAMPLE, { types: 'mine', passes: true })
  const again = await visit(browser, EXAMPLE)
  expect(again).toMatchObject({ code: 'mine', hasPassed: true, corrections: [] })
  const backup = await again.course.saveProgress(expect.unreachable)
  expect(await (await visit(other, EXAMPLE)).course.loadProgress(backup)).toMatchObject({ unknown: [], problem: '' })
  expect(await visit(other, EXAMPLE)).toMatchObject({ code: 'mine', hasPassed: true })
})

it('[AU22] an author’s own trial stores nothing', async () => {
  const browser = fakeBrowser()
  await visit(browser, EXAMPLE, { types: 'mine', passes: true }, false)
  expect(await visit(browser, EXAMPLE)).toMatchObject({ code: EXAMPLE[`start/${MAIN}`], hasPassed: false })
})

it('[AU22] a corrected link shows the latest work and the correction, and leaves the earlier link’s work alone', async () => {
  const browser = fakeBrowser()
  await visit(browser, EXAMPLE, { types: 'first', passes: true })
  const second = await visit(browser, corrected('one'), { types: 'second' })
  expect(second).toMatchObject({ code: 'first', corrections: [MAIN], hasPassed: true })
  expect(await visit(browser, corrected('two'))).toMatchObject({ code: 'second' })
  expect(await visit(browser, EXAMPLE)).toMatchObject({ code: 'first', corrections: [] })
})

it('[AU22] another lesson of the same name, with other files, gets none of that work', async () => {
  const browser = fakeBrowser()
  const own = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`start/stock/part${i}.py`, '']))
  await visit(browser, { ...EXAMPLE, ...own }, { types: 'mine', passes: true })
  expect(await visit(browser, EXAMPLE)).toMatchObject({ code: EXAMPLE[`start/${MAIN}`], hasPassed: false })
})
