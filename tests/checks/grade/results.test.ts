import { describe, expect, it, vi } from 'vitest'
import { grade } from './harness.ts'
import { ONE, TWO } from './labs.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 90_000 })

describe('results', () => {
  it('a judge that ends before it has collected the checks gives an error, not 0 of 0 points', async () => {
    const graded = await grade(ONE, {
      'checks/conftest.py': 'import pytest\n\ndef pytest_sessionstart():\n    pytest.exit("gave up", returncode=1)\n',
      'checks/test_one.py': 'def test_one(lab):\n    pass\n',
    })
    expect(graded.error).toMatch(/pytest exited with code 1.*gave up/s)
  })

  it('reads every marker, and runs each check on its seeds', async () => {
    const graded = await grade(
      ONE,
      {
        'checks/test_marks.py': `
import pytest

@pytest.mark.points(3)
@pytest.mark.hint("look again")
def test_marked(lab):
    """It has a title

    and more than that."""
    assert lab.get("http://orders:8001/x").status == 201, "nothing was made"

@pytest.mark.seeds(7, 8)
@pytest.mark.hidden
def test_own_seeds(lab):
    assert lab.seed in (7, 8)

@pytest.mark.hint("of the marker")
def test_hint_of_the_moment(lab):
    assert lab.get("http://orders:8001/x").ok
    lab.hint("of the moment")
    assert False, "as planned"

@pytest.mark.parametrize("path", ["/x", "/nope"])
def test_many(lab, path):
    assert lab.get("http://orders:8001" + path).ok

class TestClass:
    def test_method(self, lab):
        pytest.skip("not today")
`,
      },
      { seeds: [1, 2] },
    )
    expect(graded.error).toBe('')
    expect(graded.collected).toBe(12)
    const marked = graded.of('test_marked')
    expect(marked).toMatchObject({
      id: 'checks/test_marks.py::test_marked',
      title: 'It has a title',
      outcome: 'failed',
      points: 3,
      hidden: false,
      message: 'nothing was made',
      hint: 'look again',
    })
    expect(marked.explanation).toContain('assert 200 == 201')
    expect(
      graded.results.filter((r) => r.id.endsWith('test_own_seeds')).map((r) => [r.seed, r.hidden, r.title]),
    ).toEqual([
      [7, true, 'Own seeds'],
      [8, true, 'Own seeds'],
    ])
    expect(graded.of('test_hint_of_the_moment').hint).toBe('of the moment')
    expect(
      graded.results.filter((r) => r.id.includes('test_many')).map((r) => `${r.id}@${r.seed} ${r.outcome}`),
    ).toEqual([
      'checks/test_marks.py::test_many[/x]@1 passed',
      'checks/test_marks.py::test_many[/nope]@1 failed',
      'checks/test_marks.py::test_many[/x]@2 passed',
      'checks/test_marks.py::test_many[/nope]@2 failed',
    ])
    expect(graded.of('test_many[/x]')).toMatchObject({ hint: '', title: 'Many [/x]' })
    expect(graded.of('test_method')).toMatchObject({
      outcome: 'skipped',
      id: 'checks/test_marks.py::TestClass::test_method',
    })
    // The maximum is 3 + 1 + 1 + 1 + 1, and none for the skipped check. test_own_seeds and test_many[/x] pass.
    expect([graded.points, graded.pointsMax]).toEqual([2, 7])
  })

  it('adds up decimal points exactly, and shows a parameter in its own letters', async () => {
    const graded = await grade(ONE, {
      'checks/test_tenths.py': `
import pytest

@pytest.mark.points(0.1)
@pytest.mark.parametrize("dish", ["crème brûlée", "борщ", "::1", "a\\nb", *"123456"])
def test_dish(dish):
    pass
`,
    })
    expect([graded.points, graded.pointsMax]).toEqual([1, 1])
    expect(graded.results.slice(0, 4).map(({ title }) => title)).toEqual([
      'Dish [crème brûlée]',
      'Dish [борщ]',
      'Dish [::1]',
      'Dish [a\\nb]',
    ])
  })

  it('[G84] a call_error that names no function is an error of the check', async () => {
    const graded = await grade(ONE, {
      'checks/test_typo.py': `
def test_typo(lab):
    with lab.fault("call_error", to="orders", calls=["main.no_such_function"]):
        assert lab.get("http://orders:8001/x").ok

def test_only_lists(lab):
    with lab.fault("call_error", to="orders", calls=["unused.function"], times=0):
        assert lab.get("http://orders:8001/x").ok
`,
    })
    expect(graded.of('test_only_lists').outcome).toBe('passed')
    expect(graded.of('test_typo')).toMatchObject({
      outcome: 'error',
      message: expect.stringContaining('no Python function main.no_such_function'),
    })
  })

  it("gives checks pytest's own fixtures", async () => {
    const graded = await grade(ONE, {
      'checks/test_fixtures.py': `
import os

def test_fixtures(lab, tmp_path, monkeypatch, capsys, caplog, recwarn, request, pytestconfig, doctest_namespace, record_property):
    monkeypatch.setenv("PLACE", str(tmp_path))
    print(os.environ["PLACE"])
    assert capsys.readouterr().out == f"{tmp_path}\\n"
    assert not recwarn.list and not caplog.records and pytestconfig is request.config
`,
    })
    expect(graded.error).toBe('')
    expect(graded.of('test_fixtures')).toMatchObject({ outcome: 'passed', message: '' })
  })

  it('[G29] points at the request and the events that show it, most telling first', async () => {
    const graded = await grade(TWO, {
      'checks/test_events.py': `
def test_degrades(lab):
    assert lab.get("http://payments:8002/p").ok
    with lab.fault("down", to="payments"):
        answer = lab.get("http://orders:8001/o")
        assert answer.status == 200, "it was handed on"

def three(lab):
    good = lab.get("http://orders:8001/o")
    with lab.fault("down", to="payments"):
        bad = lab.get("http://orders:8001/o")
    return good, bad, lab.get("http://orders:8001/o")

def test_plain(lab):
    good, bad, last = three(lab)
    assert bad.ok

def test_message(lab):
    good, bad, last = three(lab)
    is_fine = bad.ok
    assert is_fine, f"GET /o got {bad.status}, expected 200"

def test_helper(lab):
    def expect(response):
        if not response.ok:
            raise AssertionError("it was handed on")
    for response in three(lab):
        expect(response)

def test_no_request(lab):
    responses = three(lab)
    assert not lab.events("fault.arm"), "a fault was injected"
`,
    })
    const result = graded.of('test_degrades')
    const log = graded.logs.get(`${result.id}@1`)!
    const [first, second] = result.events.map((seq) => log[seq]!)
    expect(first).toMatchObject({ kind: 'http.response', from: 'client', to: 'orders', status: 500 })
    expect(second).toMatchObject({ kind: 'http.request', to: 'orders', path: '/o' })
    expect(result.events.map((seq) => log[seq]!.kind)).toEqual(
      expect.arrayContaining(['net.refused', 'fault.hit', 'fault.arm']),
    )
    expect(result.at).toBe(log.at(-1)!.t)
    expect(result.hash).toMatch(/^[0-9a-f]{64}$/)
    for (const name of ['test_plain', 'test_message', 'test_helper']) {
      const { id, request, events } = graded.of(name)
      expect(request, name).toBe('check-2')
      expect(graded.logs.get(`${id}@1`)![events[0]!], name).toMatchObject({ request, status: 500 })
    }
    expect(graded.of('test_no_request')).not.toHaveProperty('request')
  })

  it('starts each check in a fresh world, from a checkpoint (C1)', async () => {
    const checks = {
      'checks/test_fresh.py': Array.from(
        { length: 4 },
        (_, i) => `
def test_${i}(lab):
    lab.sleep(${i})
    assert lab.get("http://orders:8001/seen").json() == {"seen": 1}
`,
      ).join(''),
    }
    const first = await grade(ONE, checks)
    expect(first.results.map((r) => r.outcome)).toEqual(['passed', 'passed', 'passed', 'passed'])
    expect(first.fresh.map((f) => f.how)).toEqual(['boot', 'restore', 'restore', 'restore'])
    const second = await grade(ONE, checks)
    expect(second.results.map((r) => r.hash)).toEqual(first.results.map((r) => r.hash))
    const alone = await grade(ONE, checks, { only: 'test_2' })
    expect(alone.results.map((r) => r.hash)).toEqual([first.results[2]!.hash])
  })

  it('puts a sleeping script back for each check, and boots anew where a process has no checkpoint to give', async () => {
    const files = {
      ...ONE,
      'compose.yaml': `${ONE['compose.yaml']}  worker:\n    build: ./worker\n    command: python worker.py\n`,
      'worker/worker.py': 'import time\nwhile True:\n    print("tick", flush=True)\n    time.sleep(1)\n',
    }
    const check = (name: string): string => `
def ${name}(lab):
    lab.sleep(10)
    assert 9 <= lab.logs("worker").count("tick") <= 12
    assert lab.get("http://orders:8001/seen").json() == {"seen": 1}
`
    for (const [checkpoints, second] of [
      [true, 'restore'],
      [false, 'boot'],
    ] as const) {
      const graded = await grade(files, { 'checks/test_worker.py': check('test_a') + check('test_b') }, { checkpoints })
      expect(graded.results.map((r) => [r.outcome, r.message])).toEqual([
        ['passed', ''],
        ['passed', ''],
      ])
      expect(graded.fresh.map((f) => f.how)).toEqual(['boot', second])
    }
  })

  it('gives the worlds of different seeds different dice', async () => {
    const graded = await grade(
      TWO,
      {
        'checks/test_dice.py': `
def test_dice(lab):
    with lab.fault("latency", latency=500, jitter=400, to="payments"):
        r = lab.get("http://orders:8001/o")
    assert False, f"{r.elapsed:.6f}"
`,
      },
      { seeds: [1, 2, 3] },
    )
    expect(new Set(graded.results.map((r) => r.message)).size).toBe(3)
  })
})
