import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { experimentTools } from '../../../src/page/panels/experiment/adapters/tools.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { createExperiments, type ExperimentsStore } from '../../../src/page/lab/stores/experiments.ts'
import { createRun, type RunControl } from '../../../src/page/lab/stores/run/index.ts'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import { TWO } from '../../checks/grade/labs.ts'
import { sampleLesson } from '../sample-lesson.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 90_000, hookTimeout: 90_000 })

const FILE = 'experiments/slow.yaml'
const EXPERIMENT = `title: Orders survives slow payments
description: A slow payment must not make an order late.
steady-state-hypothesis:
  title: Orders responds within a second
  probes:
    - type: probe
      name: orders-responds
      tolerance: 200
      provider: {type: http, url: "http://orders:8001/o", timeout: 1}
method:
  - type: action
    name: slow-payments
    provider: {type: python, module: faultline.actions, func: arm_fault, arguments: {id: slow, type: latency, latency: 3000, from_: orders, to: payments}}
    pauses: {after: 600}
rollbacks:
  - type: action
    name: fast-again
    provider: {type: python, module: faultline.actions, func: clear_fault, arguments: {id: slow}}
  - type: action
    name: payments-anew
    provider: {type: python, module: faultline.actions, func: restart, arguments: {service: payments}}
runtime: {rollbacks: {strategy: always}}
`

describe('an experiment on the lab that is watched', () => {
  const runtime = createNodeRuntime()
  const lesson = { ...sampleLesson, start: { ...TWO, [FILE]: EXPERIMENT } }
  const workspace = createWorkspace(lesson, null)
  let control: RunControl
  let experiments: ExperimentsStore
  let ids = 0

  beforeAll(() => {
    control = createRun(
      { lessonId: lesson.id, seed: 1, pace: { mode: 'paced', speed: 1 }, files: () => workspace.getState().files },
      {
        runtime,
        readLab: (files) => readLab(files),
        loadWorld: async () => undefined,
        newId: () => `id-${++ids}`,
        timers: { after: () => () => {} },
      },
    )
    experiments = createExperiments(workspace, control.store, experimentTools)
  })
  afterAll(() => {
    control.dispose()
    runtime.dispose()
  })

  it('[X6] starts the lab, lets time pass as fast as it goes, and says what deviated and when', async () => {
    const began = Date.now()
    await experiments.getState().run(FILE)
    const { outcome, problem, lines } = experiments.getState()
    expect(problem).toBe('')
    expect(outcome!.verdict).toMatchObject({
      held: false,
      deviated: true,
      text: 'The steady state did not hold after the method',
      reason: 'orders-responds got no response: timed out after 1000 ms',
      deviations: [{ probe: 'orders-responds', when: 'after' }],
    })
    expect(lines).toEqual(expect.arrayContaining(['Action: slow-payments', 'Rollback: fast-again']))
    expect(Date.now() - began).toBeLessThan(300_000)

    const { events, clock, status, driven, speed } = control.store.getState()
    // The log contains the experiment's actions as ordinary commands, so that a replay repeats them.
    expect(events.flatMap((event) => (event.kind === 'command' ? [event.command.type] : []))).toEqual([
      'http',
      'arm',
      'http',
      'clear',
      'restart',
    ])
    const [deviation] = outcome!.verdict.deviations
    const failed = events.find((event) => event.kind === 'http.failed' && event.from === 'client')
    expect(deviation!.at - failed!.t).toBeGreaterThanOrEqual(0)
    expect(deviation!.at - failed!.t).toBeLessThan(10e6)
    expect(clock.now).toBeGreaterThan(600e9)
    // The learner's own pace has been restored.
    expect([status, driven, speed]).toEqual(['running', false, { mode: 'paced', speed: 1 }])
    expect(JSON.parse(outcome!.journal)).toMatchObject({
      status: 'failed',
      deviated: true,
      rollbacks: [{ status: 'succeeded' }, { status: 'succeeded' }],
    })
  })

  it('[X6] says why a file cannot be run, and why one did not end', async () => {
    experiments.getState().change(FILE, {
      list: 'rollbacks',
      at: 0,
      step: { name: 'fast-again', pause: 0, kind: 'crash', service: 'nobody' },
    })
    await experiments.getState().run(FILE)
    expect(experiments.getState().problem).toContain('there is no service "nobody" in this lab')
    experiments.getState().change(FILE, { list: 'rollbacks', at: 0, step: null })
    const running = experiments.getState().run(FILE)
    await vi.waitFor(() => expect(experiments.getState().lines).toContain('Action: slow-payments'))
    await control.store.getState().stop()
    await running
    expect(experiments.getState().problem).toBe('The lab was stopped before the experiment ended.')
  })
})
