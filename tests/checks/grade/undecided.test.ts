import fs from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { judgeVariant } from '../../../src/authoring/judge-variant.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { grade } from './harness.ts'

vi.setConfig({ testTimeout: 240_000 })

const COMPOSE = 'services:\n  shop: {build: ., command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}\n'
const MAIN = `import asyncio

from fastapi import FastAPI

app = FastAPI()
ORDERS = []


@app.post("/orders/{order}")
async def place(order: str):
    global ORDERS
    before = ORDERS
    await asyncio.sleep(0.1)
    ORDERS = [*before, order]


@app.get("/orders")
async def orders():
    return ORDERS


@app.get("/report")
async def report():
    return "x" * 20_000 + "the secret"
`
const LOSING = { 'compose.yaml': COMPOSE, 'main.py': MAIN }
const RIGHT = { ...LOSING, 'main.py': MAIN.replace('*before', '*ORDERS') }
const HEAD = 'import pytest\nSHOP = "http://shop:8000"\n'

/** Overlapping orders, with a model that has this `state`, does `add` for an order, and asserts `fits` of a list. */
const crowds = (state: string, add: string, fits: string, more = '') => ({
  'checks/test_orders.py': `${HEAD}
def model(stored, request):
    if request.method == "POST":
        order = request.segments[1]
        ${add}
    else:
        listed = request.json()
        assert ${fits}, f"{len(listed)} orders were listed"

@pytest.mark.promise
def nothing_is_lost(history):
    history.assert_consistent(model, ${state}, history.requests())
${more}
@pytest.mark.parametrize("n", [8, 20])
def test_at_once(lab, n):
    lab.at_once(*[("POST", f"{SHOP}/orders/o-{i}") for i in range(n)])
    lab.get(f"{SHOP}/orders")
`,
})

describe('assert_consistent', () => {
  it.each([
    ['set()', 'stored.add(order)', 'sorted(listed) == sorted(stored)'],
    ['{}', 'stored[order] = request.status', 'set(listed) == set(stored)'],
    ['[]', 'stored.append(order)', 'listed == stored'],
    ['{"count": 0}', 'stored["count"] += 1', 'len(listed) == stored["count"]'],
  ])('[G86] with the state %s fails a service that loses 7 of 8 or 19 of 20 orders', async (...model) => {
    const told = async (files: typeof RIGHT) =>
      (await grade(files, crowds(...model))).results.map(({ outcome, message }) => `${outcome} ${message}`)
    expect(await told(LOSING)).toEqual(['failed 1 orders were listed', 'failed 1 orders were listed'])
    expect(await told(RIGHT)).toEqual(['passed ', 'passed '])
  })

  it('[G86] agrees with a search of every order on random histories', async () => {
    const file = new URL('consistency/test_brute_force.py', import.meta.url)
    const { error, results } = await grade(RIGHT, { 'checks/test_brute_force.py': fs.readFileSync(file, 'utf8') })
    expect([error, results.length]).toEqual(['', 34])
    expect(results.filter(({ outcome }) => outcome !== 'passed').map(({ message }) => message)).toEqual([])
  })

  /** Every order of the requests leads to another state. */
  const TOO_MANY = ['{"text": ""}', 'stored["text"] += order', '"".join(listed) == stored["text"]'] as const

  it('[G87] leaves the check undecided if it gives up, which earns nothing and fails the lesson', async () => {
    const verdict = await grade(LOSING, crowds(...TOO_MANY), { only: '20' })
    expect(verdict).toMatchObject({
      points: 0,
      pointsMax: 1,
      results: [{ outcome: 'undecided', message: expect.stringContaining('could not try all their orders') }],
    })
    const variant = { name: 'solution', files: LOSING, lab: readLab(LOSING).lab!, fails: [], hint: '', source: '' }
    expect(judgeVariant({ ...variant, kind: 'solution', partly: false }, verdict, () => '')).toMatchObject({
      ok: false,
      summary: 'leaves test_at_once undecided',
      problems: [expect.stringContaining('test_at_once is undecided on seed 1')],
    })
  })

  it('[G87] still lets a later promise fail the check', async () => {
    const later = '@pytest.mark.promise\ndef never(history):\n    assert False, "broken"\n'
    const { results } = await grade(LOSING, crowds(...TOO_MANY, later), { only: '20' })
    expect(results).toMatchObject([{ outcome: 'failed', message: 'broken' }])
  })
})

it('[G87] a search for leaks reads all of a response that the log has cut', async () => {
  const read = '(lab):\n    lab.get(f"{SHOP}/report")\n'
  const { results } = await grade(RIGHT, {
    'checks/test_leaks.py': `${HEAD}
@pytest.mark.promise(except_in=["test_lab", "test_other"])
def keeps_secrets(history):
    history.assert_no_leak("the secret")

def test_promise${read}
def test_lab${read}    lab.assert_no_leak("the secret")

def test_other${read}    lab.assert_no_leak("another secret")
`,
  })
  expect(results.map(({ outcome }) => outcome)).toEqual(['failed', 'failed', 'passed'])
})

it('[G87] crash points that the service never reaches leave only their own check undecided', async () => {
  const { results } = await grade(RIGHT, {
    'checks/test_crashes.py': `def test_idle(lab):
    for point in lab.crash_points("shop"):
        with point:
            pass

def test_next(lab):
    pass
`,
  })
  expect(results.map(({ outcome, message }) => [outcome, message])).toEqual([
    ['undecided', expect.stringContaining('no crash was tried')],
    ['passed', ''],
  ])
})
