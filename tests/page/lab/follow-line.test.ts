import { describe, expect, it } from 'vitest'
import {
  followLine,
  followMarkers,
  moveBreakpointsWithEdits,
  openLine,
} from '../../../src/page/lab/stores/follow-line.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { findStopReason } from '../../../src/page/panels/debugger/stores/stop-reason.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { checkResult, fakeRuntime, type Unnumbered } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const file = 'orders/main.py'
const CODE = 'a\nb\nc\n'
const printed = { kind: 'stderr', t: 0, process: 'orders', text: 'x' } as const
const problem = (code: string) =>
  ({ kind: 'problem', t: 0, process: 'orders', code, file, line: 2, message: code }) as const

/** A lab that has started on CODE, which has also failed a check. */
async function open() {
  const results = [checkResult('a', 'failed')]
  const runtime = fakeRuntime({ check: async () => ({ results, points: 0, pointsMax: 1, error: '' }) })
  const app = createStores({ cards: [], loadLesson: async () => lesson }, fakeBrowser().tab(runtime).ports)
  const stores = await app.openLesson(lesson)
  const edit = (text: string) => stores.workspace.getState().edit(file, text)
  edit(CODE)
  await stores.checks.getState().run()
  await stores.run.getState().start()
  return { stores, edit, lab: runtime.last(), log: () => stores.run.getState().events }
}

describe('[U107] after edits', () => {
  it('a link leads to the line of the code that was running at its event', async () => {
    const { stores, edit, lab, log } = await open()
    const command = { type: 'restart', process: 'orders', files: { [file]: `1\n${CODE}` } } as const
    lab.emit(printed, { kind: 'command', t: 0, process: '', step: 0, command }, printed)
    edit(`1\n2\n3\n${CODE}`)
    openLine(stores, { log: log(), seq: 0 }, { file, line: 2 })
    expect(stores.ui.getState().reveal).toMatchObject({ path: file, line: 5 })
    expect(followLine(stores, { viewed: 2 }, { file, line: 2 })).toEqual({ line: 4, edited: 'file' })
    expect(followLine(stores, 'editor', { file, line: 2 }).line).toBe(2)
  })

  it('a check’s message and its log lead to the line of the checked code', async () => {
    const { stores, edit } = await open()
    edit(`1\n${CODE}`)
    await stores.checks.getState().run()
    const log = [{ ...printed, seq: 0 }]
    stores.checks.setState({ logs: new Map([['a@1', log]]) })
    stores.ui.getState().showCheck({ id: 'a', seed: 1, title: '' }, 0)
    edit(`0\n1\n${CODE}`)
    for (const origin of ['check', { log, seq: 0 }, { viewed: 0 }] as const)
      expect(followLine(stores, origin, { file, line: 3 }).line).toBe(4)
  })

  it('a marker moves with its line until that is edited, and a syntax error ends with any edit', async () => {
    const { stores, edit, lab, log } = await open()
    lab.emit(problem('exception'), problem('syntax-error'))
    const markers = log().map(({ seq }) => ({ path: file, line: 2, message: '', seq }))
    const lines = () => followMarkers(stores, log(), markers).map(({ line }) => line)
    expect(lines()).toEqual([2, 2])
    edit(`1\n${CODE}`)
    expect(lines()).toEqual([3])
    edit('1\na\nB\nc\n')
    expect(lines()).toEqual([])
  })

  it('breakpoints move although no editor shows their file, and two on one line become one', async () => {
    const { stores, edit } = await open()
    stores.ui.setState({ breakpoints: [2, 3].map((line) => ({ file, line })) })
    moveBreakpointsWithEdits(stores)
    moveBreakpointsWithEdits(stores)
    const lines = () => stores.ui.getState().breakpoints.map(({ line }) => line)
    edit(`1\n${CODE}`)
    expect(lines()).toEqual([3, 4])
    edit('1\na\nc\n')
    expect(lines()).toEqual([3])
  })
})

it('[U81] a failure stays beside the code through edits and new files, but not through a reset', async () => {
  const { stores, edit } = await open()
  const isObsolete = () => stores.ui.getState().isFailureObsolete
  edit('other')
  stores.workspace.getState().applyEdits({ 'new.py': '' })
  expect(isObsolete()).toBe(false)
  stores.workspace.getState().resetFile(file)
  expect(isObsolete()).toBe(true)
  await stores.checks.getState().run()
  expect(isObsolete()).toBe(false)
})

it('[DB14] a syntax error explains why no code ran, until the service starts again', () => {
  const events = [
    printed,
    problem('syntax-error'),
    { kind: 'process.exit', t: 0, process: 'orders', cause: 'error', code: 1, detail: '' },
    { kind: 'process.start', t: 1, process: 'orders' },
  ].map((event, seq) => ({ ...(event as Unnumbered<LabEvent>), seq }) as LabEvent)
  expect(findStopReason(events, 0)).toMatchObject({ process: 'orders', code: 'syntax-error', file, line: 2 })
  expect(findStopReason(events, 3)).toBeUndefined()
})
