import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { DEFAULT_SCENARIO, spreadRequests } from '../../../src/checks/scenario/scenario.ts'
import { parseRequest } from '../../../src/checks/scenario/written-request.ts'
import { getFileText, type Files } from '../../../src/contract/files.ts'
import type { Finding, SwarmNews } from '../../../src/contract/swarm.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { withPackages } from '../../../src/node/packages/provide-packages.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { textsIn } from '../../../tools/parity/program.ts'
import {
  ON_DISK,
  OVER_GRPC,
  OVER_HTTP,
  TOO_EARLY,
  WITH_POSTGRES,
  WITH_RABBITMQ,
  WITH_WORKERS,
  type Twins,
} from './twins.ts'

vi.setConfig({ testTimeout: 300_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

const KIT = path.join(import.meta.dirname, '../../workers/kit')

/** Idle workers are slow to simulate, and the other projects cover the other rules. */
const ONLY_TASKS = {
  runs: 2,
  known: ['client-error', 'recovery', 'lost-write', 'exception', 'race'].flatMap((rule) =>
    ['api → redis', 'celery → redis', 'rq → redis', 'POST http://api:8000/reports'].map((one) => `${rule}: ${one}`),
  ),
}

async function runOf(twins: Twins, isFixed: boolean) {
  const files = { ...(twins === WITH_WORKERS && textsIn(KIT)), ...twins.files(isFixed) }
  const lab = readLab(files).lab!
  return runRequest(files, twins === WITH_WORKERS ? await withPackages(KIT, files, lab, 'project') : lab, 1)
}

/** Runs all aims, and in the quickest lab a few random trials. */
async function search(twins: Twins, isFixed: boolean): Promise<Finding[]> {
  const requests = twins.requests.map((text) => parseRequest(text, text).request)
  const scenario = {
    ...DEFAULT_SCENARIO,
    requests: spreadRequests(requests, 2e9),
    length: 2e9,
    general: true,
    unhandled: false,
  }
  const found: Finding[] = []
  const stop = new AbortController()
  let random = 0
  const news = (one: SwarmNews) => {
    if (one.kind === 'found') found.push(one.finding)
    if (one.kind === 'ran' && one.aimsLeft === 0 && ++random > (twins === OVER_HTTP ? 3 : 1)) stop.abort()
  }
  const aims = twins === WITH_WORKERS ? ONLY_TASKS : { runs: 1000, known: [] }
  const task = { kind: 'search' as const, scenario, sent: [], checks: {}, firstSeed: 1, ms: 1e9, ...aims }
  await runtime.swarm!({ run: await runOf(twins, isFixed), task }, { news, signal: stop.signal })
  return found
}

async function outcomesOf(found: Finding[], twins: Twins, isFixed: boolean) {
  const checks = Object.fromEntries(found.map(({ check }) => [`checks/test_${check!.name}.py`, check!.text]))
  const verdict = await runtime.check(
    { run: await runOf(twins, isFixed), checks, seeds: [1] },
    { result() {}, log() {} },
  )
  expect(verdict.error).toBe('')
  return verdict.results.map(({ id, outcome, title, message }) => ({ id, outcome, title, message }))
}

/** For each cause, the line that is to blame. */
const CASES: [string, Twins, Record<string, string>][] = [
  [
    '[E31] [E32] [E33] [E35] [E37] [E38] services that call each other',
    OVER_HTTP,
    {
      'client-error: shop → ledger': 'raise HTTPException(404, "no orders")',
      'no-timeout: shop → ledger': 'response = requests.get("http://ledger:8000/entries")',
      'blocked: shop → ledger': 'response = requests.get("http://ledger:8000/entries")',
      'lost-write: ledger': 'async def add(',
      'lost-write: shop → ledger': 'response = requests.post(',
      'twice: shop → ledger': 'response = requests.post(',
      'race: POST http://shop:8000/visits': 'def visit():',
    },
  ],
  [
    '[E33] [E34] [E38] [E39] an API with PostgreSQL',
    WITH_POSTGRES,
    {
      'recovery: api → db': 'SELECT 1 FROM users',
      'blocked: api → db': 'SELECT name FROM users',
      'race: POST http://api:8000/users': 'INSERT INTO users',
      'exception: POST http://api:8000/tags': 'INSERT INTO tags',
    },
  ],
  [
    '[E34] [E35] [E36] [E37] consumers of RabbitMQ',
    WITH_RABBITMQ,
    {
      'recovery: billing → rabbitmq': 'await queue.declare()',
      'recovery: mailer → rabbitmq': 'aio_pika.connect(',
      'lost-write: api → rabbitmq': 'aio_pika.connect(',
      'lost-task: mailer': 'def mail(',
      'twice: billing bills': 'def bill(',
    },
  ],
  [
    '[E35] [E39] a response before its commit, and a consumer that raises',
    TOO_EARLY,
    { 'lost-write: api → db commit': 'db.commit()', 'exception: printer a message on labels': '["title"]' },
  ],
  [
    '[E44] errors of SQLite and files',
    ON_DISK,
    { 'lost-write: api disk': 'INSERT INTO notes', 'recovery: api disk': 'assert not busy' },
  ],
  ['[E32] a gRPC call on an open channel', OVER_GRPC, { 'no-timeout: shop → stock': 'return count(' }],
  [
    '[E36] workers of Celery and RQ',
    WITH_WORKERS,
    { 'lost-task: celery': 'def report():', 'lost-task: rq': 'def thumbnail():' },
  ],
]

describe.each(CASES)('[E30] %s', (_name, twins, expected) => {
  let found: Finding[] = []

  it('[E40] each bug is found once, with its line', async () => {
    found = await search(twins, false)
    expect(Object.fromEntries(found.map(({ cause, code }) => [cause, code?.text]))).toEqual(
      Object.fromEntries(Object.entries(expected).map(([cause, line]) => [cause, expect.stringContaining(line)])),
    )
  })

  it('the fixed twin is not accused', async () => {
    expect((await search(twins, true)).map(({ title }) => title)).toEqual([])
  })

  it('[E41] each saved check fails on the bug, unlike its control, and both pass on the fix', async () => {
    const buggy = await outcomesOf(found, twins, false)
    const isControl = ({ id }: { id: string }) => id.endsWith('_control')
    expect(buggy).toMatchObject(buggy.map((one) => ({ outcome: isControl(one) ? 'passed' : 'failed' })))
    const fixed = await outcomesOf(found, twins, true)
    expect(fixed.filter(({ outcome }) => outcome !== 'passed')).toEqual([])
    expect(fixed.filter((one) => !isControl(one))).toHaveLength(Object.keys(expected).length)
  })
})

it('[PG20] a finding is not fixed by an edit that breaks its request', async () => {
  const [buggy, fixed] = [await runOf(OVER_HTTP, false), await runOf(OVER_HTTP, true)]
  const finding = (await search(OVER_HTTP, false)).find(({ rule }) => rule === 'no-timeout')!
  const scenario = { ...DEFAULT_SCENARIO, general: true }
  const retry = async (files: Files) => {
    const heard: SwarmNews[] = []
    const task = { kind: 'retry' as const, scenario, finding }
    await runtime.swarm!({ run: { ...buggy, files }, task }, { news: (one) => void heard.push(one) })
    return heard.at(-1)
  }
  const { file, text } = finding.code!
  const mistyped = getFileText(buggy.files, file)!.replace(text, text.replace(')', ', timout=2)'))
  expect(await retry({ ...buggy.files, [file]: mistyped })).toMatchObject({
    kind: 'failed-again',
    finding: { rule: 'exception', exception: expect.stringContaining('timout') },
  })
  expect(await retry(fixed.files)).toMatchObject({ kind: 'passed' })
})
