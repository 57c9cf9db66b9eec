import { expect, it, vi } from 'vitest'
import type { Verdict } from '../../src/contract/grade.ts'
import { readStep } from '../../src/node/sandbox/guest-messages.ts'
import { createProcessRuntime } from '../../src/node/sandbox/index.ts'
import { computeTimeoutSeconds, listUntrustedServices } from '../../src/grading/grader.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { project } from '../cli/course.ts'

vi.setConfig({ testTimeout: 90_000 })

const THREADS = `import time
from fastapi import FastAPI

app = FastAPI()

@app.get("/hello")
def hello():
    time.sleep(0.2)
    return {"hello": "world"}
`

const CHECKS = `
def test_hello(lab):
    assert all(one.json() == {"hello": "world"} for one in lab.burst("http://greeter:8001/hello", times=5))
    lab.crash("greeter")
    lab.restart("greeter")
    lab.wait_ready("greeter")
    assert lab.get("http://greeter:8001/hello").ok

def test_again(lab):
    assert lab.get("http://greeter:8001/hello").ok
`

async function check(apart: string[]): Promise<Verdict> {
  const { 'checks/test_hello.py': _checks, ...files } = project({ 'greeter/main.py': THREADS })
  const runtime = createProcessRuntime({ isBrief: true, hasGuests: apart.length > 0 })
  try {
    return await runtime.check(
      { run: runRequest(files, readLab(files).lab!, 1), checks: { 'checks/test_hello.py': CHECKS }, seeds: [1], apart },
      { result: () => {}, log: () => {} },
    )
  } finally {
    runtime.dispose()
  }
}

it('[G8] a service in a thread of its own does the same, byte for byte', async () => {
  const [together, apart] = [await check([]), await check(['greeter'])]
  expect(together.error).toBe('')
  expect(together.results.map(({ outcome }) => outcome)).toEqual(['passed', 'passed'])
  expect(apart).toEqual(together)
})

it('[G17] tests of a learner run in that thread too, and can use the lab from there', async () => {
  const { 'checks/test_hello.py': _checks, ...files } = project({
    'greeter/test_main.py': `from fastapi.testclient import TestClient
from main import app

def test_here():
    assert TestClient(app).get("/hello").is_success

def test_in_a_lab(lab):
    assert [one.status for one in lab.burst("http://greeter:8001/hello", times=3)] == [200] * 3
    assert lab.get("http://greeter:8001/hello").json() == {"hello": "nobody"}
`,
  })
  const checks = {
    'checks/test_tests.py':
      'def test_them(lab):\n    run = lab.run_tests("greeter")\n    assert run.passed == ["test_here"], run.problem\n    run.must_pass()\n',
  }
  const verdicts: Verdict[] = []
  for (const hasGuests of [false, true]) {
    const runtime = createProcessRuntime({ isBrief: true, hasGuests })
    try {
      verdicts.push(
        await runtime.check(
          { run: runRequest(files, readLab(files).lab!, 1), checks, seeds: [1], apart: [] },
          { result: () => {}, log: () => {} },
        ),
      )
    } finally {
      runtime.dispose()
    }
  }
  expect(verdicts[0]!.results[0]?.message).toMatch(
    /^your test_in_a_lab fails against a correct service: expected .*nobody/,
  )
  expect(verdicts[1]).toEqual(verdicts[0])
})

it('[G8] a sandbox that has checked others gives the same verdict, and keeps nothing of them', async () => {
  const { 'checks/test_hello.py': _checks, ...files } = project({ 'greeter/main.py': THREADS })
  // The next submission would find these traces in the interpreter or on its disk.
  const leaving = `${THREADS}
import builtins, os
seen = hasattr(builtins, "left") or os.path.exists("/tmp/left")
builtins.left = open("/tmp/left", "w").close() or True
if seen:
    raise RuntimeError("somebody was here before")
`
  const runtime = createProcessRuntime({ hasGuests: true })
  const check = (main: string): Promise<Verdict> => {
    const run = runRequest({ ...files, 'greeter/main.py': main }, readLab(files).lab!, 1)
    return runtime.check(
      { run, checks: { 'checks/test_hello.py': CHECKS }, seeds: [1], apart: ['greeter'] },
      { result: () => {}, log: () => {} },
    )
  }
  try {
    const first = await check(leaving)
    expect(first.results.map(({ outcome }) => outcome)).toEqual(['passed', 'passed'])
    const [failing, second] = [await check('raise SystemExit(3)'), await check(`${leaving}\n`)]
    expect(failing.results.map(({ outcome }) => outcome)).toEqual(['failed', 'failed'])
    expect(second).toEqual(first)
  } finally {
    runtime.dispose()
  }
})

it('[G19] checks with random faults get time for each of their runs', () => {
  const lesson = (text: string) => ({ lesson: { checks: { 'checks/test_a.py': text } } as never, seeds: [1, 2] })
  expect(computeTimeoutSeconds(lesson('lab.get(URL)'), { seconds: 300 })).toBe(300)
  expect(computeTimeoutSeconds(lesson('for run in lab.random_faults():'), { seconds: 300 })).toBe(2300)
  expect(computeTimeoutSeconds(lesson('for run in lab.random_faults(for_=5):'), { seconds: 300, randomRuns: 20 })).toBe(
    340,
  )
})

it('[G8] nothing is taken on trust from a thread that may have been taken over', () => {
  const step = {
    outputs: [
      { kind: 'send', fd: 1, bytes: new Uint8Array(1) },
      { kind: 'file', path: 'a', bytes: null },
      { kind: 'worked', work: { fd: 1, at: 2 } },
    ],
    deadline: null,
  }
  expect(readStep(step)).toBe(step)
  const wrong = [
    null,
    {},
    { outputs: [], deadline: 'soon' },
    { outputs: [{ kind: 'bus', fact: {} }], deadline: null },
    { outputs: [{ kind: 'send', fd: 1, bytes: 'x' }], deadline: null },
    { outputs: [{ kind: '__proto__' }], deadline: null },
    { outputs: [{ kind: 'worked', work: { fd: 'x' } }], deadline: null },
    { outputs: [{ kind: 'exit', code: NaN, cause: 'exit', detail: '' }], deadline: null },
  ]
  for (const result of wrong) expect(() => readStep(result)).toThrow('it sent an invalid response')
})

it('[G8] a service is trusted only as the lesson has it: its files and its command', () => {
  const { 'checks/test_hello.py': _checks, ...start } = project()
  const given = readLab(start).lab!
  const other = {
    ...given,
    services: given.services.map((service) => ({ ...service, command: ['python', '-c', 'print(1)'] })),
  }
  expect(listUntrustedServices({ start }, given, given, start)).toEqual([])
  expect(listUntrustedServices({ start }, given, given, { ...start, 'greeter/more.py': '' })).toEqual(['greeter'])
  expect(listUntrustedServices({ start }, given, other, start)).toEqual(['greeter'])
})

it('[G8] a service that mounts a changed file is not trusted either', () => {
  const start = {
    'compose.yaml': 'services:\n  web: {build: ./web, command: python main.py, volumes: ["./shared:/app/shared"]}\n',
    'web/main.py': 'import shared.code\n',
    'shared/code.py': '',
    'notes/todo.txt': '',
  }
  const lab = readLab(start).lab!
  expect(listUntrustedServices({ start }, lab, lab, { ...start, 'notes/todo.txt': 'more' })).toEqual([])
  expect(listUntrustedServices({ start }, lab, lab, { ...start, 'shared/code.py': 'print(1)' })).toEqual(['web'])
})

it('[G8] a function in a thread of its own does the same, byte for byte', async () => {
  const files = {
    'compose.yaml':
      'services:\n  hello: {image: "public.ecr.aws/lambda/python:3.14", volumes: ["./hello:/var/task"], command: app.handler}\n',
    'hello/app.py': 'def handler(event, context):\n    return event\n',
  }
  const checks = {
    'checks/test_hello.py':
      'def test_hello(lab):\n    assert lab.post("http://hello:8080/2015-03-31/functions/function/invocations", json=[1]).json() == [1]\n',
  }
  const runtime = createProcessRuntime({ hasGuests: true })
  const verdict = (apart: string[]): Promise<Verdict> =>
    runtime.check(
      { run: runRequest(files, readLab(files).lab!, 1), checks, seeds: [1], apart },
      { result: () => {}, log: () => {} },
    )
  try {
    const together = await verdict([])
    expect(together.results.map(({ outcome }) => outcome)).toEqual(['passed'])
    expect(await verdict(['hello'])).toEqual(together)
  } finally {
    runtime.dispose()
  }
})
