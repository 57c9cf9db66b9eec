import { describe, expect, it, vi } from 'vitest'
import { PROMISES_FILE, writeFirstPromises } from '../../../src/authoring/editing/first-promises.ts'
import { describeSimulatedChecks } from '../../../src/lab/export/simulated-checks.ts'
import { grade } from './harness.ts'

vi.setConfig({ testTimeout: 240_000 })

const COMPOSE = `services:
  shop:
    build: .
    command: uvicorn main:app --host 0.0.0.0
    expose: [8000]
    volumes: ["data:/data"]
volumes:
  data:
`
const MAIN = `import asyncio
import sqlite3
from pathlib import Path

from fastapi import FastAPI, HTTPException

app = FastAPI()
db = sqlite3.connect("/data/shop.db")
db.execute("CREATE TABLE IF NOT EXISTS orders (id PRIMARY KEY)")
waiting = []


async def pack(order):
    await asyncio.sleep(0.1)


@app.put("/orders/{order}", status_code=201)
async def place(order: str):
    waiting.append(order)
    await pack(order)
    waiting.pop()
    Path("/data/last").write_text(order)
    try:
        with db:
            db.execute("INSERT INTO orders VALUES (?)", [order])
    except sqlite3.IntegrityError:
        raise HTTPException(409)


@app.get("/orders")
async def orders():
    return [order for (order,) in db.execute("SELECT id FROM orders")]
`
const HEAD = 'import pytest\nORDERS = "http://shop:8000/orders"\n'
const PROMISES = `${HEAD}
@pytest.mark.promise(except_in=["test_exempt"])
@pytest.mark.hint("Count again.")
def keeps_orders(history):
    """Orders are kept"""
    def model(stored, request):
        if request.method == "GET":
            assert set(request.json()) == stored, f"{len(request.json())} orders were listed, expected {len(stored)}"
            return
        expected = 409 if request.segments[1] in stored else 201
        assert request.is_uncertain or request.status == expected, f"{request} got {request.status}, expected {expected}"
        stored.add(request.segments[1])
    history.assert_consistent(model, set(), history.requests("/orders*"))

def test_promises(traffic):
    traffic.route(lambda turn: ("PUT", f"{ORDERS}/o-{turn.number}"))
    traffic.route("GET", ORDERS)
    traffic.limit(7)
    traffic.crowd(12)
    traffic.restart("shop")
    traffic.failure_points("shop")
    traffic.run(rounds=1)
`
const TWICE = '(lab):\n    lab.put(f"{ORDERS}/a")\n    lab.put(f"{ORDERS}/a")\n'
const CHECKS = {
  'checks/test_promises.py': PROMISES,
  'checks/test_shop.py': `${HEAD}def test_twice${TWICE}def test_exempt${TWICE}`,
}
const shop = (right = '', wrong = '') => ({ 'compose.yaml': COMPOSE, 'main.py': MAIN.replace(right, wrong) })

describe('promises', () => {
  it('[G50] fail the check in which they are broken, unless it is exempt', async () => {
    const { of } = await grade(shop('INSERT', 'REPLACE'), CHECKS, { only: 'test_shop' })
    expect(of('test_twice')).toMatchObject({
      outcome: 'failed',
      promise: 'Orders are kept',
      message: 'PUT /orders/a got 201, expected 409',
      hint: 'Count again.',
    })
    expect(of('test_exempt').outcome).toBe('passed')
  })

  it('[G50] with `within` get that long to come true, once no fault is left', async () => {
    const checks = (within: number) => ({
      'checks/test_late.py': `${HEAD}
@pytest.mark.promise(within=${within})
def is_listed(history, lab):
    assert lab.get(ORDERS).json() == ["a"], "a is missing"

def test_impatient(lab):
    lab.put(f"{ORDERS}/a", timeout=0.1)

def test_stopped(lab):
    lab.crash("shop")
`,
    })
    const slow = shop('sleep(0.1)', 'sleep(3)')
    expect((await grade(slow, checks(4))).results.map(({ outcome }) => outcome)).toEqual(['passed', 'passed'])
    expect((await grade(slow, checks(2))).results.map(({ message }) => message)).toEqual(['a is missing', ''])
  })

  it('[G50] of a subfolder do not apply to the checks above it', async () => {
    const never = '@pytest.mark.promise\ndef never(history):\n    assert False, "secret"\n'
    const { results } = await grade(shop(), {
      'checks/test_open.py': `${HEAD}def test_open${TWICE}`,
      'checks/withheld/test_secret.py': `${HEAD}${never}def test_secret${TWICE}`,
    })
    expect(results.map(({ message }) => message)).toEqual(['', 'secret'])
  })

  it.each([
    ['["test_exempt"]', '["test_gone"]', 'test_promises.py:4: @pytest.mark.promise names test_gone in except_in'],
    ['keeps_orders(history)', 'keeps_orders(history, lab)', 'Only a promise with within= gets the lab'],
    ['def keeps_orders', 'def test_keeps_orders', 'its name must not begin with `test`'],
    ['def test_promises', '@pytest.mark.promsie\ndef other(history): ...\ndef test_promises', 'nothing calls it'],
    ['def test_promises', 'def keeps_orders(history): ...\ndef test_promises', 'keeps_orders is defined twice'],
    ['traffic.run(rounds=1)', 'traffic.run(rounds=1); traffic.crowd(3)', 'describes traffic that it never sends'],
    ['"/orders*"', 'ORDERS', 'is not a route'],
    ['    traffic.run(rounds=1)\n', '', 'end it with traffic.run()'],
    ['traffic.crowd(12)', 'traffic.crowd(12, routes=[ORDERS])', 'a list of what traffic.route() has returned'],
  ])('[G50] tell the author who replaces %j with %j', async (right, wrong, words) => {
    const checks = { ...CHECKS, 'checks/test_promises.py': PROMISES.replace(right, wrong) }
    const { error, results } = await grade(shop(), checks)
    expect(error || results.find(({ outcome }) => outcome === 'error')?.message).toContain(words)
  })
})

describe('generated traffic', () => {
  it('[G51] accepts a correct service, last and on the first seed only', async () => {
    const { results } = await grade(shop(), CHECKS, { seeds: [3, 4] })
    expect(results.map(({ id, seed, message }) => `${id.split('::')[1]} ${seed}${message}`)).toEqual([
      ...['test_twice 3', 'test_exempt 3', 'test_promises 3'],
      ...['test_twice 4', 'test_exempt 4'],
    ])
  })

  it.each([
    ['a limit', 'FROM orders', 'FROM orders LIMIT 7', /^7 orders were listed, expected 8\. What happened: /],
    [
      'a crowd, shrunk',
      '    waiting.append',
      '    if len(waiting) > 2:\n        raise HTTPException(409)\n    waiting.append',
      /got 409, expected 201\. What happened: 4 requests were sent at once, ending with PUT \S+$/,
    ],
    ['a restart', '/data/shop.db', ':memory:', /shop crashed; it was restarted/],
    [
      'a failure point',
      'sqlite3.IntegrityError',
      'sqlite3.Error',
      /What happened: a database write at main.py:25 in shop failed once with a disk I\/O error; PUT \S+ was sent$/,
    ],
  ])('[G51] finds a mistake that needs %s', async (_, right, wrong, message) => {
    const { of } = await grade(shop(right, wrong), CHECKS)
    expect(of('test_twice').outcome).toBe('passed')
    expect(of('test_promises').message).toMatch(message)
  })

  it('[G51] notices a lost write before a retry makes up for it', async () => {
    const swallows = shop('(409)\n', '(409)\n    except sqlite3.Error:\n        pass\n')
    const { of } = await grade(swallows, {
      'checks/test_promises.py': `${HEAD}
@pytest.mark.promise(within=0)
def nothing_is_lost(history, lab):
    assert {put.segments[1] for put in history.requests("PUT /*") if put.ok} <= set(lab.get(ORDERS).json()), "lost"

def test_promises(traffic):
    traffic.route(lambda turn: ("PUT", f"{ORDERS}/o-{turn.number}"))
    traffic.failure_points("shop")
    traffic.run()
`,
    })
    expect(of('test_promises').message).toMatch(/^lost\. What happened: a database write/)
  })

  it('[G51] gives consumers time after a route that takes none', async () => {
    const { of } = await grade(shop(), {
      'checks/test_promises.py': `${HEAD}published = []

@pytest.mark.promise
def reports_the_wait(history):
    assert not published, f"{history.now - published.pop():.1f} s later"

def test_promises(traffic):
    traffic.route(lambda turn: published.append(turn.lab.now))
    traffic.run()
`,
    })
    expect(of('test_promises').message).toMatch(/^0\.5 s later/)
  })

  it("[G51] is written by the editor from a lesson's requests and faults", async () => {
    const checks = {
      [PROMISES_FILE]: writeFirstPromises({
        requests: [
          { name: 'Place', method: 'PUT', url: 'http://shop:8000/orders/a', headers: [['a', '"']], body: 'é' },
        ],
        faults: [
          { name: 'Cut', spec: { type: 'partition', hold: true }, scope: { from: 'client', to: 'shop' } },
          { name: 'Kill', spec: { type: 'crash' }, scope: { to: 'shop' } },
        ],
      }),
    }
    expect((await grade(shop(), checks)).of('test_promises')).toMatchObject({ outcome: 'passed' })
    expect((await grade(shop('IntegrityError', 'DataError'), checks)).of('test_promises').message).toContain('got 500')
  })

  it('[G51] is named in an exported project', () => {
    expect(describeSimulatedChecks(CHECKS).split('\n').slice(2)).toEqual([
      '- `test_promises` (generated traffic)',
      '- the promises in `checks/test_promises.py`',
    ])
  })
})

it('[G52] [F36] failure points make each call raise each of its errors', async () => {
  const { of } = await grade(shop(), {
    'checks/test_points.py': `${HEAD}
def test_points(lab):
    seen = []
    for point in lab.failure_points("shop", functions={"main.pack": ["TimeoutError"]}):
        with point:
            statuses = [lab.put(f"{ORDERS}/{point.number}{letter}").status for letter in "ab"]
        seen.append(f"{point.call} {point.error} {statuses}")
    for error in ("TimeoutError: pack failed", "No space left on device", "OperationalError: database is locked"):
        assert error in lab.logs("shop")
    assert [order for order in lab.get(ORDERS).json() if order.endswith("a")] == ["0a"]
    assert False, "|".join(seen)
`,
  })
  expect(of('test_points').message.split('|')).toEqual([
    'None None [201, 201]',
    ...['main.pack TimeoutError [500, 201]', 'main.pack TimeoutError [500, 500]'],
    ...['file.write EIO [500, 201]', 'file.write ENOSPC [500, 500]'],
    ...['sqlite.write SQLITE_IOERR [500, 201]', 'sqlite.write SQLITE_BUSY [500, 500]'],
    'sqlite.write SQLITE_FULL [500, 201]',
    ...['sqlite.commit SQLITE_IOERR [500, 201]', 'sqlite.commit SQLITE_FULL [500, 500]'],
  ])
})
