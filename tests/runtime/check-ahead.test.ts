import * as fc from 'fast-check'
import { afterAll, expect, it } from 'vitest'
import { nameOfCheck } from '../../src/contract/check-names.ts'
import type { CheckRequest, Verdict } from '../../src/contract/grade.ts'
import type { EngineMessage } from '../../src/contract/runtime.ts'
import { createRemoteRuntime } from '../../src/runtime/client/remote-runtime.ts'
import { openWorkers } from '../../src/runtime/node/index.ts'
import { PAIR, runRequest } from './labs.ts'

const CHECKS = `
def test_answers(lab):
    for number in range(8):
        assert lab.get(f'http://orders:8001/orders/{number}').status == 200

def test_names_the_payment(lab):
    assert lab.get('http://orders:8001/orders/1').json()['payment']['number'] == 1

def test_without_payments(lab):
    lab.crash('payments')
    assert lab.get('http://orders:8001/orders/1').status == 502

def test_endless(lab):
    while lab.get('http://orders:8001/orders/1').status == 418:
        lab.sleep(1)
`
const ORDERS = PAIR['orders/main.py']!
const VERSIONS = [
  ORDERS,
  ORDERS.replace('502', '500'),
  ORDERS.replace('/payments/{number}', '/payments/2'),
  ORDERS.replace('app = FastAPI()', 'app = FastAPI('),
]
const STEPS = [undefined, ['test_answers'], ['test_without_payments', 'test_names_the_payment']]
const LISTENER = { result() {}, log() {} }

const buildRequest = (orders: string, names?: string[]): CheckRequest => ({
  run: runRequest({ ...PAIR, 'orders/main.py': orders }),
  checks: { 'checks/test_pair.py': CHECKS },
  seeds: [1, 2],
  ...(names && { names, early: names }),
})

/** A pause lasts for a number of the engines' messages, so that no clock decides what has happened by its end. */
const heard = new EventTarget()
const judging = new Map<string, boolean>()
/** With none, the lab's own engine does everything, as in Firefox. */
let judges = 1
const workers = openWorkers()
const ahead = createRemoteRuntime(
  async (handlers, ...rest) => {
    const channel = await workers.open(
      {
        ...handlers,
        message(raw) {
          const { type, runId } = raw as EngineMessage
          if (type === 'next' || type === 'verdict' || type === 'failed') judging.set(runId, false)
          handlers.message(raw)
          if (type !== 'pong') heard.dispatchEvent(new CustomEvent('message', { detail: type }))
        },
      },
      ...rest,
    )
    return {
      ...channel,
      post(message) {
        if (['check', 'next', 'cancel'].includes(message.type)) judging.set((message as { runId: string }).runId, true)
        channel.post(message)
      },
    }
  },
  { judges: () => judges, canLabEngineJudge: () => true },
)
const fresh = createRemoteRuntime(workers.open)
afterAll(() => {
  ahead.dispose()
  fresh.dispose()
  workers.close()
})

const isBusy = (): boolean => [...judging.values()].includes(true)
const nextMessage = (): Promise<string> =>
  new Promise((resolve) => {
    heard.addEventListener('message', (event) => resolve((event as CustomEvent<string>).detail), { once: true })
  })

async function pause(messages: number): Promise<void> {
  await new Promise(setImmediate)
  for (let left = messages; left > 0 && isBusy(); left--) await nextMessage()
}

it('[G4] a judge that is dismissed ends a check that would never end', async () => {
  const request = buildRequest(ORDERS.replace('    try:', '    raise HTTPException(418)\n    try:'))
  ahead.prepareCheck!({ ...request, early: ['test_endless'] }, 'run')
  while ((await nextMessage()) !== 'next');
  ahead.prepareCheck!(null)
  const said: string[] = []
  while (said.at(-1) !== 'verdict') said.push(await nextMessage())
  expect(said).not.toContain('result')
}, 300_000)

it('[G4] after any edits, pauses and clicks, a verdict is that of a fresh run', async () => {
  const expected: Verdict[] = []
  for (const orders of VERSIONS) expected.push(await fresh.check(buildRequest(orders), LISTENER))
  expect(expected.map(({ points, error }) => [points, error])).toEqual([4, 3, 3, 0].map((points) => [points, '']))

  const action = fc.record({
    edit: fc.option(fc.nat(VERSIONS.length - 1), { freq: 3 }),
    preparation: fc.constantFrom('run' as const, 'run' as const, 'boot' as const, 'none' as const),
    further: fc.constantFrom(1, 1, 0),
    messages: fc.nat(24),
    abandons: fc.nat(4).map((draw) => draw === 0),
    click: fc.option(fc.nat(STEPS.length - 1), { freq: 3 }),
  })
  let version = 0
  for (const { edit, preparation, further, messages, abandons, click } of await fc.sample(fc.noBias(action), {
    seed: 1,
    numRuns: 60,
  })) {
    if (edit !== null) {
      version = edit
      judges = further
      ahead.prepareCheck!(null)
    }
    ahead.prepareCheck!(buildRequest(VERSIONS[version]!), preparation)
    await pause(messages)
    if (click === null) continue
    const names = STEPS[click]
    if (abandons) {
      // The learner edits as soon as the first result shows, and undoes the edit.
      const edited = new AbortController()
      const listener = { ...LISTENER, signal: edited.signal, result: () => edited.abort() }
      await expect(ahead.check(buildRequest(VERSIONS[version]!, names), listener)).rejects.toThrow('aborted')
      ahead.prepareCheck!(null)
    }
    const { results, error } = await ahead.check(buildRequest(VERSIONS[version]!, names), LISTENER)
    const wanted = expected[version]!.results.filter(({ id }) => !names || names.includes(nameOfCheck(id)))
    expect({ results, error }).toEqual({ results: wanted, error: '' })
  }
}, 600_000)
