import { describe, expect, it, vi } from 'vitest'
import { failureLines } from '../../../src/contract/failure-text.ts'
import { grade } from './harness.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 120_000 })

const service = (name: string, port: number): string =>
  `  ${name}:\n    build: ./${name}\n    command: uvicorn main:app --host 0.0.0.0 --port ${port}\n    ports: ["${port}:${port}"]\n`
const HEAD = `import asyncio, sqlite3, time
import httpx2
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel
app = FastAPI()
PRICES = {"cup": 12}
@app.get("/prices/{item}")
async def price(item: str):
    return PRICES[item]
`
const STARTER = {
  'compose.yaml': `services:\n${service('orders', 8001)}${service('stock', 8002)}`,
  'orders/main.py': HEAD,
  'stock/main.py': HEAD,
}

/** Checks that each path gets a 201, after `code` was added to the starter from its line 10 on. */
async function graded(code: string, paths: string[], { explains = true, marker = '' } = {}) {
  const checks = paths.map(
    (path, i) => `${marker}
@pytest.mark.hint("Read the lesson.")
def test_${i}(lab):
    r = lab.get("http://orders:8001${path}")
    lab.sleep(0.1)
    assert r.status == 201, f"GET ${path} got {r.status}, expected 201"
`,
  )
  const verdict = await grade(
    { ...STARTER, 'orders/main.py': HEAD + code },
    { 'checks/test_it.py': `import pytest\n${checks.join('')}` },
    explains ? { explain: { starter: STARTER } } : {},
  )
  expect(verdict.error).toBe('')
  return { ...verdict, said: verdict.results.map(failureLines) }
}

const RAISES = `class Cart:
    def __init__(self): self.items = ["cup"]
    def __repr__(self): raise SystemExit("repr was called")
@app.get("/total")
def total(extra: int = 1):
    cart = Cart()
    price = PRICES.get("cups")
    return price + extra + len(cart.items)
`

describe('the cause of a failed check', () => {
  it('[G40] [G41] [G45] [G46] is an exception with its line and variables, and leaves the run as it was', async () => {
    const paths = ['/total', '/total?extra=2']
    const [explained, plain] = [await graded(RAISES, paths), await graded(RAISES, paths, { explains: false })]
    expect(explained.said[0]).toEqual([
      "orders raised an exception at orders/main.py:17: `TypeError: unsupported operand type(s) for +: 'NoneType' and 'int'`",
      '  orders/main.py:16 | price = PRICES.get("cups")',
      '  orders/main.py:17 | return price + extra + len(cart.items)',
      '  price = None',
      '  extra = 1',
      "  cart = Cart(items=['cup'])",
      'GET /total got 500, expected 201',
    ])
    expect(explained.results.map(({ cause }) => cause?.mistake)).toEqual(Array(2).fill('TypeError orders/main.py:17'))
    expect(explained.results.map(({ cause: _, ...result }) => result)).toEqual(plain.results)
    expect(explained.logs).toEqual(plain.logs)
  })

  it('[G40] is found while threads wait, also after a long loop', async () => {
    const threads = `import threading
def poll(depth):
    if depth: return list(map(poll, [depth - 1]))
    while True:
        time.sleep(0.03)
        for _ in range(50): pass
        PRICES["cup"] += 1
for depth in (3, 0, 7, 1): threading.Thread(target=poll, args=[depth], daemon=True).start()
`
    const { said } = await graded(RAISES + threads, ['/total', '/prices/cup'])
    expect(said[0]).toContain('  price = None')
    expect(said[1]![1]).toMatch(/^For `GET \/prices\/cup`, orders\/main.py:9 returned `\d+`/)
    expect(said[1]!.join()).not.toContain('+= 1')
  })

  it('[G40] shows values as Python writes them', async () => {
    const code = `import dataclasses, enum
class Status(str, enum.Enum):
    PAID = "paid"
@dataclasses.dataclass(slots=True)
class Order:
    status: Status
@app.get("/total")
def total():
    price = 12,
    order, seen = Order(Status.PAID), set()
    return price + 1, order, seen
`
    const { said } = await graded(code, ['/total'])
    expect(said[0]!.slice(2, 5)).toEqual(['  price = (12,)', '  order = Order(status=Status.PAID)', '  seen = set()'])
  })

  it('[G42] [G45] is not a wait during the start-up', async () => {
    const { said } = await graded('@app.on_event("startup")\ndef start(): time.sleep(1)\n', ['/prices/cup'])
    expect(said[0]!.join()).not.toContain('blocked')
    expect(said[0]!.at(-1)).toBe('Hint: Read the lesson.')
  })

  it('[G43] is the exception of a failing handler of validation errors, not the validation', async () => {
    const code = `from fastapi.exceptions import RequestValidationError
@app.exception_handler(RequestValidationError)
async def explain(request, error):
    return list(error.errors)
@app.get("/count")
def counted(count: int): ...
`
    const { said } = await graded(code, ['/count?count=many'])
    expect(said[0]![0]).toContain("orders/main.py:13: `TypeError: 'method' object is not iterable`")
  })

  it('[G39] [G45] leaves the hint if the feature is missing, in the starter and after other edits', async () => {
    for (const code of ['', 'DISCOUNT = 5\n']) {
      const { said, results } = await graded(code, ['/prices/tea', '/orders'])
      expect(said[0]![1]).toBe("orders raised an exception at orders/main.py:9: `KeyError: 'tea'`")
      expect(said.map((lines) => lines.at(-1))).toEqual(Array(2).fill('Hint: Read the lesson.'))
      expect(results.map(({ cause }) => cause?.mistake)).toEqual([undefined, undefined])
    }
  })

  it('[G47] has no findings for a hidden check', async () => {
    const { results, said } = await graded(RAISES, ['/total'], { marker: '@pytest.mark.hidden' })
    expect(results[0]!.cause?.findings).toEqual([])
    expect(said).toEqual([['Hint: Read the lesson.']])
  })

  it('[G41] [G42] is a loop, a forgotten await, a blocking call or a task that has failed silently', async () => {
    const { said, logs } = await graded(
      `@app.get("/thread")
def thread():
    while True:
        page = []
@app.get("/loop")
async def loop():
    while True:
        page = []
@app.get("/await")
async def forgets():
    cup = price("cup")
    other = 1
    return cup + other
@app.get("/blocks")
async def blocks():
    time.sleep(2)
TASKS = []
async def work():
    print(prise)
@app.get("/task")
async def task():
    TASKS.append(asyncio.create_task(work()))
`,
      ['/thread', '/loop', '/await', '/blocks', '/task'],
    )
    expect(said[0]![0]).toBe(
      'orders never finished, and was stopped in the loop at orders/main.py:12. Does this loop ever end?',
    )
    expect(said[1]![0]).toContain('in the loop at orders/main.py:16.')
    const advice = [0, 1].map((i) => logs.get(`checks/test_it.py::test_${i}@1`)!.find(({ kind }) => kind === 'problem'))
    expect(advice).toMatchObject([
      { message: expect.stringContaining('calling `time.sleep(0)`') },
      { message: expect.stringContaining('calling `await asyncio.sleep(0)`') },
    ])
    expect(said[2]![0]).toMatch(/^orders\/main.py:20 calls `price\(\)` without `await`/)
    expect(said[3]![0]).toMatch(/^orders\/main.py:25 blocked the event loop for 2/)
    expect(said[4]![0]).toBe(
      "orders raised an exception at orders/main.py:28, which ended its task: `NameError: name 'prise' is not defined`",
    )
  })

  it('[G43] is a missing route, a failed validation, or the line that made the response', async () => {
    const { said } = await graded(
      `LEFT = 5
@app.get("/order")
def order(count: int):
    if count >= LEFT:
        raise HTTPException(409, "too many")
@app.get("/typed")
def typed() -> dict:
    answer = {}
`,
      ['/orders', '/order?cnt=1', '/order?count=5', '/order?count=1', '/typed'],
    )
    expect(said[0]![0]).toBe(
      'orders has no route for `GET /orders`. It has `GET /order`, `GET /prices/{item}`, `GET /typed`.',
    )
    expect(said[1]![0]).toContain('so the handler at orders/main.py:11 did not run. `query.count`: Field required')
    expect(said[2]).toEqual([
      'GET /order?count=5 got 409, expected 201',
      'For `GET /order?count=5`, orders/main.py:14 raised `HTTPException`.',
      '  orders/main.py:13 | if count >= LEFT:',
      '  orders/main.py:14 |     raise HTTPException(409, "too many")',
      '  count = 5',
      '  LEFT = 5',
      'Hint: Read the lesson.',
    ])
    expect(said[3]![1]).toBe('For `GET /order?count=1`, `order` ended at orders/main.py:13 without a `return`.')
    expect(said[4]![0]).toMatch(/^`typed` ended at orders\/main.py:17 without a `return`, and `None` does not match/)
  })

  it('[G44] is a wrong port, host or path, or a missing commit', async () => {
    const { said } = await graded(
      `@app.get("/port")
def port(): return httpx2.get("http://stock:8000/prices/cup").json()
@app.get("/host")
def host(): return httpx2.get("http://stok:8002/prices/cup").json()
@app.get("/path")
def path(): return httpx2.get("http://stock:8002/price/cup").json()
@app.get("/store")
def store(commit: bool):
    db = sqlite3.connect("shop.db")
    db.execute("CREATE TABLE orders (item)")
    db.execute("INSERT INTO orders VALUES ('cup')")
    if commit: db.commit()
`,
      ['/port', '/host', '/path', '/store?commit=0', '/store?commit=1'],
    )
    expect(said.map(([first]) => first)).toEqual([
      'orders connected to port 8000 of stock, where nothing listens: stock listens on 8002. The address is at orders/main.py:11.',
      'orders looked up the host `stok`, which does not exist. Did you mean `stock`? The address is at orders/main.py:13.',
      'At orders/main.py:15, orders sent `GET /price/cup` to stock, and got 404. stock has no route for `GET /price/cup`. It has `GET /prices/{item}`.',
      'The INSERT at orders/main.py:20 was never committed, so the database does not have it.',
      'GET /store?commit=1 got 200, expected 201',
    ])
    expect(said[4]!.join()).not.toContain('never committed')
  })

  it('[G44] is not a host whose lookup a fault has made fail', async () => {
    const starter = { ...STARTER, 'compose.yaml': `${STARTER['compose.yaml']}    container_name: depot\n` }
    const code = '@app.get("/")\ndef ask(): return httpx2.get("http://depot:8002/prices/cup").json()\n'
    const check = `def test_healthy(lab):
    assert lab.get("http://orders:8001/").ok
def test_fault(lab):
    lab.arm("dns", from_="orders")
    assert lab.get("http://orders:8001/").ok
`
    const files = { ...starter, 'orders/main.py': HEAD + code }
    const { of } = await grade(files, { 'checks/test_it.py': check }, { explain: { starter } })
    expect(of('test_healthy').outcome).toBe('passed')
    expect(of('test_fault').cause?.mistake).toBeUndefined()
    expect(of('test_fault').cause?.findings[0]?.text).toContain('ConnectError')
  })

  it('[G45] is no mistake if a proxy passes a request on, or a call times out', async () => {
    const { results } = await graded(
      `@app.get("/stock/{path}")
def proxy(path: str): return httpx2.get(f"http://stock:8002/{path}").text
@app.get("/slow")
async def slow():
    async with asyncio.timeout(0.01):
        await asyncio.sleep(1)
`,
      ['/stock/nothing', '/slow'],
    )
    expect(results.map(({ cause }) => [cause?.findings[0]?.text, cause?.mistake])).toEqual([
      [expect.stringContaining('stock has no route for `GET /nothing`'), undefined],
      [expect.stringContaining('`TimeoutError`'), undefined],
    ])
  })

  it('[G41] is the exception that made the server give up while it was starting', async () => {
    const { said } = await graded('@app.on_event("startup")\ndef start(): PRICES["tea"]\n', ['/'])
    expect(said[0]).toContain("orders raised an exception at orders/main.py:11: `KeyError: 'tea'`")
  })

  it('[DB10] is where the debugger opens, if a clause that catches everything has hidden it', async () => {
    const { results } = await graded(
      `@app.get("/price")
async def price():
    try:
        return PRICES["tea"]
    except Exception:
        raise HTTPException(404)
`,
      ['/price'],
    )
    expect(results[0]!.cause?.debug?.at).toMatchObject({ file: 'orders/main.py', line: 13 })
  })

  it('[G41] [G45] is an exception in a library rather than one that was caught on purpose, which is no mistake', async () => {
    const { said, results } = await graded(
      `@app.get("/busy")
async def busy(text: bool):
    try:
        PRICES["tea"]
    except KeyError:
        raise HTTPException(
            503, headers={"Retry-After": "5" if text else 5}
        ) from None
@app.get("/logs")
def logs():
    try:
        PRICES["tea"]
    except KeyError:
        __import__("traceback").print_exc()
`,
      ['/busy?text=0', '/busy?text=1', '/logs'],
    )
    expect(said[0]!.slice(0, 3)).toEqual([
      "orders raised an exception in a library, after orders/main.py:15 raised `HTTPException`: `AttributeError: 'int' object has no attribute 'encode'`",
      '  orders/main.py:15 | raise HTTPException(',
      '  orders/main.py:16 |     503, headers={"Retry-After": "5" if text else 5}',
    ])
    expect(said[0]!.join()).not.toContain('KeyError')
    expect(said[1]![1]).toBe("orders raised an exception at orders/main.py:13, and caught it: `KeyError: 'tea'`")
    expect(said[2]![1]).toContain('main.py:21, and caught it')
    expect(results.slice(1).map(({ cause }) => cause?.mistake)).toEqual([undefined, undefined])
  })

  it('[G41] [G42] is what an exception in `finally` hides, also in a task that failed at start-up', async () => {
    const worker = (job: string): string => `queue, TASKS = asyncio.Queue(), []
async def work():
    job = ${job}
    try:
        print(job.mail)
    finally:
        queue.task_done()
@app.on_event("startup")
async def start(): TASKS.append(asyncio.create_task(work()))
`
    expect((await graded(worker('queue.get()'), ['/prices/cup'])).said[0]![0]).toMatch(
      /^orders\/main.py:12 calls `get\(\)` without `await`/,
    )
    expect((await graded(worker('{}'), ['/prices/cup'])).said[0]![0]).toBe(
      "orders raised an exception at orders/main.py:14, which ended its task: `AttributeError: 'dict' object has no attribute 'mail'`. Then orders/main.py:16 raised `ValueError`, which hid the first exception.",
    )
  })

  it('[G41] [G43] [G45] displaces the hint: a router that is left out, a wrong argument, a logging error', async () => {
    const { said } = await graded(
      `import fastapi, logging
router = fastapi.APIRouter(prefix="/orders")
@router.get("/{id}")
def order(id: int): return {}
@app.get("/tea")
async def tea(): return await price("tea")
handler = logging.StreamHandler()
handler.setFormatter(logging.Formatter)
logging.getLogger("shop").addHandler(handler)
@app.get("/log")
def log(): logging.getLogger("shop").error("sold")
@app.get("/both")
def both(): return httpx2.get("http://stock:8002/prices/tea").price
`,
      ['/orders/1', '/tea', '/log', '/both'],
    )
    expect(said.map(([first]) => first)).toEqual([
      expect.stringContaining(
        'although orders/main.py:12 declares it. Is `router` the running app, or one of its routers?',
      ),
      "orders raised an exception at orders/main.py:9: `KeyError: 'tea'`",
      expect.stringMatching(
        /^orders could not write the log entry at orders\/main.py:20: `TypeError: Formatter.format\(\) missing/,
      ),
      expect.stringContaining("no attribute 'price'`. At orders/main.py:22, orders sent"),
    ])
    expect(said[2]).toContain('  orders/main.py:17 | handler.setFormatter(logging.Formatter)')
    expect(said.join()).not.toContain('Hint')
  })

  it('[G41] [G45] is what Lambda says about a handler that it cannot find', async () => {
    const compose = `services:
  orders:
    image: public.ecr.aws/lambda/python:3.14
    command: main.handler
    volumes: ["./orders:/var/task"]
`
    const check = `def test_it(lab):
    r = lab.post("http://orders:8080/2015-03-31/functions/function/invocations", json={})
    assert r.json() == {}, "the function failed"
`
    const { results } = await grade(
      { 'compose.yaml': compose, 'orders/main.py': 'def lambda_handler(event, context): return {}\n' },
      { 'checks/test_it.py': check },
      { explain: { starter: { 'compose.yaml': compose } } },
    )
    expect(failureLines(results[0]!)).toEqual([
      "Lambda could not load orders: `Runtime.HandlerNotFound: Handler 'handler' missing on module 'main'`",
      '  orders/main.py:1 | def lambda_handler(event, context): return {}',
      'the function failed',
    ])
  })

  it('[G21] [G42] is the line at which a start-up waits, or the last line of the log', async () => {
    const waits = `async def work():
    await asyncio.Event().wait()
@app.on_event("startup")
async def start():
    await asyncio.create_task(work())
`
    expect((await graded(waits, ['/'])).said[0]![1]).toBe(
      'The start-up of orders never got past orders/main.py:14. The last line to run was orders/main.py:11.',
    )
    expect((await graded('del app\n', ['/'])).said[0]![0]).toMatch(
      /^orders did not start: it exited with code \d, after printing: Error loading ASGI app. Attribute "app" not found/,
    )
  })

  it("[G43] shows a helper's condition, and no line that has merely run", async () => {
    const { said } = await graded(
      `SEATS = 3
class Sale:
    count: int = 3
def sell():
    sale = Sale()
${Array.from({ length: 6 }, (_, i) => `    step = ${i}\n`).join('')}    if sale.count >= SEATS:
        raise LookupError
@app.get("/sell")
def place():
    try:
        sell()
    except LookupError:
        raise HTTPException(409)
`,
      ['/sell'],
    )
    expect(said[0]!.slice(1)).toEqual([
      'For `GET /sell`, orders/main.py:28 raised `HTTPException`, after orders/main.py:22 had raised `LookupError`.',
      '  orders/main.py:21 | if sale.count >= SEATS:',
      '  orders/main.py:22 |     raise LookupError',
      '  orders/main.py:27 | except LookupError:',
      '  orders/main.py:28 |     raise HTTPException(409)',
      '  sale = Sale()',
      '  SEATS = 3',
      'Hint: Read the lesson.',
    ])
  })
})
