import { spawnSync } from 'node:child_process'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findPython } from '../../src/node/bootstrap/python.mjs'
import { exampleDraft } from '../../src/authoring/editing/new-drafts.ts'
import { extractActs, type Act } from '../../src/authoring/recording/acts.ts'
import { findDrawableValues } from '../../src/authoring/recording/drawn-values.ts'
import { fitCheck } from '../../src/authoring/recording/fit-check.ts'
import { withExercise, withLinks } from '../../src/authoring/recording/insert-recording.ts'
import { writeCheck } from '../../src/authoring/recording/write-check.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { getFileText } from '../../src/contract/files.ts'
import { SECOND } from '../../src/lib/time.ts'
import { read } from './drafts.ts'

const ORDERS = 'http://orders:8001'
const ABOUT = { name: 'it', title: 'It works', hint: 'Try again.', limitsTime: true }

function sent(method: string, path: string, json: unknown, status: number, body: unknown, at = 0, elapsed = 0): Act {
  const headers: [string, string][] = json ? [['content-type', 'application/json']] : []
  const request = { id: 'a', method, url: ORDERS + path, headers, body: json ? JSON.stringify(json) : '' }
  return { seq: 0, at, type: 'http', request, times: 1, outcomes: [{ status, body: JSON.stringify(body), elapsed }] }
}
const SLOW: Act = {
  seq: 0,
  at: 0,
  type: 'arm',
  id: 'f',
  spec: { type: 'latency', latency: 3000 },
  scope: { from: 'a', to: 'orders' },
}
const ACTS: Act[] = [
  sent('POST', '/orders', { customer: 'Tusabe', quantity: 3 }, 201, {
    id: 'o-17',
    customer: 'Tusabe',
    total: 36,
    at: '2026-01-01T10:00',
  }),
  SLOW,
  sent('GET', '/orders/o-17', null, 503, { detail: 'Later' }, 30 * SECOND, 0.8 * SECOND),
  { seq: 0, at: 31 * SECOND, type: 'clear', id: 'f' },
]

it('[AU8] reads the acts from a log: a burst is one, and an edit none', () => {
  const request = (id: string) => ({ kind: 'command', t: 5, command: { type: 'http', request: { id } } })
  const events = [
    request('a'),
    request('a+1'),
    { kind: 'command', t: 6, command: { type: 'restart', process: 'orders', files: {} } },
    { kind: 'command', t: 6, command: { type: 'crash', process: 'orders' } },
    { kind: 'http.response', t: 7, request: 'a', status: 200, body: { text: 'ok' } },
    { kind: 'client.failed', t: 9, request: 'a+1' },
  ] as LabEvent[]
  expect(extractActs(events)).toMatchObject([
    {
      times: 2,
      outcomes: [
        { status: 200, body: 'ok', elapsed: 2 },
        { status: 0, elapsed: 4 },
      ],
    },
    { type: 'crash' },
  ])
})

describe('[AU8] in the text', async () => {
  const draft = exampleDraft('Hello')
  const text = {
    ...(await read(draft)).lesson,
    source: getFileText(draft, 'lesson.md')!,
    faultName: () => 'Slow [orders]',
  }
  const readWith = (source: string) => read({ ...draft, 'lesson.md': source })

  it('acts become an exercise that the lesson can tick off', async () => {
    const crash: Act = { seq: 0, at: 0, type: 'crash', process: 'orders' }
    const { problems, lesson } = await readWith(withExercise(text, [...ACTS, crash], 'See *it* fail').source)
    expect(problems).toEqual([])
    expect(lesson.faults).toMatchObject([{ name: 'Slow [orders]', spec: { latency: 3000 } }])
    expect(lesson.steps!.at(-1)!.when).toMatchObject([
      { to: { method: 'POST', path: '/orders' }, gets: { status: '201' } },
      { on: 'fault', is: 'armed' },
      { to: { path: '/orders/o-17' }, gets: { status: '503' }, while: [{ spec: { type: 'latency' } }] },
      { on: 'fault', is: 'cleared' },
      { on: 'service', is: 'crashed' },
    ])
  })

  it('a request that the lesson has is not saved again', () => {
    const { source } = withLinks(text, [sent('GET', '/health', null, 200, {})])!
    expect(source).toBe(`${text.source}\n[Health](request:health)\n`)
  })
})

describe('[AU9] a check', () => {
  it('reads like one that a person wrote', () => {
    expect(
      writeCheck(ACTS, ABOUT, { pauses: false, fields: true, setUp: [], drawn: findDrawableValues(ACTS).slice(0, 1) })
        .split('\n\n\n')
        .at(-1),
    ).toBe(
      `@pytest.mark.points(2)
@pytest.mark.hint("Try again.")
def test_it(lab: Lab, draw):
    """It works"""
    customer = draw.name()

    response = lab.post("http://orders:8001/orders", json={"customer": customer, "quantity": 3})
    assert response.status == 201, f"POST /orders got {response.summary}, expected 201"
    expected = {"customer": customer, "total": 36}
    assert fields(response, expected) == expected, (
        f"POST /orders returned {response.text}, expected {expected}"
    )
    created_id = response.json()["id"]

    fault = lab.arm("latency", latency=3000, from_="a", to="orders")
    response = lab.get(f"http://orders:8001/orders/{created_id}")
    assert response.status == 503, f"GET /orders/{created_id} got {response.summary}, expected 503"
    assert response.elapsed <= 1, (
        f"GET /orders/{created_id} took {response.elapsed:.2f} s, expected at most 1 s"
    )

    fault.clear()
`,
    )
  })

  it('draws only what the solution accepts, and waits only if it must', async () => {
    const fitted = await fitCheck(
      ACTS,
      [],
      ABOUT,
      async (text) => text.includes('lab.sleep(30)') && !/draw\.(integer|id)/.test(text),
    )
    expect(fitted).toMatchObject({ passes: true, pauses: true, fields: true, drawn: [{ key: 'customer' }] })
    expect(await fitCheck(ACTS, [], ABOUT, async () => false)).toMatchObject({
      passes: false,
      pauses: false,
      drawn: [],
    })
  })

  it('repeats the earlier steps that it depends on, and limits no time unasked', async () => {
    const put = sent('PUT', '/stock/teapot', { count: 1 }, 200, { sku: 'teapot' })
    const get = { ...sent('GET', '/stock/teapot', null, 200, { sku: 'teapot' }, 0, SECOND), seq: 1 }
    const { text } = await fitCheck([get], [put], { ...ABOUT, limitsTime: false }, async (tried) =>
      tried.includes('lab.put'),
    )
    expect(text).toMatch(/sku = draw.word\(\)\s+response = lab.put\(f".*\{sku\}.*\s+response = lab.get\(f".*\{sku\}/)
    expect(text).not.toContain('elapsed')
  })

  it('is valid Python, whatever was typed or returned', async () => {
    const text = fc.oneof(fc.string(), fc.constantFrom('"', '\\', '{', '}}', '"""', '\n', 'class', 'o-1', 'Ada', 'é'))
    const data = fc.dictionary(text, fc.oneof(text, fc.jsonValue({ maxDepth: 1 })), { maxKeys: 3 })
    const samples = await fc.sample(fc.tuple(text, text, data, data), { seed: 58, numRuns: 300 })
    const checks = samples.map(([title, path, json, body]) => {
      const acts = [sent('PUT', `/${path}`, json, 200, body), sent('GET', `/a/${path}/o-1`, null, 200, [body])]
      return writeCheck(
        acts,
        { ...ABOUT, title, hint: title },
        { pauses: true, fields: true, setUp: [], drawn: findDrawableValues(acts) },
      )
    })
    const program = 'import json, sys\nfor text in json.load(sys.stdin.buffer): compile(text, text, "exec")'
    const [python = '', ...args] = findPython()
    expect(
      spawnSync(python, [...args, '-c', program], { input: JSON.stringify(checks), encoding: 'utf8' }),
    ).toMatchObject({
      stderr: '',
      status: 0,
    })
  })
})
