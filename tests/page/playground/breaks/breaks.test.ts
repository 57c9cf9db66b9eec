import { describe, expect, it, vi } from 'vitest'
import { DEFAULT_SCENARIO } from '../../../../src/checks/scenario/scenario.ts'
import type { CheckRequest, CheckResult } from '../../../../src/contract/grade.ts'
import type { SwarmListener } from '../../../../src/contract/runtime.ts'
import type { Finding, SwarmRequest } from '../../../../src/contract/swarm.ts'
import { createStores } from '../../../../src/page/shell/stores/stores.ts'
import type { FakeRun } from '../../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../../fakes.ts'

const FILES = { 'compose.yaml': 'services: {}\n', 'orders/main.py': 'app = 1\n' }
const PLAN = { scenario: DEFAULT_SCENARIO, sources: [], reach: [], failedChecks: [], notes: [] }
const CRASH = { at: 0, kind: 'crash', id: 'swarm-1', process: 'payments', restartAfter: 1 } as const
const FINDING: Finding = {
  cause: 'ended: orders',
  rule: 'ended',
  title: 'orders ended with code 1',
  story: 'payments crashed.',
  seed: 2,
  drawn: [CRASH],
  trial: { faults: [CRASH], requests: [] },
  recording: {
    seed: 0,
    commands: [{ t: 5, step: 1, command: { type: 'crash', process: 'payments' } }],
    until: 9,
    moment: { seq: 0, t: 7 },
  },
}
const ORDER = {
  method: 'POST',
  url: 'http://orders:8001/orders',
  headers: [['Content-Type', 'application/json']] as [string, string][],
  body: '{"item":"a: \\"b\\"", "gift": true,\n"id": 12345678901234567890}',
}

function emitOrder(run: FakeRun, id: string, status: number): void {
  const ends = { t: 1, process: 'orders', exchange: 1, conn: 1, from: 'orders', to: 'client', sent: 0 }
  run.emit(
    { kind: 'command', t: 0, process: '', step: 0, command: { type: 'http', request: { ...ORDER, id } } },
    { ...ends, kind: 'http.response', request: id, status, headers: [], body: { text: '', size: 0 } },
  )
}

async function openProject(files: Record<string, string> = FILES) {
  const { ports, runtime } = fakeBrowser().tab()
  /** Decides what becomes of a check that is tried. */
  const trial = { passes: (_request: CheckRequest): boolean => true }
  runtime.check = async (request) => {
    const outcome = trial.passes(request) ? 'passed' : 'failed'
    const result = { id: 'a.py::test_ended', outcome, message: 'it is wrong' } as CheckResult
    return { results: [result], points: 0, pointsMax: 0, error: '' }
  }
  const swarms: (SwarmRequest & SwarmListener & { end(): void })[] = []
  runtime.swarm = (request, listener) => new Promise((end) => void swarms.push({ ...request, ...listener, end }))
  const app = createStores(
    { cards: [], loadLesson: async () => lesson },
    { ...ports, swarmFile: () => import('../../../../src/page/playground/breaks/adapters/swarm-file.ts') },
  )
  const stores = await app.openProject(await (await app.projects()).create({ name: 'Shop', files }))
  await vi.waitUntil(() => stores.run.getState().status === 'running', { interval: 1 })
  const breaks = (await stores.breaks!()).getState
  /** Returns the task that an action gives to the runtime. */
  const swarmOf = async (action: Promise<void>) => {
    const before = swarms.length
    await Promise.race([action, vi.waitUntil(() => swarms.length > before, { interval: 1 })])
    return swarms.at(-1)!
  }
  const search = async () => {
    const swarm = await swarmOf(breaks().search())
    swarm.news({ kind: 'planned', plan: PLAN })
    return swarm
  }
  const sendOrder = async (id: string, status: number) => {
    await stores.run.getState().start()
    emitOrder(runtime.last(), id, status)
  }
  return { ...stores, app, runtime, breaks, swarmOf, search, sendOrder, trial }
}

describe('[PG18] a new check', () => {
  it('repeats the requests that were sent, also in an earlier run', async () => {
    const { breaks, workspace, run, sendOrder } = await openProject()
    await sendOrder('mine', 201)
    await run.getState().start()
    await breaks().newCheck()
    const { files, active } = workspace.getState()
    expect(files[active]).toContain(
      '    response = lab.post("http://orders:8001/orders", json={"item": "a: \\"b\\"", "gift": True, "id": 12345678901234567890})\n    assert response.status == 201',
    )
  })

  it('calls each service if only a swarm has sent requests, and overwrites nothing', async () => {
    const { breaks, workspace, sendOrder } = await openProject({ ...FILES, 'checks/test_project.py': '# mine' })
    await sendOrder('request-1', 500)
    await breaks().newCheck()
    const { files } = workspace.getState()
    expect(files['checks/test_project.py']).toBe('# mine')
    expect(files['checks/test_project_2.py']).toContain('lab.get("http://payments:8001/")')
  })

  it('expects the response that came after the last edit', async () => {
    const { breaks, workspace, runtime, sendOrder, trial } = await openProject()
    await sendOrder('first', 404)
    const files = { 'orders/main.py': 'app = 2\n' }
    workspace.getState().edit('orders/main.py', files['orders/main.py'])
    runtime
      .last()
      .emit({ kind: 'command', t: 2, process: '', step: 1, command: { type: 'restart', process: 'orders', files } })
    emitOrder(runtime.last(), 'second', 200)
    trial.passes = ({ run }) => run.files['orders/main.py'] === files['orders/main.py']
    expect(await breaks().newCheck()).toContain('Your code from before the edit fails it.')
    const text = workspace.getState().files['checks/test_project.py']
    expect(text).toContain('response.status == 200')
    expect(text).not.toContain('404')
  })

  it('[E48] is not added if the code fails it', async () => {
    const { breaks, workspace, sendOrder, trial } = await openProject()
    await sendOrder('mine', 201)
    trial.passes = () => false
    await breaks().newCheck()
    expect(breaks().writing).toEqual({ isAdded: false, report: expect.stringContaining('it is wrong') })
    expect(workspace.getState().files).toEqual(FILES)
  })
})

it('[E41] [E48] a finding’s check is saved only if it fails on the bug, and passes on a fix', async () => {
  const { breaks, search, swarmOf, workspace, trial } = await openProject()
  const check = { name: 'ended', text: '# check' }
  const swarm = await search()
  workspace.getState().edit('orders/main.py', 'app = 2\n')
  swarm.news({ kind: 'found', finding: { ...FINDING, check }, isShortest: true })
  const save = async (passes: typeof trial.passes) => {
    trial.passes = passes
    await breaks().saveCheck(FINDING.cause)
    return [breaks().found[0]!.saving, workspace.getState().files['checks/test_ended.py']]
  }
  const refused = (reason: string) => [{ isAdded: false, report: expect.stringContaining(reason) }, undefined]
  expect(await save(() => true)).toEqual(refused('passes on the code that has the bug'))

  ;(await swarmOf(breaks().retry(FINDING.cause))).news({ kind: 'passed', recording: FINDING.recording })
  expect(await save(() => false)).toEqual(refused('fails on the fixed code'))
  expect(await save((request) => request.run.files['orders/main.py'] === 'app = 2\n')).toEqual([
    { isAdded: true, report: 'Added the check. It fails on the code with this bug, and passes on your fix.' },
    check.text,
  ])
})

describe('[PG19] a search', () => {
  it('counts its runs, ignores news after Stop, and continues with the next seed', async () => {
    const { breaks, search, swarmOf, sendOrder } = await openProject()
    await sendOrder('mine', 201)
    const swarm = await search()
    expect(swarm.task).toMatchObject({ firstSeed: 1, sent: [ORDER] })
    swarm.news({ kind: 'ran', seed: 1, faults: ['crash', 'dns'], cause: FINDING.cause })
    swarm.news({ kind: 'found', finding: FINDING, isShortest: false })
    swarm.news({ kind: 'ran', seed: 2, faults: ['crash'], cause: FINDING.cause })
    breaks().stop()
    swarm.news({ kind: 'ran', seed: 3, faults: ['hang'], cause: null })
    expect(swarm.signal?.aborted).toBe(true)
    expect(breaks()).toMatchObject({
      status: 'stopped',
      runs: 2,
      faults: ['crash', 'dns', 'crash'],
      found: [{ count: 2 }],
    })

    const longer = await swarmOf(breaks().searchLonger())
    expect(longer.task).toMatchObject({ firstSeed: 3, known: [FINDING.cause], scenario: PLAN.scenario })
    longer.end()
    await settle()
    expect(breaks().status).toBe('done')
  })

  it('names the line of a mistake in swarm.yaml', async () => {
    const { breaks } = await openProject({ ...FILES, 'swarm.yaml': 'for: 5s\ncrash: [ordres]\n' })
    await breaks().search()
    expect(breaks()).toMatchObject({
      status: 'idle',
      failure: { title: 'Fix swarm.yaml first', detail: 'swarm.yaml:2: there is no service ordres.' },
    })
  })

  it('[PG21] takes its set-up from a form, which keeps the rest of swarm.yaml', async () => {
    const rest = '# mine\nfor: 5s\n'
    const { breaks, workspace, swarmOf } = await openProject({ ...FILES, 'swarm.yaml': rest })
    const setUp = {
      before: 'orders python main.py',
      setup: 'POST http://orders:8001/seed {"a": 1}',
      headers: 'Authorization: Bearer a: b',
    }
    await expect(breaks().saveSetUp({ ...setUp, before: 'ordres x' })).rejects.toThrow(
      'expected a service and a command',
    )
    await expect(breaks().saveSetUp({ ...setUp, headers: 'x' })).rejects.toThrow('expected NAME: VALUE')
    await breaks().saveSetUp(setUp)
    expect(await breaks().setUp()).toEqual(setUp)
    const { run, task } = await swarmOf(breaks().search())
    expect(task.scenario).toMatchObject({ length: 5e9, headers: [['Authorization', 'Bearer a: b']] })
    expect(task.scenario!.setup).toMatchObject([{ method: 'POST', body: '{"a": 1}' }])
    expect(run.lab.services.flatMap(({ steps }) => steps?.[0]?.argv ?? [])).toEqual(['sh', '-ec', 'python main.py'])
    await breaks().saveSetUp({ before: '', setup: '', headers: '' })
    expect(workspace.getState().files['swarm.yaml']).toBe(rest)
  })

  it('[PG21] its set-up commands also run for Check, and for whoever opens a link to a failure', async () => {
    const { app, search, runtime, run, checks, share } = await openProject({
      ...FILES,
      'swarm.yaml': 'before: [orders python main.py]\n',
      'checks/test_found.py': 'def test_found(lab): pass\n',
    })
    const swarm = await search()
    swarm.news({ kind: 'found', finding: FINDING, isShortest: true })
    await vi.waitUntil(() => run.getState().pace.mode === 'until', { interval: 1 })
    runtime.last().emit({ kind: 'process.exit', t: 7, process: 'orders', code: 1, cause: 'error', detail: '' })
    runtime.last().clock(9, { mode: 'paused' })
    await settle()
    const shared = await app.openSharedFolder(await app.readLink((await share()).replace('/run/', '')))
    expect((await vi.waitUntil(() => shared.run.getState().began)).lab).toEqual(swarm.run.lab)

    for (const { getState } of [checks, shared.checks]) {
      void getState().run()
      expect((await vi.waitUntil(() => getState().request)).run.lab).toEqual(swarm.run.lab)
    }
  })

  it('ends when the project is closed', async () => {
    const { search, dispose } = await openProject()
    const swarm = await search()
    await dispose()
    expect(swarm.signal?.aborted).toBe(true)
  })
})

describe('[PG20] a failure', () => {
  it('opens as the learner’s run, paused at its moment, and the next run is not paused', async () => {
    const { search, runtime, run, ui } = await openProject()
    ;(await search()).news({ kind: 'found', finding: FINDING, isShortest: true })
    await vi.waitUntil(() => run.getState().pace.mode === 'until', { interval: 1 })
    expect(runtime.last().request).toMatchObject({ seed: 0, commands: FINDING.recording.commands })
    runtime.last().emit({ kind: 'process.exit', t: 7, process: 'orders', code: 1, cause: 'error', detail: '' })
    runtime.last().clock(9, { mode: 'paused' })
    await settle()
    expect(run.getState().status).toBe('paused')
    expect(ui.getState()).toMatchObject({ panel: 'logs', selectedProcess: 'orders', selectedSeq: 0, cursor: 7 })

    await run.getState().start()
    expect(run.getState().status).toBe('running')
  })

  it('[U62] is named in a link, which opens at it until the run has gone on', async () => {
    const { app, search, runtime, run, ui, share } = await openProject()
    ;(await search()).news({ kind: 'found', finding: FINDING, isShortest: true })
    await vi.waitUntil(() => run.getState().pace.mode === 'until', { interval: 1 })
    const exit = { kind: 'process.exit', process: 'orders', code: 1, cause: 'error', detail: '' } as const
    runtime.last().emit({ ...exit, t: 7 }, { ...exit, t: 8 })
    runtime.last().clock(9, { mode: 'paused' })
    await settle()
    ui.getState().backToNow()
    const linked = async () => app.readLink((await share()).replace('/run/', ''))
    expect(await linked()).toMatchObject({
      failure: { title: FINDING.title, story: FINDING.story },
      moment: { seq: 0 },
      project: { view: { isPast: true } },
    })

    runtime.last().clock(20, { mode: 'paused' })
    const later = await linked()
    expect([later.failure, later.moment?.seq]).toEqual([undefined, 1])
  })

  it('does not replace the run of a learner who has gone on editing, and is tried again on the new code', async () => {
    const { breaks, search, swarmOf, runtime, workspace } = await openProject()
    const swarm = await search()
    workspace.getState().edit('orders/main.py', 'app = 2\n')
    swarm.news({ kind: 'found', finding: FINDING, isShortest: true })
    await settle()
    expect(runtime.last().request.commands).toEqual([])

    const retry = await swarmOf(breaks().retry(FINDING.cause))
    expect(retry.run.files['orders/main.py']).toBe('app = 2\n')
    retry.news({ kind: 'failed-again', finding: { ...FINDING, cause: 'down: orders' } })
    expect(breaks().found.map(({ retried }) => retried)).toEqual(['changed', null])
  })
})
