import { afterAll, describe, expect, it, vi } from 'vitest'
import type { Lesson } from '../../src/contract/lesson.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { createStores } from '../../src/page/shell/stores/stores.ts'
import { createTerminal } from '../../src/page/panels/terminal/stores/terminal.ts'
import type { TerminalStore } from '../../src/page/lab/stores/terminal-state.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { fakeBrowser, lesson as sample } from '../page/fakes.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

const service = (name: string, port: number) => `
  ${name}:
    build: ./${name}
    command: uvicorn main:app --host 0.0.0.0 --port ${port}
    ports: ["${port}:${port}"]`
const main = (name: string) => `from fastapi import FastAPI

app = FastAPI()

@app.get("/name")
async def name():
    return "${name}"
`
const FILES = {
  'compose.yaml': `services:${service('orders', 8001)}${service('stock', 8002)}\n`,
  'orders/main.py': main('orders'),
  'stock/main.py': main('stock'),
  'orders/tests/test_name.py': `import os

from fastapi.testclient import TestClient
from main import app

def test_wrong():
    assert TestClient(app).get("/name").json() == "stock"

def test_right():
    assert TestClient(app).get("/name").json() == os.environ.get("NAME", "orders")
`,
  'tests/test_lab.py': `def test_stock(lab):
    assert lab.get("http://stock:8002/name").json() == "stock"
`,
}

/** Opens a lesson's terminal on the real sandbox. `enter` returns what a line has printed. */
async function open(more: Record<string, string> = {}, isSitting = false) {
  const checks = { 'checks/test_withheld.py': 'def test_withheld(lab):\n    assert "SECRET"\n' }
  const lesson: Lesson = { ...sample, start: { ...FILES, ...more }, checks, seeds: [1, 2] }
  const ports = { ...fakeBrowser().tab().ports, runtime: { ...runtime, prepareCheck() {} }, readLab }
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const { run, workspace, terminal: own } = await app.openLesson(lesson)
  const terminal: TerminalStore = isSitting ? createTerminal(run, workspace, app.settings, ports, null) : await own()
  const printed = () =>
    terminal
      .getState()
      .lines.slice(1)
      .map(({ text }) => text)
      .join('\n')
  const enter = async (line: string) => {
    terminal.setState({ lines: [] })
    await terminal.getState().enter(line)
    return printed()
  }
  return { terminal, enter, printed }
}

describe('[U60] pytest in the terminal', () => {
  it('runs all tests, with the service’s modules and the lab, and reports as pytest does', async () => {
    const said = await (await open()).enter('pytest -v; echo "status $?"')
    expect(said).toContain('test session starts')
    expect(said).toMatch(/^orders\/tests\/test_name.py::test_right PASSED/m)
    expect(said).toMatch(/^tests\/test_lab.py::test_stock PASSED/m)
    expect(said).toContain("E       AssertionError: assert 'orders' == 'stock'")
    expect(said).toMatch(/=+ 1 failed, 2 passed in [\d.]+s =+\nstatus 1$/)
  })

  it('takes paths, options and variables, and ends with pytest’s exit codes', async () => {
    const { enter } = await open()
    expect(await enter('pytest -q -k right orders && echo green')).toMatch(/1 passed, 1 deselected.*\ngreen$/)
    expect(await enter('python -m pytest -qx orders | tail -n 1')).toMatch(/^1 failed in/)
    expect(await enter('NAME=x pytest -q orders/tests/test_name.py::test_right')).toContain("assert 'orders' == 'x'")
    expect(await enter('pytest --nonsense; echo $?')).toMatch(/unrecognized arguments: --nonsense[^]*\n4$/)
    expect(await enter('pytest -q -k nothing; echo $?')).toMatch(/\n5$/)
  })

  it('has none of the lesson’s checks, but runs those of the learner’s own', async () => {
    expect(await (await open()).enter('pytest checks')).toContain('file or directory not found: checks')
    const { enter } = await open({ 'checks/test_own.py': 'def test_own(lab):\n    pass\n' })
    expect(await enter('pytest -q -k "own or withheld"')).toContain('1 passed, 3 deselected')
  })

  it('says how to keep the tests of two services apart', async () => {
    const { enter } = await open({ 'stock/test_stock.py': 'import main\n\ndef test_it():\n    pass\n' })
    expect(await enter('pytest -q')).toContain('test one at a time: pytest orders, or pytest stock')
    expect(await enter('pytest -q stock')).toMatch(/^\.[^]*1 passed/)
  })

  it('gives no copy of the lab during a sitting, or without a Compose file that can be read', async () => {
    const sitting = await (await open({}, true)).enter('pytest -q -k "right or stock"')
    expect(sitting).toContain('not available during a sitting')
    expect(sitting).toContain('1 passed, 1 deselected, 1 error')
    expect(await (await open({ 'compose.yaml': 'services: 3\n' })).enter('pytest -q tests')).toMatch(
      /There is no lab.\ncompose.yaml:1:/,
    )
  })

  it('fails a test that never ends, and stops at Ctrl+C', async () => {
    const { enter, terminal, printed } = await open({
      'tests/test_spin.py': 'def test_spin():\n    while True:\n        pass\n',
      'tests/test_long.py':
        'def test_long(lab):\n    for _ in range(15_000):\n        lab.get("http://stock:8002/name")\n',
    })
    expect(await enter('pytest -q tests/test_spin.py')).toMatch(/test_spin.py:\d: .*never finishes[^]*1 failed/)
    const long = enter('pytest tests/test_long.py')
    await vi.waitFor(() => expect(printed()).toContain('collected 1 item'), { timeout: 60_000 })
    terminal.getState().interrupt()
    expect(await long).toMatch(/\^C$/)
    expect(await enter('pytest -q tests/test_lab.py')).toContain('1 passed')
  })
})
