import { afterAll, expect, it } from 'vitest'
import { describeLongestCheck, describeOverBudget } from '../../src/authoring/check-budget.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { runRequest, SINGLE } from '../runtime/labs.ts'

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

const MAIN = `from fastapi import FastAPI

app = FastAPI()


@app.get('/{rounds}')
async def spin(rounds: int) -> None:
    for _ in range(rounds):
        pass
`
const CHECKS = `
def test_light(lab):
    lab.get('http://web:8000/100000')

def test_heavy(lab):
    lab.get('http://web:8000/6000000')
`

it('[G49] each check is counted alone and the same every time, and one over the budget gets a note', async () => {
  const request = {
    run: runRequest({ ...SINGLE, 'main.py': MAIN }),
    checks: { 'checks/test_it.py': CHECKS },
    seeds: [1, 2],
    countInstructions: true,
  }
  const check = async () => (await runtime.check(request, { result() {}, log() {} })).results
  const results = await check()
  expect(results.map(({ instructions }) => Math.round(instructions! / 1e5))).toEqual([1, 59, 1, 59])
  expect(await check()).toEqual(results)
  expect(describeLongestCheck(results)).toMatch(/^slowest check: test_heavy, 11\d % /)
  expect(describeOverBudget(results)).toEqual([expect.stringMatching(/^test_heavy takes 5\.9 million .* 5\.0 million/)])
})
