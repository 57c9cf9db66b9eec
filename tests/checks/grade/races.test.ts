import { describe, expect, it, vi } from 'vitest'
import { grade, type Graded } from './harness.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const MAIN = `import asyncio, logging, pathlib, sqlite3, threading
from fastapi import FastAPI

app = FastAPI()
log = logging.getLogger("shop")
lock = threading.Lock()
state = {"count": 0, "a": 10, "b": 0}
sqlite3.connect("shop.db").executescript("create table seats (free); insert into seats values (1)")
pathlib.Path("note").write_text("old")

@app.post("/sqlite")
def sell():
    with sqlite3.connect("shop.db") as db:
        (free,) = db.execute("select free from seats").fetchone()
        log.info("%s seats are free", free)
        if free > 0:
            db.execute("update seats set free = ?", (free - 1,))
        return free > 0

@app.post("/conditional")
def sell_safely():
    with sqlite3.connect("shop.db") as db:
        return db.execute("update seats set free = free - 1 where free > 0").rowcount == 1

def add_one():
    count = state["count"]
    log.info("counting")
    state["count"] = count + 1
    return count

@app.post("/unlocked")
def unlocked():
    return add_one()

def store(count):
    state["count"] = count

@app.post("/helper")
def with_a_helper():
    count = state["count"]
    store(count + 1)
    return count

@app.post("/locked")
def locked():
    with lock:
        return add_one()

@app.post("/async")
async def on_the_loop():
    await asyncio.to_thread(log.info, "a thread exists")
    await asyncio.to_thread(lambda: len("and runs the project's code"))
    return add_one()

@app.post("/no-call")
def without_a_switch_point():
    count = state["count"]
    state["count"] = count + 1
    return count

@app.post("/move")
async def move():
    state["a"] -= 1
    log.info("moving")
    state["b"] += 1

@app.get("/total")
def total():
    return state["a"] + state["b"]

@app.put("/note")
def write_note():
    pathlib.Path("note").write_text("new")

@app.get("/note")
def read_note():
    return pathlib.Path("note").read_text()

@app.get("/sum")
def hot_loop():
    return sum(abs(number) for number in range(50_000))
`

const SHOP = {
  'compose.yaml': `services:
  shop:
    build: shop
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    expose: [8000]
`,
  'shop/main.py': MAIN,
}

const lineOf = (code: string): string => `main.py:${MAIN.split('\n').findIndex((line) => line.includes(code)) + 1}`

const HEAD = `
import pytest
URL = "http://shop:8000"
def post(lab, path, times=3):
    return sorted(response.json() for response in lab.burst(URL + path, times, "POST"))
`
const check = (text: string, files = SHOP): Promise<Graded> => grade(files, { 'checks/test_it.py': HEAD + text })
const outcomes = ({ results }: Graded): Record<string, string> =>
  Object.fromEntries(results.map(({ id, outcome, message }) => [id.split('::')[1]!, message || outcome]))
const switchesOf = ({ logs }: Graded, name: string) =>
  logs.get(`checks/test_it.py::${name}@1`)!.filter(({ kind }) => kind === 'thread.switch')

describe('a check that is marked `races`', () => {
  it('[F35] [G33] finds a race, shrinks it to one switch, names its lines, and does so again', async () => {
    const text = `
@pytest.mark.races
def test_sqlite(lab):
    assert post(lab, "/sqlite") == [False, False, True], "one seat was sold twice."

def test_unmarked(lab):
    assert post(lab, "/sqlite") == [False, False, True]
`
    const graded = await check(text)
    expect(outcomes(graded)).toEqual({
      test_sqlite: `one seat was sold twice. Threads: in shop, one thread was interrupted between ${lineOf('as db:')} and ${lineOf('free = ?')}, while another ran the same lines`,
      test_unmarked: 'passed',
    })
    const switches = switchesOf(graded, 'test_sqlite')
    expect(switches).toHaveLength(1)
    expect(graded.of('test_sqlite').events).toContain(switches[0]!.seq)
    expect(graded.of('test_sqlite').hint).toMatch(/inject the fault Thread switches only at `main\.py:\d+`/)
    expect((await check(text)).results).toEqual(graded.results)
  })

  it('[G33] fails even if the failure does not come again while it is shrunk', async () => {
    const graded = await check(`
paths = iter(["/unlocked", "/unlocked"])
@pytest.mark.races
def test_count(lab):
    assert post(lab, next(paths, "/locked")) == [0, 1, 2], "a count was lost"
`)
    expect(outcomes(graded)).toEqual({ test_count: expect.stringMatching(/^a count was lost\. Threads: .* `draw`/) })
  })

  it('[F35] finds races between different requests: on the event loop, and within a library that writes a file', async () => {
    const graded = await check(`
@pytest.mark.races
def test_transfer(lab):
    totals = lab.at_once(*[("GET", URL + "/total"), ("POST", URL + "/move")] * 4)[::2]
    assert [total.json() for total in totals] == [10] * 4, "money vanished"

@pytest.mark.races
def test_file(lab):
    read, _ = lab.at_once(("GET", URL + "/note"), ("PUT", URL + "/note"))
    assert read.json() in ("old", "new"), "the note was empty"
`)
    expect(graded.of('test_transfer').message).toMatch(/^money vanished\. Threads: /)
    expect(graded.of('test_transfer').message).toContain(lineOf('"moving"'))
    expect(graded.of('test_file').message).toMatch(/^the note was empty\. Threads: /)
    expect(graded.of('test_file').message).toContain(lineOf('write_text("new")'))
  })

  it('[F35] never reports an order that CPython cannot produce', async () => {
    const graded = await check(`
@pytest.mark.races
@pytest.mark.parametrize("path", ["/unlocked", "/helper", "/locked", "/async", "/no-call"])
def test_count(lab, path):
    assert post(lab, path) == [0, 1, 2], "lost"

@pytest.mark.races
def test_conditional(lab):
    assert post(lab, "/conditional", 12) == [False] * 11 + [True]

@pytest.mark.races(schedules=2)
def test_hot_loop(lab):
    assert [one.json() for one in lab.burst(URL + "/sum", 2) if one.elapsed < 0.1] == [1249975000] * 2
`)
    expect(outcomes(graded)).toEqual({
      'test_count[/unlocked]': `lost. Threads: in shop, one thread was interrupted at ${lineOf('"counting"')}, while another ran the same line`,
      'test_count[/helper]': expect.stringContaining(`interrupted at ${lineOf('store(count + 1)')},`),
      'test_count[/locked]': 'passed',
      'test_count[/async]': 'passed',
      'test_count[/no-call]': 'passed',
      test_conditional: 'passed',
      test_hot_loop: 'passed',
    })
  })

  it('[G33] makes its fixtures anew for each schedule, and does not blame threads for an ordinary failure', async () => {
    const graded = await check(`
@pytest.fixture
def counted(lab):
    return lab.post(URL + "/locked").json()

@pytest.mark.races
def test_fixture(lab, counted):
    assert (counted, post(lab, "/locked")) == (0, [1, 2, 3])

@pytest.mark.races
def test_wrong(lab):
    assert post(lab, "/locked") == [], "always wrong"
`)
    expect(outcomes(graded)).toEqual({ test_fixture: 'passed', test_wrong: 'always wrong' })
  })

  it.each([
    ['races(runs=3)\ndef test_it(lab)', 'races takes at most a number of schedules'],
    ['race\ndef test_it(lab)', 'race is not a marker. Did you mean races?'],
    ['races\ndef test_it()', 'races needs a check that uses the `lab` fixture'],
  ])('[G33] refuses %j', async (written, why) => {
    expect((await check(`@pytest.mark.${written}: pass`)).error).toContain(`test_it.py:6: @pytest.mark.${why}`)
  })
})

describe('the fault thread_switches', () => {
  const inShell = {
    ...SHOP,
    'compose.yaml': SHOP['compose.yaml'].replace(/command: (.*)/, 'command: sh -c "true; $1; true"'),
  }

  it.each([
    ['a program', SHOP],
    ['a program that a shell has started', inShell],
  ])('[F35] acts on %s, also after a restart, until it is cleared', async (_, files) => {
    const graded = await check(
      `
def test_it(lab):
    with lab.fault("thread_switches", to="shop"):
        assert post(lab, "/unlocked") == [0, 0, 0]
        lab.crash("shop")
        lab.restart("shop")
        lab.wait_ready("shop")
        assert post(lab, "/unlocked") == [0, 0, 0]
    assert post(lab, "/unlocked") == [1, 2, 3]
`,
      { ...files, 'shop/main.py': MAIN.replace('create table', 'create table if not exists') },
    )
    expect(outcomes(graded)).toEqual({ test_it: 'passed' })
  })

  it('[F35] holds a thread at one line for long enough to send a second request by hand', async () => {
    const graded = await check(`
def test_it(lab):
    lab.arm("thread_switches", at=["shop/${lineOf('"counting"')}"], pause=2000)
    both = lab.load(URL + "/unlocked", every=1, for_=2, method="POST")
    assert [(one.json(), round(one.elapsed)) for one in both] == [(0, 2), (0, 2)]
    assert [one.effect for one in lab.events("fault.hit")] == ["switched threads"]

def test_unknown_line(lab):
    lab.arm("thread_switches", at=["mian.py:3"])
    lab.sleep(0.1)
    assert False, lab.events("problem")[0].message

def test_no_line(lab):
    lab.arm("thread_switches", at=["main.py"])

def test_no_request(lab):
    lab.at_once(URL)
`)
    expect(outcomes(graded)).toEqual({
      test_it: 'passed',
      test_unknown_line: 'threads cannot switch at mian.py:3: name a line with a call or a loop, in main.py',
      test_no_line: expect.stringContaining('at.0: must be a list of lines, such as main.py:12'),
      test_no_request: expect.stringContaining("'http://shop:8000' is not a request"),
    })
  })
})
