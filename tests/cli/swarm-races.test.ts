import { expect, it } from 'vitest'
import { faultline, folder } from './faultline.ts'

const SCENARIO = `requests:
  - POST http://counter:8000/ @1s
  - POST http://counter:8000/ @1s
invariants:
  - {name: no update is lost, request: GET http://counter:8000/lost, json: 0}
crash: []
for: 3s
recovery: 1s
`
const PROJECT = {
  'compose.yaml': `services:
  counter:
    build: counter
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    expose: [8000]
`,
  'counter/main.py': `from fastapi import FastAPI

app = FastAPI()
calls, state = [], {"count": 0}

@app.post("/")
def add():
    count = state["count"]
    calls.append(count)
    state["count"] = count + 1

@app.get("/lost")
def lost():
    return len(calls) - state["count"]
`,
}

it.each([
  ['races: true\n', 1, /no update is lost.*Threads interrupted each other/s],
  ['', 0, /Nothing broke in 4 runs/],
])(
  '[F35] a swarm with %j finds a lost update only if threads switch',
  { timeout: 240_000 },
  async (key, code, text) => {
    const { dir, remove } = folder({ ...PROJECT, 'swarm.yaml': SCENARIO + key })
    try {
      const ended = await faultline(dir, 'swarm', '.', '--seeds', '1..4', '--jobs', '1')
      expect(ended).toMatchObject({ code, stdout: expect.stringMatching(text) })
    } finally {
      remove()
    }
  },
)

it.each([
  ['races: true\n', 1, /no update is lost.*while threads interrupt/s],
  ['', 0, /✓/],
])('[F35] an exploration with %j finds it only if threads switch', { timeout: 240_000 }, async (key, code, text) => {
  const { dir, remove } = folder({ ...PROJECT, 'explore.yaml': SCENARIO.replace('for: 3s\n', '') + key })
  try {
    const ended = await faultline(dir, 'explore', '.', '--within', '2s', '--jobs', '1')
    expect(ended).toMatchObject({ code, stdout: expect.stringMatching(text) })
  } finally {
    remove()
  }
})
