import { describe, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'
import type { BisectListener } from '../../../src/contract/runtime.ts'
import type { PointOfNoReturn } from '../../../src/contract/point-of-no-return.ts'
import { orderChecks } from '../../../src/page/lab/stores/check-order.ts'
import { checksUnderWay, summariseChecks } from '../../../src/page/shared/stores/progress/check-summary.ts'
import { createStores, type StorePorts } from '../../../src/page/shell/stores/stores.ts'
import { checkResult, fakeRuntime, type FakeOptions } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const open = async (options: FakeOptions = {}, solution = lesson.solution, more: Partial<StorePorts> = {}) => {
  const browser = fakeBrowser()
  const runtime = fakeRuntime(options)
  const { ports, timers } = browser.tab(runtime)
  const app = createStores({ cards: [], loadLesson: async () => lesson }, { ...ports, ...more })
  const stores = await app.openLesson({ ...lesson, solution })
  return {
    ...stores,
    app,
    browser,
    runtime,
    timers,
    state: () => stores.checks.getState(),
    files: stores.workspace.getState(),
  }
}
const verdictOf = (outcomes: Record<string, 'passed' | 'failed'>, points: number) => ({
  results: Object.entries(outcomes).map(([id, outcome]) => checkResult(id, outcome)),
  points,
  pointsMax: 4,
  error: '',
})

describe('checking', () => {
  it('runs the lesson’s checks on the files as they stand, result by result', async () => {
    const seen: number[] = []
    const { state, runtime, files, checks } = await open({
      async check(_request, listener) {
        listener.collected?.(2)
        listener.result(checkResult('a', 'passed'))
        listener.result(checkResult('b', 'failed'))
        listener.log('b', 1, [])
        return verdictOf({ a: 'passed', b: 'failed' }, 2)
      },
    })
    checks.subscribe(({ results }) => seen.push(results.length))
    files.edit('orders/main.py', 'mine')
    await state().run()
    expect(runtime.checks[0]).toMatchObject({
      seeds: [7, 8],
      checks: lesson.checks,
      run: { files: { 'orders/main.py': 'mine' } },
    })
    expect(seen).toContain(1)
    expect(state()).toMatchObject({ status: 'done', expected: 2, verdict: { points: 2 } })
    expect(state().logs.has('b@1')).toBe(true)
  })

  it('is stale once the files change', async () => {
    const { state, files } = await open()
    await state().run()
    expect(state().stale).toBe(false)
    files.edit('orders/main.py', 'new')
    expect(state().stale).toBe(true)
    await state().run()
    expect(state().stale).toBe(false)
  })

  it('[G4] is interrupted by an edit, keeps what was known, and counts nothing', async () => {
    const ended = Promise.withResolvers<void>()
    let signal: AbortSignal | undefined
    const { state, files, app } = await open({
      async check(_request, listener) {
        signal = listener.signal
        listener.result(checkResult('a', 'failed'))
        await ended.promise
        listener.result(checkResult('b', 'passed'))
        return verdictOf({ a: 'failed', b: 'passed' }, 2)
      },
    })
    const running = state().run()
    await vi.waitFor(() => expect(state().results).toHaveLength(1))
    files.edit('orders/main.py', 'new')
    expect(signal?.aborted).toBe(true)
    ended.resolve()
    await running
    expect(state()).toMatchObject({ status: 'interrupted', stale: true, verdict: null, results: [{ id: 'a' }] })
    expect(app.progress.getState().byLesson[lesson.id]?.passed ?? []).toEqual([])
  })

  it('[G1] takes what the lesson does not ask to change from the lesson, and says so', async () => {
    const { state, runtime, files } = await open()
    files.edit('compose.yaml', 'broken')
    files.edit('orders/main.py', 'mine')
    await state().run()
    expect(state()).toMatchObject({ status: 'done', putBack: ['compose.yaml'] })
    expect(runtime.checks[0]!.run.files).toEqual({ ...lesson.start, 'orders/main.py': 'mine' })
  })

  it('is blocked by problems of a compose.yaml that is the learner\u2019s, until they are mended', async () => {
    const { state, runtime, files } = await open({}, { 'compose.yaml': 'whole' })
    files.edit('compose.yaml', 'broken')
    await state().run()
    expect(state().status).toBe('blocked')
    expect(runtime.checks).toEqual([])
    files.edit('compose.yaml', 'whole')
    expect(state().status).toBe('idle')
  })

  it('says when pytest could not run, and counts nothing', async () => {
    const { state, browser } = await open({
      check: async () => ({ results: [], points: 0, pointsMax: 0, error: 'orders did not start' }),
    })
    await state().run()
    expect(state()).toMatchObject({ status: 'failed', failure: { detail: 'orders did not start' } })
    expect(browser.progress.size).toBe(0)
  })

  it('keeps the best of all attempts as progress, also for the next visit', async () => {
    let verdict = verdictOf({ a: 'passed', b: 'passed' }, 4)
    const { state, app, browser } = await open({ check: async () => verdict })
    await state().run()
    verdict = verdictOf({ a: 'passed', b: 'failed' }, 2)
    await state().run()
    expect(app.progress.getState().byLesson[lesson.id]).toMatchObject({ passed: ['a', 'b'], points: 4 })
    const next = createStores({ cards: [], loadLesson: async () => lesson }, browser.tab().ports)
    await next.progress.getState().load()
    expect(next.progress.getState().byLesson[lesson.id]?.points).toBe(4)
  })

  it('says when progress is not stored, and keeps it for this visit', async () => {
    const { state, app, browser } = await open({ check: async () => verdictOf({ a: 'passed' }, 2) })
    browser.progressFails = true
    await state().run()
    await settle()
    expect(app.progress.getState().problem).toContain('not stored')
    expect(app.progress.getState().byLesson[lesson.id]?.passed).toEqual(['a'])
  })
})

describe('[G4] a check is made ready', () => {
  const LOADS: FakeOptions = { warm: async (onProgress) => onProgress?.({ phase: 'ready', loaded: 1, total: 1 }) }

  it('once after a pause in typing, from the files as they stand, and thrown away by the next edit', async () => {
    const { runtime, files, timers, state } = await open()
    files.edit('orders/main.py', 'one')
    timers.pass(900)
    files.edit('orders/main.py', 'two')
    timers.pass(900)
    await settle()
    expect(runtime.prepared.filter((one) => one !== null)).toEqual([])
    timers.pass(60_000)
    await settle()
    timers.pass(60_000)
    await settle()
    const [ready, ...more] = runtime.prepared.filter((one) => one !== null)
    expect(more).toEqual([])
    await state().run()
    expect({ ...runtime.checks[0], run: { ...runtime.checks[0]!.run, runId: '' } }).toEqual({
      ...ready,
      run: { ...ready!.run, runId: '' },
    })
    files.edit('orders/main.py', 'three')
    expect(runtime.prepared.at(-1)).toBeNull()
  })

  it('without an edit, once the sandbox has loaded and the learner has read for a while', async () => {
    const { runtime, run, timers } = await open(LOADS)
    const preparedAfter = async (ms: number) => {
      timers.pass(ms)
      await settle()
      return runtime.prepared.filter((one) => one !== null).length
    }
    expect(await preparedAfter(60_000)).toBe(0)
    await run.getState().warm()
    expect([await preparedAfter(7000), await preparedAfter(1000), await preparedAfter(60_000)]).toEqual([0, 1, 1])
  })

  it('a second after the sandbox has loaded, for a learner who returns to earlier work', async () => {
    const { app, runtime, files, timers, dispose } = await open(LOADS)
    files.edit('orders/main.py', 'earlier work')
    await dispose()
    await (await app.openLesson(lesson)).run.getState().warm()
    timers.pass(1000)
    await settle()
    expect(runtime.prepared.at(-1)?.run.files['orders/main.py']).toBe('earlier work')
  })

  it('and runs after an edit, unless the learner or the device forbids it', async () => {
    const backgroundWork = createStore(() => ({ isHidden: false, isBatteryLow: false }))
    const { app, runtime, run, files, timers } = await open(LOADS, lesson.solution, { backgroundWork })
    const after = async (ms: number) => {
      timers.pass(ms)
      await settle()
      return runtime.preparation()
    }
    await run.getState().warm()
    expect(await after(8000)).toBe('boot')
    files.edit('orders/main.py', 'one')
    expect([await after(999), await after(1)]).toEqual([undefined, 'run'])
    backgroundWork.setState({ isHidden: true })
    expect(runtime.preparation()).toBe('none')
    backgroundWork.setState({ isHidden: false, isBatteryLow: true })
    expect(runtime.preparation()).toBe('boot')
    backgroundWork.setState({ isBatteryLow: false })
    expect(runtime.preparation()).toBe('run')
    app.settings.getState().setChecksAhead(false)
    expect(runtime.preparation()).toBe('boot')
  })

  it('again after a step, but not after a whole verdict', async () => {
    const { runtime, files, timers, state } = await open({ check: async () => verdictOf({ a: 'failed' }, 0) })
    const preparedAfter = async (step?: { id: string; names: string[] }) => {
      files.edit('orders/main.py', step?.id ?? 'all')
      await state().run(step)
      timers.pass(60_000)
      await settle()
      return runtime.prepared.at(-1)
    }
    const next = await preparedAfter({ id: 'first', names: ['a'] })
    expect(next).toMatchObject({ first: ['a'], early: ['a'] })
    expect(next).not.toHaveProperty('names')
    expect(await preparedAfter()).toBeNull()
  })

  it('with what failed last time to come first', async () => {
    const { runtime, state } = await open({ check: async () => verdictOf({ a: 'passed', b: 'failed' }, 2) })
    await state().run()
    await state().run()
    expect(runtime.checks.map(({ first }) => first)).toEqual([undefined, ['b']])
  })
})

it('[G48] the first open step comes early, inherited checks late, and the seed of a failure first', () => {
  const step = (id: string) => ({ id, title: id, when: [{ on: 'check' as const, name: `test_${id}` }] })
  const milestone = { earlier: [], model: {}, inherited: ['test_old'] }
  const project = { ...lesson, seeds: [1, 2, 3], steps: [step('one'), step('two')], milestone }
  const results = [checkResult('a', 'passed', 1), checkResult('a', 'failed', 3), checkResult('a', 'failed', 2)]
  expect(orderChecks(project, { results, asked: undefined, done: ['one'] })).toEqual({
    first: ['a'],
    firstSeed: 2,
    early: ['test_two'],
    late: ['test_old'],
  })
})

it('[G3] a check has its place before its result comes, and has passed once all its seeds have', () => {
  const planned = ['a', 'b'].flatMap((id) => [1, 2].map((seed) => ({ id, seed, title: id, points: 1, hidden: false })))
  const shown = checksUnderWay(planned, [checkResult('b', 'failed', 2), checkResult('a', 'passed', 1)])
  expect(shown.map(({ id, isDone, summary }) => [id, isDone, summary?.outcome])).toEqual([
    ['a', false, 'passed'],
    ['b', false, 'failed'],
  ])
})

describe('a check over several seeds', () => {
  it('passes only if it passed on each, and shows the one that failed', () => {
    const [summary] = summariseChecks([checkResult('a', 'passed', 1), checkResult('a', 'failed', 2)])
    expect(summary).toMatchObject({ id: 'a', outcome: 'failed', shown: { seed: 2 } })
  })
})

describe('[G5] the point of no return of a failed check', () => {
  const never: PointOfNoReturn = {
    outcome: 'never',
    moment: null,
    remedy: null,
    other: null,
    isLast: false,
    runs: 9,
    isWhole: true,
  }
  const failing = async () => verdictOf({ a: 'failed', b: 'failed' }, 0)
  const [a, b] = [
    { id: 'a', seed: 1 },
    { id: 'b', seed: 1 },
  ]
  /** Searches that end when the test says so. */
  const searching = () => {
    const asked: { id: string; files: unknown; listener: BisectListener; end(found: PointOfNoReturn | null): void }[] =
      []
    const bisect: FakeOptions['bisect'] = ({ id, request }, listener) =>
      new Promise((end) => {
        asked.push({ id, files: request.run.files['orders/main.py'], listener, end })
        listener.signal?.addEventListener('abort', () => end(null))
      })
    return { asked, bisect }
  }

  it('is looked for in the files that were checked, and tells how far it is', async () => {
    const { asked, bisect } = searching()
    const { state, files } = await open({ check: failing, bisect })
    files.edit('orders/main.py', 'checked')
    await state().run()
    files.edit('orders/main.py', 'edited since')
    const done = state().findPointOfNoReturn(a)
    await vi.dynamicImportSettled()
    await settle()
    expect(asked).toMatchObject([{ id: 'a', files: 'checked' }])
    asked[0]!.listener.tried?.(3)
    expect(state().pointsOfNoReturn.get('a@1')).toEqual({ status: 'searching', runs: 3 })
    asked[0]!.end(never)
    await done
    expect(state().pointsOfNoReturn.get('a@1')).toEqual({ status: 'done', found: never })
  })

  it('is looked for in one check after the other, can be cancelled, and is forgotten by the next check', async () => {
    const { asked, bisect } = searching()
    const { state } = await open({ check: failing, bisect })
    await state().run()
    void state().findPointOfNoReturn(a)
    void state().findPointOfNoReturn(b)
    await vi.dynamicImportSettled()
    await settle()
    expect(asked.map(({ id }) => id)).toEqual(['a'])
    state().cancelPointOfNoReturn(a)
    await settle()
    expect(asked.map(({ id }) => id)).toEqual(['a', 'b'])
    expect([...state().pointsOfNoReturn.keys()]).toEqual(['b@1'])
    await state().run()
    await settle()
    expect(asked[1]!.listener.signal?.aborted).toBe(true)
    expect(state().pointsOfNoReturn.size).toBe(0)
  })

  it('says why it could not be looked for', async () => {
    const { state } = await open({
      check: failing,
      bisect: async () => {
        throw new Error('the sandbox is gone')
      },
    })
    await state().run()
    await state().findPointOfNoReturn(a)
    expect(state().pointsOfNoReturn.get('a@1')).toEqual({ status: 'failed', detail: 'the sandbox is gone' })
  })
})

it('[G83] a step’s check has the points that it has in the whole lesson', async () => {
  const all = ['kept', 'first', 'second'].map((name) => ({
    ...checkResult(`checks/test_it.py::test_${name}`, 'passed'),
    points: 2,
  }))
  const { app } = await open({
    async check(_request, listener) {
      listener.collected?.(2, all.slice(0, 2), all)
      return { results: all.slice(0, 2), points: 4, pointsMax: 4, error: '' }
    },
  })
  const { checks } = await app.openLesson({ ...lesson, id: 'with/guards', guards: ['test_kept'] })
  await checks.getState().run({ id: 'one', names: ['test_kept', 'test_first'] })
  const { planned, results } = checks.getState()
  expect([planned, results]).toMatchObject(Array(2).fill([{ points: 0, cost: 2 }, { points: 3 }]))
})
