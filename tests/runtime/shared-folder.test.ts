import { afterAll, expect, it } from 'vitest'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { runRequest } from './labs.ts'

const COMPOSE = `services:
  web:
    build: .
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ["8000:8000"]
    restart: always
`
const MAIN = `from fastapi import FastAPI

app = FastAPI()


@app.get('/late')
def late():
    import other
    return other.NUMBER
`
const CHECKS = `
def test_never_reads(lab):
    """Does not need the file"""
    assert lab.get('http://web:8000/').status == 404


def test_reads_after_a_crash(lab):
    """Needs the file only in the container's second process"""
    lab.get('http://web:8000/')
    lab.crash('web')
    lab.sleep(5)
    assert lab.get('http://web:8000/late').json() == 2
`

const [warm, fresh] = [createNodeRuntime({ judges: 1 }), createNodeRuntime({ judges: 1 })]
afterAll(() => [warm, fresh].forEach((runtime) => runtime.dispose()))

async function check(runtime: SandboxRuntime, number: number, only = 'test_'): Promise<string[][]> {
  const files = { 'compose.yaml': COMPOSE, 'main.py': MAIN, 'other.py': `NUMBER = ${number}\n` }
  const run = runRequest(files, { runId: `run-${number}` })
  const { results } = await runtime.check(
    { run, checks: { 'checks/test_web.py': CHECKS }, seeds: [1], only },
    { result: () => {}, log: () => {} },
  )
  return results.map(({ outcome, hash }) => [outcome, hash])
}

it('[G150] a service that first reads an edited file in a later check gives the results of a fresh run', async () => {
  expect(await check(warm, 1, 'never_reads')).toEqual([['passed', expect.any(String)]])
  const results = await check(warm, 2)
  expect(results.map(([outcome]) => outcome)).toEqual(['passed', 'passed'])
  expect(results).toEqual(await check(fresh, 2))
})
