import { describe, expect, it } from 'vitest'
import { chosenRuntime } from '../../../src/page/lab/adapters/chosen-runtime.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { RuntimeUnavailable } from '../../../src/contract/runtime-unavailable.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { RuntimeChoice } from '../../../src/page/lab/stores/runtime-choice.ts'
import { fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

/** Opens a lesson in a page with both runtimes. With `missing`, the WebContainer is unavailable. */
async function open(own: Lesson['runtime'], missing = false) {
  const tab = fakeBrowser().tab(fakeRuntime())
  const tries: RuntimeChoice[] = []
  const elsewhere = (place: RuntimeChoice) =>
    fakeRuntime({
      startError() {
        tries.push(place)
        return missing
          ? new RuntimeUnavailable('unreachable', 'It cannot be reached.', 'Look at the network.')
          : undefined
      },
    })
  const container = elsewhere('webcontainer')
  const hosts = new Map<RuntimeChoice, ReturnType<typeof fakeRuntime>>()
  const runtimeAt = (place: RuntimeChoice) => {
    if (place === 'local') return tab.runtime
    if (place === 'webcontainer') return container
    if (!hosts.has(place)) hosts.set(place, elsewhere(place))
    return hosts.get(place)!
  }
  const app = createStores(
    { cards: [], loadLesson: async () => lesson },
    {
      ...tab.ports,
      runtimeFor: (choice, tell) => chosenRuntime(choice, runtimeAt, () => '', tell),
    },
  )
  const { run } = await app.openLesson({ ...lesson, ...(own === undefined ? {} : { runtime: own }) })
  const where = async (): Promise<string> => {
    const runs = () => ({
      page: tab.runtime.runs.length,
      container: container.runs.length,
      ...Object.fromEntries([...hosts].map(([place, { runs }]) => [place, runs.length])),
    })
    const before: Record<string, number> = runs()
    await run.getState().start()
    return Object.entries(runs()).find(([place, count]) => count > (before[place] ?? 0))?.[0] ?? 'nowhere'
  }
  return { app, run, where, tries, page: tab.runtime }
}

describe("[W2] where a lesson's labs run", () => {
  it("in the page unless the lesson says otherwise; the learner's word goes before the lesson's", async () => {
    expect(await (await open(undefined)).where()).toBe('page')
    const { app, where } = await open('webcontainer')
    expect(await where()).toBe('container')
    app.settings.getState().setRuntime('local')
    expect(await where()).toBe('page')
    app.settings.getState().setRuntime('lesson')
    expect(await where()).toBe('container')
  })

  it('in the page with the same files where the container cannot be had; the run says so', async () => {
    const { app, run, where, page } = await open(undefined, true)
    app.settings.getState().setRuntime('webcontainer')
    expect(await where()).toBe('page')
    expect(run.getState()).toMatchObject({
      status: 'running',
      failure: null,
      fallback: { detail: 'It cannot be reached.', help: 'Look at the network.' },
    })
    expect(page.last().request.files).toEqual(lesson.start)
    app.settings.getState().setRuntime('local')
    expect(await where()).toBe('page')
    expect(run.getState().fallback).toBeNull()
  })

  it('[W6] on the computer whose address the learner has named last', async () => {
    const { app, run, where } = await open(undefined)
    const { allowHost, setRuntime } = app.settings.getState()
    setRuntime('host')
    expect(await where()).toBe('page')
    allowHost('ws://localhost:4180/?token=a')
    expect(await where()).toBe('ws://localhost:4180/?token=a')
    allowHost('ws://localhost:4181/?token=b')
    expect(await where()).toBe('ws://localhost:4181/?token=b')
    expect(run.getState().fallback).toBeNull()
  })

  it('[W6] what cannot be had is tried once, and again only when a place is chosen', async () => {
    const { app, run, where, tries } = await open(undefined, true)
    app.settings.getState().setRuntime('webcontainer')
    expect([await where(), await where(), tries]).toEqual(['page', 'page', ['webcontainer']])
    app.settings.getState().allowHost('ws://localhost:4180/?token=a')
    app.settings.getState().setRuntime('host')
    expect(run.getState().fallback).toBeNull()
    expect([await where(), tries.length, run.getState().fallback?.place]).toEqual([
      'page',
      2,
      'ws://localhost:4180/?token=a',
    ])
  })
})
