import { setImmediate } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import type { EngineMessage } from '../../src/contract/runtime.ts'
import { IMAGE } from '../../src/node/system/paths.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { Engine } from '../../src/runtime/engine/engine.ts'
import { LOW_MEMORY_SETTINGS, type MemorySettings } from '../../src/runtime/engine/memory-settings.ts'
import { interruptibleSleep } from '../../src/runtime/engine/sleep.ts'
import { image, platform } from '../process/sandbox.ts'
import { PAIR, runRequest } from './labs.ts'

const CHECKS = {
  'checks/test_pair.py': "def test_responds(lab):\n    assert lab.get('http://orders:8001/orders/1').ok\n",
}

/** Starts a lab, and checks it in the same engine. */
async function checkBesideLab(memory: MemorySettings) {
  const collected = Promise.withResolvers<void>()
  const pool = new MachinePool(image, { base: `${IMAGE}/`, collectGarbage: collected.resolve })
  const discard = vi.spyOn(pool, 'discard')
  const messages: EngineMessage[] = []
  const verdict = Promise.withResolvers<EngineMessage>()
  const started = Promise.withResolvers<void>()
  const engine = new Engine(pool, platform, {
    memory,
    post(message) {
      messages.push(message)
      if (message.type === 'started') started.resolve()
      if (message.type === 'verdict' || message.type === 'failed') verdict.resolve(message)
    },
    turn: setImmediate,
    // The time for which interpreters are kept is over as soon as there is a verdict.
    sleep: (ms) =>
      ms === memory.keepMs ? { done: verdict.promise.then(() => setImmediate()), wake() {} } : interruptibleSleep(ms),
    controlPlane: () => Promise.reject(new Error('this lab has no cluster')),
  })
  const request = runRequest(PAIR)
  engine.receive({ type: 'start', request, hasWorld: false })
  await started.promise
  engine.receive({
    type: 'check',
    runId: 'check',
    request: { run: request, checks: CHECKS, seeds: [1] },
    hasWorld: false,
  })
  expect(await verdict.promise).toMatchObject({ type: 'verdict', points: 1, error: '' })
  await collected.promise
  const ended = messages.find((message) => message.type === 'ended')
  const discarded = discard.mock.calls.length
  engine.receive({ type: 'stop', runId: request.runId })
  return { ended, discarded }
}

describe('[K30] a frugal engine', { timeout: 120_000 }, () => {
  it('keeps a small lab running during a check, and discards the interpreters of the check afterwards', async () => {
    expect(await checkBesideLab({ ...LOW_MEMORY_SETTINGS, keepMs: 12_345 })).toEqual({
      ended: undefined,
      discarded: 3,
    })
  })

  it('stops a lab that is too large, and says why', async () => {
    expect(
      await checkBesideLab({
        ...LOW_MEMORY_SETTINGS,
        keepMs: 12_345,
        largestBesideCheck: 100,
      }),
    ).toMatchObject({
      ended: { summary: { reason: 'made-room', detail: 'the checks needed its memory' } },
      // The check has taken over the lab's two.
      discarded: 3,
    })
  })
})
