import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import type { CheckRequest, CheckResult } from '../../src/contract/grade.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { TWO } from '../checks/grade/labs.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

type Source = Record<string, string>
const requestOf = (files: Source, check: string, more: Partial<CheckRequest> = {}): CheckRequest => ({
  run: runRequest(files, readLab(files).lab!, 1),
  checks: { 'checks/test_it.py': check },
  seeds: [1],
  ...more,
})

async function check(request: CheckRequest): Promise<{ result: CheckResult; log: LabEvent[] }> {
  const logs: LabEvent[][] = []
  const {
    results: [result],
    error,
  } = await runtime.check(request, {
    result: () => {},
    log: (_id, _seed, events) => {
      logs.push(events)
    },
  })
  expect(error).toBe('')
  return { result: result!, log: logs[0] ?? [] }
}

const LOST_EVENT = path.join(import.meta.dirname, '../checks/explore/labs/lost-event')
const lab = Object.fromEntries(
  [
    'compose.yaml',
    ...readdirSync(LOST_EVENT)
      .filter((name) => !name.includes('.') && name !== 'checks')
      .map((name) => `${name}/main.py`),
  ].map((file) => [file, readFileSync(path.join(LOST_EVENT, file), 'utf8')]),
)
// What a crash has left behind is looked for once a second, and not only at the start: then only the planted race is
// left.
const ONCE = 'repair = asyncio.create_task(relay())'
const orders = lab['orders/main.py']!.replace(ONCE, 'repair = asyncio.create_task(relays())').replace(
  '@asynccontextmanager',
  `async def relays():
    while True:
        await relay()
        await asyncio.sleep(1)


@asynccontextmanager`,
)
const AT_ONCE = 'await asyncio.gather(publish(number), mark_published(number))'
const IN_TURN = 'await publish(number)\n    await mark_published(number)'

const EVERY_ORDER = `
def test_ships_every_order(lab):
    seen = 0
    for order in lab.every_order("POST http://orders:8001/orders/1", crash=["orders"], within=0.9, recovery=5):
        seen += 1
        missing = lab.get("http://shipping:8003/missing").json()
        assert missing == [], f"{missing} was never shipped"
    assert seen > 20 and lab.now < 3
    assert lab.get("http://shipping:8003/missing").json() == []
`

it('[G18] a check of every order fails what is right by luck, with the shortest order that breaks it', async () => {
  expect(lab['orders/main.py']).toContain(AT_ONCE)
  expect(lab['orders/main.py']).toContain(ONCE)
  const luck = requestOf({ ...lab, 'orders/main.py': orders }, EVERY_ORDER)
  const { result, log } = await check(luck)
  expect(result.message).toMatch(
    /^\[1\] was never shipped\. Order of events: .* of orders to shipping .* comes after .*, and crash orders, which has just sent PUT \/orders\/1\/published$/,
  )
  // This log is of that order, with the crash.
  expect(log.filter(({ kind }) => kind === 'process.exit')).toMatchObject([{ process: 'orders', cause: 'crash' }])
  expect(result.events.map((seq) => log[seq]?.kind)).toContain('http.response')
  await expect(runtime.bisect({ request: luck, id: result.id, seed: 1 }, {})).rejects.toThrow('starts many runs')
})

it('[G18] and passes what is right in every order, in which the check then goes on in its own world', async () => {
  const { result } = await check(requestOf({ ...lab, 'orders/main.py': orders.replace(AT_ONCE, IN_TURN) }, EVERY_ORDER))
  expect(result).toMatchObject({ outcome: 'passed', message: '' })
})

it('[G87] a search that reaches its limit leaves the check undecided', async () => {
  const few = EVERY_ORDER.replace('recovery=5', 'recovery=5, most=3').replace('seen > 20', 'seen == 3')
  const { result } = await check(requestOf({ ...lab, 'orders/main.py': orders.replace(AT_ONCE, IN_TURN) }, few))
  expect(result).toMatchObject({ outcome: 'undecided', message: expect.stringContaining('3 orders of events') })
})

const OBJECTIVES = `
def test_objectives(lab):
    numbers = []
    for run in lab.random_faults(for_=5, crash=[]):
        numbers.append((run.number, len(lab.events("fault.arm")), run.faults != ""))
        answers = lab.load("http://orders:8001/o", every=0.5, for_=5, timeout=10)
        lab.sleep(5)
        run.objective("answered within 1 s", sum(answer.ok and answer.elapsed <= 1 for answer in answers) / len(answers), at_least=0.999)
        assert bool(lab.events("fault.arm")) == (run.number > 0)
    assert False, numbers
`

it('[G19] objectives hold on average over runs with random faults, and the worst run is shown', async () => {
  const { result, log } = await check(requestOf(TWO, OBJECTIVES))
  const [, average, worst, run] =
    /^answered within 1 s: (\S+) on average over 21 runs, expected at least 0\.999\. The worst was (\S+) in run (\d+), at \S+ s /.exec(
      result.message,
    ) ?? [result.message]
  expect(Number(worst)).toBeLessThan(Number(average))
  expect(Number(run)).toBeGreaterThan(0)
  expect(log.some(({ kind }) => kind === 'fault.arm')).toBe(true)
  const again = await check(requestOf(TWO, OBJECTIVES))
  expect(again.result).toEqual(result)
  // Grading makes more runs: the first ones are the same.
  const few = await check(requestOf(TWO, OBJECTIVES.replace('at_least=0.999', 'at_least=0'), { randomRuns: 3 }))
  expect(few.result.message).toMatch(/\[\(0, 0, False\), \(1, 0, True\), \(2, 0, True\), \(3, 0, True\)\]/)
})

it('[G18] a search names a service that the lab does not have', async () => {
  const { result } = await check(
    requestOf(
      TWO,
      `
def test_it(lab):
    for order in lab.every_order("GET http://orders:8001/", setup="GET http://orders:8001/", crash="order"):
        pass
`,
    ),
  )
  expect(result).toMatchObject({
    outcome: 'error',
    message: expect.stringContaining("there is no service 'order' in this lab; it has orders, "),
  })
})

it('[C2] a search does not disturb the database of the check after it', async () => {
  const saga = await loadLesson(path.join(import.meta.dirname, '../../lessons/03-event-driven/05-saga'))
  const { start, solution, checks } = saga.lesson
  const request = requestOf(overlay(start, solution) as Source, '', { checks, only: 'undoing or decided' })
  const { results } = await runtime.check(request, { result: () => {}, log: () => {} })
  expect(results.map(({ outcome }) => outcome)).toEqual(['passed', 'passed'])
})
