import { describe, expect, it, vi } from 'vitest'
import { failureLines } from '../../../src/contract/failure-text.ts'
import { grade } from './harness.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 240_000 })

const service = (name: string): string =>
  `  ${name}:\n    build: ./${name}\n    command: uvicorn main:app --host 0.0.0.0\n    expose: [8000]\n    volumes: ["${name}:/data"]\n`
const HEAD = `import asyncio, logging, sqlite3
import httpx2
from fastapi import FastAPI, HTTPException, Response
app = FastAPI()
post = httpx2.AsyncClient(base_url="http://post:8000")
db = sqlite3.connect("/data/shop.db", check_same_thread=False, isolation_level=None)
db.executescript("CREATE TABLE IF NOT EXISTS orders (item); CREATE TABLE IF NOT EXISTS outbox (item)")
@app.get("/orders")
def orders(): return [item for item, in db.execute("SELECT item FROM orders")]
`
const STARTER = {
  'compose.yaml': `services:\n${service('orders')}${service('post')}volumes: {orders: {}, post: {}}\n`,
  'orders/main.py': HEAD,
  'post/main.py': `from fastapi import FastAPI
app, sent = FastAPI(), []
@app.post("/parcels")
async def send(): sent.append(1)
@app.get("/parcels")
async def count(): return len(sent)
`,
}

/** Grades the starter with `code` from its line 10 on. Each check's body may use ORDERS and PARCELS. */
async function graded(code: string, ...bodies: string[]) {
  const head = 'ORDERS, PARCELS = "http://orders:8000/orders", "http://post:8000/parcels"\n'
  const checks = bodies.map((body, i) => `def test_${i}(lab):\n${body.replaceAll(/^/gm, '    ')}\n`)
  const files = { ...STARTER, 'orders/main.py': HEAD + code }
  const graded = await grade(files, { 'checks/test_it.py': head + checks.join('') }, { explain: { starter: STARTER } })
  expect(graded.error).toBe('')
  const { results } = graded
  expect(results.map(({ outcome }) => outcome)).toEqual(bodies.map(() => 'failed'))
  const logOf = (i: number) => graded.logs.get(`checks/test_it.py::test_${i}@1`)!
  return { said: results.map(failureLines), causes: results.map(({ cause }) => cause), logOf }
}

/** Its relay polls all the time, and deletes each row in a thread before it sends the parcel. */
const DELETES_FIRST = `@app.post("/orders")
def place():
    db.executescript("BEGIN; INSERT INTO orders VALUES (1); INSERT INTO outbox VALUES (1); COMMIT")
def delete(row):
    db.execute("DELETE FROM outbox WHERE rowid = ?", row)
async def relay():
    while True:
        for row in db.execute("SELECT rowid FROM outbox").fetchall():
            await asyncio.to_thread(delete, row)
            await post.post("/parcels")
        await asyncio.sleep(0.1)
@app.on_event("startup")
async def start(): app.state.relay = asyncio.create_task(relay())
`
const SWEEP = `for point in lab.crash_points("orders"):
    with point:
        lab.post(ORDERS)
        lab.sleep(0.15)
    lab.sleep(0.3)
    stored, sent = len(lab.get(ORDERS).json()), lab.get(PARCELS).json()
    assert stored == sent, f"{point}: {stored} stored, {sent} sent"`

describe('a crash', () => {
  it('[G60] [G61] [DB10] names the lines of a background task, and not those in which it polls', async () => {
    const { said, causes, logOf } = await graded(
      DELETES_FIRST,
      SWEEP,
      `with lab.fault("partition", from_="orders", to="post"):
    lab.post(ORDERS)
    lab.sleep(1)
    lab.crash("orders")
assert False, "no parcel"`,
      'lab.post(ORDERS)\nlab.sleep(1)\nlab.crash("orders")\nassert False, "it was idle"',
    )
    const finding = [
      'orders was killed after line 18, before line 19 of orders/main.py had taken effect.',
      '  orders/main.py:18 | await asyncio.to_thread(delete, row)',
      '  orders/main.py:19 | await post.post("/parcels")',
    ]
    expect(said[0]).toEqual([expect.stringMatching(/^orders was killed: \d stored, \d sent$/), ...finding])
    expect(said[1]).toEqual(['no parcel', ...finding])
    expect(said[2]).toEqual(['it was idle'])
    expect(causes[0]!.debug!.at).toMatchObject({ process: 'orders', file: 'orders/main.py', line: 19 })
    expect(causes[0]!.crash!.seq).toBe(logOf(0).findLast(({ kind }) => kind === 'process.exit')!.seq)
  })

  it('[G60] [G61] names two commits of one thread, unless the check has gone on to another crash point', async () => {
    const code = `@app.post("/orders")
def place():
    db.execute("INSERT INTO orders VALUES (1)")
    item = "cup"
    db.execute("INSERT INTO outbox VALUES (?)", [item])
@app.get("/outbox")
def outbox(): return db.execute("SELECT count(*) FROM outbox").fetchone()[0]
`
    const killed = `for nth in range(1, 9):
    lab.arm("crash", to="orders", at="file", nth=nth)
    lab.post(ORDERS)
    lab.restart("orders")
    lab.wait_ready("orders")
    if len(lab.get(ORDERS).json()) > lab.get("http://orders:8000/outbox").json(): break`
    const { said } = await graded(
      code,
      `${killed}\nassert False, "no event"`,
      `${killed}\nlab.arm("crash", to="orders", at="file", nth=99)\nassert False, "something else"`,
    )
    expect(said[0]![1]).toBe('orders was killed after line 12, before line 14 of orders/main.py.')
    expect(said[1]).toEqual(['something else'])
  })
})

describe('a request that only notices the damage', () => {
  it('[G43] [DB10] shows none of its lines, and leads to the line that changed the state', async () => {
    const { said, causes, logOf } = await graded(
      `@app.post("/orders")
def place():
    item = "cup"
    db.execute("INSERT INTO orders VALUES (?)", [item])
    raise HTTPException(409)
@app.get("/page")
def page(after: int): return orders()[after + 1:]
`,
      'lab.post(ORDERS)\nr = lab.get(ORDERS)\nassert r.json() == [], f"GET /orders returned {r.text}"',
      'lab.post(ORDERS)\nr = lab.get("http://orders:8000/page?after=0")\nassert r.json(), "GET /page?after=0 was empty"',
    )
    expect(said[0]).toEqual(['GET /orders returned ["cup"]'])
    expect(causes[0]!.debug!.at).toMatchObject({ file: 'orders/main.py', line: 13 })
    expect(logOf(0)[causes[0]!.debug!.seq]).toMatchObject({ kind: 'http.request', method: 'POST' })
    // This one computes its result, so it may be wrong itself.
    expect(said[1]![1]).toBe('For `GET /page?after=0`, orders/main.py:16 returned `[]`.')
    expect(causes[1]!.debug).toBeUndefined()
  })
})

describe('what the check has provoked', () => {
  it('[G62] is not shown: a rejection, also through a proxy, or the exception of a fault that is handled', async () => {
    const { said } = await graded(
      `@app.put("/parcels")
async def proxy(): return Response(status_code=(await post.put("/parcels?a=2")).status_code)
@app.post("/orders")
async def place():
    try:
        await post.post("/parcels")
    except Exception:
        logging.exception("no parcel")
        return Response(status_code=503)
`,
      'r = lab.put("http://orders:8000/parcels?a=1&a=2")\nassert False, "PUT /parcels?a=1&a=2 lost a value"',
      'r = lab.delete(ORDERS)\nassert False, "DELETE /orders had no body, expected a 405 with one"',
      'lab.arm("down", to="post")\nr = lab.post(ORDERS)\nassert False, "POST /orders had no Retry-After"',
      'lab.arm("down", to="post")\nr = lab.post(ORDERS)\nassert False, "POST /orders got 503, expected 202"',
    )
    expect(said.slice(0, 2).map(({ length }) => length)).toEqual([1, 1])
    expect(said[2]!.join()).not.toContain('ConnectError')
    expect(said[3]!.join()).toContain('ConnectError')
  })

  it('[G62] [G63] does not hide an exception that escapes, from a thread or in a long run', async () => {
    const { said, causes, logOf } = await graded(
      `def bill(price):
    try:
        return price * 2
    except ValueError:
        pass
async def work(): bill(None)
@app.post("/orders")
async def place(): app.state.task = asyncio.create_task(work())
@app.on_event("startup")
async def start():
    def consume():
        __import__("time").sleep(500)
        bill(None)
    app.state.future = asyncio.get_running_loop().run_in_executor(None, consume)
`,
      'lab.sleep(500)\nassert False, "nothing was billed"',
      'lab.post(ORDERS)\nlab.load(PARCELS, every=0.01, for_=21)\nassert False, "nothing was billed"',
    )
    expect(logOf(1).length).toBeGreaterThan(8000)
    for (const [first] of said) expect(first).toContain('at orders/main.py:12, which ended its task: `TypeError')
    expect(causes[0]!.debug!.at).toMatchObject({ line: 12 })
  })
})
