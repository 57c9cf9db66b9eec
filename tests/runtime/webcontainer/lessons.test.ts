import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { chosenRuntime } from '../../../src/page/lab/adapters/chosen-runtime.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { loadLesson, loadWorld } from '../../../src/course/lesson/load.ts'
import type { WebContainerRuntime } from '../../../src/runtime/webcontainer/index.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { listProcessNames } from '../../../src/page/shared/stores/contract.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { fakeBrowser } from '../../page/fakes.ts'
import { fakeRuntime } from '../../page/fake-runtime.ts'
import { createDouble } from './double.ts'
import { packHost, runtimeInDouble, type PackedHost } from './in-double.ts'

/** The first lesson of each part that has checks. Drills and exams have none, and always run in the page. */
const FIRST_OF_EACH_PART = [
  '01-rest-apis/00-before-you-start',
  '02-one-to-many/00-when-to-split',
  '03-event-driven/00-queues',
  '04-resilience/01-timeouts',
  '05-observability/01-logs',
  '06-serverless/01-functions',
  '07-models/01-serving',
  '08-capstone/02-own-design',
]
/** In this part, edits do not restart a service, so it has a test of its own. */
const CLUSTER = '09-ship-it/02-pods'
/** It needs optional files of the sandbox, as does the first lesson on models. */
const DATABASE = '02-one-to-many/06-database'

let host: PackedHost
let container: WebContainerRuntime
beforeAll(async () => {
  host = await packHost()
  container = runtimeInDouble(createDouble(), host)
}, 120_000)
afterAll(async () => {
  container.dispose()
  await host.remove()
})

/** Opens the lesson as the page does if the learner has chosen a WebContainer. This page has no sandbox of its own. */
async function open(written: Lesson): Promise<LessonStores> {
  // Further seeds would take the same path through the container, and tests/lessons checks every one of them.
  const lesson = { ...written, seeds: written.seeds.slice(0, 1) }
  const nowhere = fakeRuntime({ startError: () => new Error('it ran in the page') })
  const { ports } = fakeBrowser().tab(nowhere)
  const app = createStores(
    { cards: [], loadLesson: async () => lesson },
    {
      // All lessons share the container, so each run needs a unique id.
      ...ports,
      newId: randomUUID,
      readLab,
      loadWorld: async () => (await loadWorld(path.join(ROOT, 'lessons', lesson.id))) ?? undefined,
      runtimeFor: (choice, tell) =>
        chosenRuntime(
          choice,
          (place) => (place === 'webcontainer' ? container : nowhere),
          () => '',
          tell,
        ),
    },
  )
  app.settings.getState().setRuntime('webcontainer')
  return app.openLesson(lesson)
}

it.each([...FIRST_OF_EACH_PART, DATABASE])(
  '[W7] [W8] %s can be done in a WebContainer: Run, a request, an edit, Check',
  { timeout: 300_000 },
  async (id) => {
    const { lesson, problems } = await loadLesson(path.join(ROOT, 'lessons', id))
    expect(problems).toEqual([])
    const { run, checks, workspace, dispose } = await open(lesson)
    const happened = (kind: string) => run.getState().events.filter((event) => event.kind === kind)

    await run.getState().start()
    expect(run.getState()).toMatchObject({ status: 'running', failure: null, fallback: null })
    const services = run.getState().lab!.services.flatMap(listProcessNames)
    // A job that runs once listens on no port, so it is never ready.
    const finished = () => run.getState().events.filter((event) => event.kind === 'process.exit' && event.code === 0)
    await vi.waitFor(
      () =>
        expect([...happened('process.ready'), ...finished()].map(({ process }) => process)).toEqual(
          expect.arrayContaining(services),
        ),
      { timeout: 60_000 },
    )
    const [saved] = lesson.requests
    const request = run.getState().request({ ...saved!, from: 'client' })
    await vi.waitFor(() => expect(happened('http.response')).toContainEqual(expect.objectContaining({ request })), {
      timeout: 60_000,
    })

    for (const [file, content] of Object.entries(lesson.solution)) workspace.getState().correct(file, content)
    expect((await run.getState().applyEdits()).length).toBeGreaterThan(0)

    await checks.getState().run()
    const { results, verdict } = checks.getState()
    expect(results.filter(({ outcome }) => outcome !== 'passed')).toEqual([])
    expect([verdict?.points, results.length > 0]).toEqual([lesson.points, true])
    await dispose()
  },
)

it('[W7] [W8] a cluster runs in a WebContainer, and can be checked there', { timeout: 300_000 }, async () => {
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons', CLUSTER))
  const { run, checks, workspace, dispose } = await open(lesson)
  await run.getState().start()
  expect(run.getState()).toMatchObject({ status: 'running', failure: null, fallback: null })
  await vi.waitFor(
    () => expect(run.getState().events).toContainEqual(expect.objectContaining({ kind: 'cluster.pod', ready: true })),
    { timeout: 60_000 },
  )

  for (const [file, content] of Object.entries(lesson.solution)) workspace.getState().correct(file, content)
  await checks.getState().run()
  expect(checks.getState().results.filter(({ outcome }) => outcome !== 'passed')).toEqual([])
  expect(checks.getState().verdict?.points).toBe(lesson.points)
  await dispose()
})
