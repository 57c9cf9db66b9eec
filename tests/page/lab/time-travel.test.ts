import { describe, expect, it } from 'vitest'
import type { EventOf } from '../../../src/contract/events.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { createDisplayedLog } from '../../../src/page/lab/stores/displayed-log.ts'
import { fakeRuntime, type FakeOptions, type Unnumbered } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const said = (t: number, text: string) => ({ kind: 'stdout', t, process: 'orders', text }) as const
const asked = (t: number, step: number, id: string): Unnumbered<EventOf<'command'>> => ({
  kind: 'command',
  t,
  process: '',
  step,
  command: { type: 'http', request: { id, method: 'GET', url: 'http://orders:8001/', headers: [], body: '' } },
})
const cut = { type: 'arm', id: 'cut', spec: { type: 'down' }, scope: { to: 'payments' } } as const

/** Opens a run of six events, and looks at the moment 20 ns. */
async function open(options: FakeOptions = { returns: true }) {
  const runtime = fakeRuntime(options)
  const tab = fakeBrowser().tab(runtime)
  const stores = await createStores({ cards: [], loadLesson: async () => lesson }, tab.ports).openLesson(lesson)
  const state = () => stores.run.getState()
  await state().start()
  const run = runtime.last()
  run.emit(said(10, 'a'), asked(20, 2, 'one'), said(20, 'b'), asked(30, 5, 'two'), said(40, 'c'))
  run.clock(50)
  stores.ui.getState().setCursor(20)
  return {
    ...stores,
    store: stores.run,
    state,
    run,
    runtime,
    timers: tab.timers,
    texts: () =>
      state()
        .events.map((event) => (event.kind === 'stdout' ? event.text : event.kind))
        .join(' '),
  }
}

describe('[U16] what is done while the learner looks at the past', () => {
  it('is done there: first the services go to that moment, with what led to it', async () => {
    const { state, run, ui, texts } = await open()
    expect(run.places).toEqual([])
    expect(state().send(cut)).toBe(true)
    expect(run.places).toMatchObject([
      { t: 20, known: 5, commands: [{ t: 20, step: 2, command: { request: { id: 'one' } } }] },
    ])
    expect(run.commands).toEqual([cut])
    // Events that arrive before the run has gone back belong to the old run.
    run.emit(said(55, 'late'))
    expect(ui.getState().cursor).toBe(20)
    run.returned(3)
    expect([ui.getState().cursor, state().clock.now, texts()]).toEqual([null, 20, 'a command b'])
    run.emit(said(21, 'other'))
    expect(texts()).toBe('a command b other')
    expect(state().left.map(({ events, leftFor }) => [events.length, leftFor])).toEqual([[6, 20]])
    // The next command applies to the present again.
    state().send(cut)
    expect(run.places).toHaveLength(1)
  })

  it.each([
    [
      'an event of an instant',
      (one: Awaited<ReturnType<typeof open>>) => one.ui.getState().select(1, 20),
      { t: 20, seq: 1 },
    ],
    [
      'the end of a run that was left',
      (one: Awaited<ReturnType<typeof open>>) =>
        one.ui.getState().showLeft({ events: one.state().events, now: 45, leftFor: 5 }),
      { t: 45 },
    ],
  ])('may be %s', async (_what, look, place) => {
    const one = await open()
    look(one)
    one.state().send(cut)
    expect(one.run.places).toMatchObject([place])
    expect('seq' in one.run.places[0]!).toBe('seq' in place)
  })

  it('goes on from there with Play, at the pace that was chosen, and by steps', async () => {
    const { state, run, ui } = await open()
    state().togglePause()
    expect([run.places.length, run.paces.at(-1), state().status]).toEqual([1, { mode: 'paced', speed: 1 }, 'running'])
    run.returned(3)
    state().togglePause()
    ui.getState().setCursor(10)
    state().step()
    expect([run.places.length, run.steps, state().status]).toEqual([2, 1, 'paused'])
  })

  it('may be an edit: the services of then restart with what is in the editor', async () => {
    const { state, run, workspace, timers } = await open()
    workspace.getState().edit('README.md', 'no service reads it')
    timers.pass(1000)
    await settle()
    expect(run.places).toEqual([])
    workspace.getState().edit('orders/main.py', 'fixed')
    timers.pass(1000)
    await settle()
    expect(run.places).toHaveLength(1)
    expect(run.commands).toMatchObject([{ type: 'restart', process: 'orders', files: { 'orders/main.py': 'fixed' } }])
    expect(state().earlier).toEqual([])
  })

  it('leaves the code as it was then, until the learner wants theirs', async () => {
    const { state, run, workspace, timers, ui } = await open()
    ui.getState().backToNow()
    workspace.getState().edit('orders/main.py', 'later')
    timers.pass(1000)
    await settle()
    run.emit({ kind: 'command', t: 60, process: '', step: 9, command: run.commands[0]! })
    ui.getState().setCursor(20)
    state().send(cut)
    run.returned(3)
    expect(state().earlier).toEqual(['orders/main.py'])
    await state().applyEdits()
    expect(run.commands.at(-1)).toMatchObject({
      type: 'restart',
      process: 'orders',
      files: { 'orders/main.py': 'later' },
    })
    expect(state().earlier).toEqual([])
  })

  it('is done in the present where the services cannot go back, and so is what a page in the preview sends', async () => {
    const host = await open({})
    expect(host.state().canGoBack).toBe(false)
    host.state().send(cut)
    expect(host.run.commands).toEqual([cut])
    const { state, run } = await open()
    state().dial('orders', 8001, () => {})
    expect([run.places, run.commands.length]).toEqual([[], 1])
  })
})

describe('[U16] a run that was left', () => {
  it('comes back whole, and the other one stays in its place', async () => {
    const { state, run, texts } = await open()
    state().send(cut)
    run.returned(3)
    run.emit(said(21, 'other'))
    const [left] = state().left
    state().goTo({ log: left!.events, t: left!.now })
    expect(run.places.at(-1)).toMatchObject({
      t: 50,
      known: 5,
      commands: [{}, { command: { request: { id: 'two' } } }],
    })
    run.returned(5)
    expect(texts()).toBe('a command b command c')
    expect(state().left.map(({ events }) => events.length)).toEqual([4])
    run.emit(said(51, 'd'))
    expect(texts()).toBe('a command b command c d')
  })

  it('is kept by Run, and is there again when the run before it is brought back', async () => {
    const { state, run } = await open()
    state().send(cut)
    run.returned(3)
    await state().start()
    expect(state().left).toEqual([])
    await state().bringBack()
    expect(state().left).toHaveLength(1)
  })

  it('keeps in the panels what both have, in the same frame', async () => {
    const { state, run, store } = await open()
    const displayed = createDisplayedLog(store, {
      next: () => () => {},
      after: () => () => {},
      soon: () => {},
      now: () => 0,
    })
    displayed.connect()
    expect(displayed.store.getState().events).toHaveLength(5)
    state().send(cut)
    run.returned(3)
    expect(displayed.store.getState()).toMatchObject({ now: 20, events: { length: 3 } })
  })
})
