import { spawnSync } from 'node:child_process'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Act } from '../../../src/checks/generate/acts.ts'
import { findDrawableValues } from '../../../src/checks/generate/drawn-values.ts'
import { fitCheck } from '../../../src/checks/generate/fit-check.ts'
import { HELPERS } from '../../../src/checks/generate/python.ts'
import { countRecords } from '../../../src/checks/generate/response-claims.ts'
import type { Step } from '../../../src/checks/generate/steps.ts'
import { tryBugCheck, writeBugCheck, type RunCheck } from '../../../src/checks/generate/try-check.ts'
import { markForLesson, writeCheck } from '../../../src/checks/generate/write-check.ts'
import type { CheckResult } from '../../../src/contract/grade.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { findPython } from '../../../src/node/bootstrap/python.mjs'
import { ACTS, sent } from './acts.ts'

const ABOUT = { name: 'it', title: 'It works' }

const judged = (acts: Act[]): Step[] =>
  acts.map((act) => (act.type === 'http' ? { ...act, claims: [{ kind: 'same' }] } : act))
const write = (...acts: Act[]): string => writeCheck({ ...ABOUT, steps: judged(acts) })

/** A lab in which the check, and then its control, have these outcomes. */
const runner =
  (outcomesOf: (text: string) => CheckResult['outcome'][]): RunCheck =>
  async (text) => {
    const ids = ['a.py::test_it', 'a.py::test_it_control']
    const results = outcomesOf(text).map(
      (outcome, i) => ({ id: ids[i], outcome, message: 'the reason' }) as CheckResult,
    )
    return { results, points: 0, pointsMax: 0, error: '' }
  }
const passingIf = (passes: (text: string) => boolean) => runner((text) => [passes(text) ? 'passed' : 'failed'])

function python(program: string, input: unknown) {
  const [command = '', ...args] = findPython()
  const text = `import json, sys\ngiven = json.load(sys.stdin.buffer)\n${program}`
  return spawnSync(command, [...args, '-c', text], { input: JSON.stringify(input), encoding: 'utf8' })
}

describe('[E47] a generated check', () => {
  it('reads like one that a person wrote', async () => {
    const recording = { ...ABOUT, acts: ACTS, earlier: [], limitsTime: true, draws: true }
    const { recipe } = await fitCheck(
      recording,
      passingIf((text) => !/draw\.(integer|id)/.test(text)),
    )
    expect(markForLesson(writeCheck(recipe), 'it', 'Try again.').split('\n\n\n').slice(0, 2)).toEqual([
      'import json\n\nimport pytest\nfrom faultline.lab import Lab',
      `@pytest.mark.points(2)
@pytest.mark.hint("Try again.")
def test_it(lab: Lab, draw):
    """It works"""
    customer = draw.name()

    response = lab.post("http://orders:8001/orders", json={"customer": customer, "quantity": 3})
    assert response.status == 201, f"POST /orders got {response.summary}, expected 201"
    assert_body(response, {"id": ..., "customer": customer, "total": 36, "at": ...})
    order_id = response.json()["id"]

    fault = lab.arm("latency", latency=3000, from_="a", to="orders")
    response = lab.get(f"http://orders:8001/orders/{order_id}")
    assert response.status == 503, f"GET /orders/{order_id} got {response.summary}, expected 503"
    assert response.elapsed <= 1, (
        f"GET /orders/{order_id} took {response.elapsed:.2f} s, expected at most 1 s"
    )

    fault.clear()`,
    ])
  })

  it('tells equal ids of different things apart, and from other numbers', () => {
    const text = write(
      sent('POST', '/users', { name: 'Ada' }, 201, { id: 1 }),
      sent('POST', '/carts', { size: 1 }, 201, { data: { id: 1 } }),
      sent('PUT', '/carts/1/products/1?page=1', { userId: 1, quantity: 1 }, 200, { user_id: 1, quantity: 1 }),
    )
    expect(text).toContain('cart_id = response.json()["data"]["id"]')
    expect(text).toContain('/carts/{cart_id}/products/1?page=1", json={"userId": user_id, "quantity": 1})')
    expect(text).toContain('assert_body(response, {"user_id": user_id, "quantity": 1})')
  })

  it('follows a token and a cookie, and keeps an id or a date that the client has chosen', () => {
    const token = 'ab/cd+ef==gh/ij+kl=='
    const [login, read] = [sent('POST', '/login', {}, 200, { token }), sent('GET', '/me', null, 200, {})]
    login.outcomes[0]!.headers = [['Set-Cookie', 'sid=s3cret; Path=/']]
    read.request.headers = [
      ['Authorization', `Bearer ${token}`],
      ['Cookie', 'sid=s3cret'],
    ]
    const put = sent('PUT', '/trips/7', { day: '2026-05-01' }, 200, { id: 7, day: '2026-05-01', seen: '2026-01-01' })
    const text = write(login, read, put)
    expect(text).toContain('headers={"Authorization": f"Bearer {token}", "Cookie": f"sid={sid}"}')
    expect(text).toContain('{"id": 7, "day": "2026-05-01", "seen": ...}')
  })

  it('of a bug has a control without the fault, except in a lesson', () => {
    const read: Step = {
      ...sent('GET', '/', null, 500, {}),
      claims: [{ kind: 'not-500' }],
      usually: [{ kind: 'succeeds' }],
    }
    const { text } = writeBugCheck({ ...ABOUT, steps: [{ type: 'crash', seq: 0, at: 0, process: 'db' }, read] })
    const [, check, control] = text.split('def test_')
    expect([check, control].map((one) => [one!.includes('lab.crash'), one!.includes('< 400')])).toEqual([
      [true, false],
      [false, true],
    ])
    expect(markForLesson(text, 'new', 'Hint').match(/def \w+/g)).toEqual(['def test_new'])
  })

  it('is valid Python, whatever was typed or returned', async () => {
    const text = fc.oneof(fc.string(), fc.constantFrom('"', '\\', '{', '}}', '"""', '\n', 'class', 'o-1', 'Ada', 'é'))
    const data = fc.dictionary(text, fc.oneof(text, fc.jsonValue({ maxDepth: 1 })), { maxKeys: 3 })
    const samples = await fc.sample(fc.tuple(text, text, data, data), { seed: 58, numRuns: 300 })
    const checks = samples.map(([title, path, json, body]) => {
      const acts = [
        sent('PUT', `/${path}`, json, 200, { ...body, id: 'o-1' }),
        sent('GET', `/a/${path}/o-1`, null, 200, [body]),
      ]
      const steps: Step[] = [
        ...judged(acts),
        { ...acts[1]!, claims: [{ kind: 'records', text: title, bound: 'most', count: 1 }] },
        { type: 'claim', claim: { kind: 'never-raises', service: 'api', exception: title } },
      ]
      return markForLesson(writeCheck({ ...ABOUT, title, steps, drawn: findDrawableValues(acts) }), 'it', title)
    })
    expect(python('for text in given: compile(text, text, "exec")', checks)).toMatchObject({ stderr: '', status: 0 })
  })

  it('counts records as the search does', async () => {
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom('tea', 'a tea', 'cup', 1, null),
        fc.array(tie('value'), { maxLength: 3 }),
        fc.dictionary(fc.constantFrom('a', 'b', 'tea'), tie('value')),
      ),
    }))
    const samples = await fc.sample(value, { seed: 7, numRuns: 300 })
    const bodies = ['[{"item": "tea", "key": "tea"}]', '<p>tea, tea', ...samples.map((one) => JSON.stringify(one))]
    const program = `import types\n${HELPERS.count_records}\nprint([count_records(types.SimpleNamespace(text=one), "tea") for one in given])`
    const counts = bodies.map((body) => countRecords(body, 'tea'))
    expect(counts.slice(0, 2)).toEqual([1, 2])
    expect(JSON.parse(python(program, bodies).stdout)).toEqual(counts)
  })
})

describe('[E48] the trial of a check', () => {
  it('draws only what the code accepts, and waits only if it must', async () => {
    const recording = { ...ABOUT, acts: ACTS, earlier: [], draws: true }
    const run = passingIf((text) => text.includes('lab.sleep(30)') && !/draw\.(integer|id)/.test(text))
    expect(await fitCheck(recording, run)).toMatchObject({ failure: null, recipe: { drawn: [{ key: 'customer' }] } })
    const failed = await fitCheck(
      recording,
      passingIf(() => false),
    )
    expect(failed.failure).toBe('the reason')
    expect(writeCheck(failed.recipe)).not.toMatch(/sleep|draw/)
  })

  it('repeats the earlier steps that it depends on, and limits no time unasked', async () => {
    const put = sent('PUT', '/stock/teapot', { count: 1 }, 200, { sku: 'teapot' })
    const get = { ...sent('GET', '/stock/teapot', null, 200, { sku: 'teapot' }, 0, SECOND), seq: 1 }
    const run = passingIf((tried) => tried.includes('lab.put'))
    const text = writeCheck((await fitCheck({ ...ABOUT, acts: [get], earlier: [put], draws: true }, run)).recipe)
    expect(text).toMatch(/sku = draw.word\(\)\s+lab.put\(f".*\{sku\}.*\s+response = lab.get\(f".*\{sku\}/)
    expect(text).not.toContain('elapsed')
  })

  it.each([
    ['failed', 'passed', 'passed', null],
    ['passed', 'passed', 'passed', 'The check passes on the code that has the bug, so it would not guard against it.'],
    ['error', 'passed', 'passed', 'The check could not run: the reason.'],
    ['failed', 'failed', 'passed', 'The check fails even if nothing provokes the bug: the reason.'],
    ['failed', 'passed', 'failed', 'The check fails on the fixed code: the reason.'],
  ] as const)('on the bug: %s, its control: %s, on the fix: %s', async (onBug, onControl, onFix, problem) => {
    const buggy = runner(() => [onBug, onControl])
    const fixed = runner(() => [onFix])
    expect(await tryBugCheck({ name: 'it', text: 'check' }, buggy, fixed)).toBe(problem)
  })
})
