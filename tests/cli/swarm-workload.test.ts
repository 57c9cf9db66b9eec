import { fileURLToPath } from 'node:url'
import { expect, it, vi } from 'vitest'
import { sumCoverage, toExploreJson } from '../../src/cli/output/explore-report.ts'
import { readScenario } from '../../src/cli/search/scenario.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 240_000 })

const inFolder = ownFolders()
const LABS = fileURLToPath(new URL('../checks/explore/labs', import.meta.url))

it('[E20] [E22] swarm needs only the set-up step of a project with a login and a database', async () => {
  const before = ['--before', 'backend python -m app.initial_data']
  const { stdout } = await faultline(LABS, 'swarm', 'signed-in', '--seeds', '1', ...before)
  const api = 'http://backend:8000/service/v2'
  expect(stdout).toContain('Without faults, 7 of 8 endpoints succeeded:')
  for (const line of [`201 POST ${api}/folders/\n`, `200 PUT ${api}/notes/{id}\n`, `200 GET ${api}/notes/{id}\n`])
    expect(stdout).toContain(line)
  expect(stdout).toContain('The search signs in as the user in FIRST_SUPERUSER.')
})

it.each(['swarm', 'explore'])(
  '[E21] %s does not pass if every request gets 500, and names the line',
  async (command) => {
    const dir = inFolder({
      'compose.yaml':
        'services:\n  api:\n    build: api\n    command: uvicorn main:app --host 0.0.0.0\n    expose: [8000]\n',
      'api/main.py':
        'from fastapi import FastAPI, Header\napp = FastAPI()\n@app.get("/cups")\nasync def cups(x_cup: str = Header()):\n    return {}[x_cup]\n',
    })
    const options = ['--jobs', '1', '--request', 'GET http://api:8000/cups', '--header', 'X-Cup: blue']
    const { code, stdout } = await faultline(dir, command, '.', ...options)
    expect(stdout).toContain('Without faults, 0 of 1 endpoint succeeded:')
    expect(stdout).toContain("500 GET http://api:8000/cups\n        KeyError: 'blue' (api/main.py:5)")
    expect(code).toBe(1)
  },
)

it("[E23] a request's own headers come first, then those of --header, then those of the file", () => {
  const yaml = [
    'headers: {A: file, B: file, C: 3}',
    'requests:',
    `  - POST http://api/ -H "a: own" -H 'D: x: "y"' {"k": "v #1"} @2s # a comment`,
    'invariants: [{name: n, request: GET http://api/}]',
  ]
  const read = readScenario('.', 'swarm.yaml', { 'swarm.yaml': yaml.join('\n') }, ['api'], [['b', 'option']])!
  const [{ request, at }] = read.written as [(typeof read.written)[number]]
  expect([request.body, at]).toEqual(['{"k": "v #1"}', 2e9])
  expect(request.headers.join(';')).toBe('a,own;D,x: "y";content-type,application/json;b,option;C,3')
  expect(read.invariants[0]!.request.headers.join(';')).toBe('b,option;A,file;C,3')
})

it('[E7] coverage counts only the branches that have run', () => {
  const coverage = sumCoverage([{ run: 3, left: 97, wallMs: 1, pruned: { commuting: 900, silent: 50, seen: 2 } }])
  const report = {
    coverage,
    failing: [],
    from: 0,
    within: 1,
    wallMs: 1,
    pointsOfNoReturn: new Map(),
    crashes: new Map(),
  }
  expect(toExploreJson(report).covered).toBe(0.03)
})
