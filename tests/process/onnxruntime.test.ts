import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { LabEvent } from '../../src/contract/events.ts'
import { toFileContent, type Files } from '../../src/contract/files.ts'
import type { World } from '../../src/kernel/index.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { modelFile } from './inference/models.ts'
import { get, runRequest } from '../runtime/labs.ts'
import { factory, python } from './sandbox.ts'

const MODELS = ['scores.onnx', 'forest.onnx', 'named.onnx', 'texts.onnx', 'apart.onnx', 'apart.bin']
const files: Files = Object.fromEntries(MODELS.map((name) => [name, toFileContent(modelFile(name))]))
const program = (name: string): string => readFileSync(new URL(`./inference/programs/${name}`, import.meta.url), 'utf8')

const MAIN = `
import asyncio
import onnxruntime
from fastapi import FastAPI

app = FastAPI()
session = onnxruntime.InferenceSession('scores.onnx')

def scores(rows):
    return session.run(None, {'x': rows})[0].tolist()

@app.post('/on-the-loop')
async def on_the_loop(rows: list[list[float]]):
    return scores(rows)

@app.post('/in-a-thread')
async def in_a_thread(rows: list[list[float]]):
    return await asyncio.to_thread(scores, rows)
`
const COMPOSE = `services:
  web:
    build: .
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    x-inference: {call: 20ms, row: 10ms}
`

type Of<K extends LabEvent['kind']> = Extract<LabEvent, { kind: K }>
const those = <K extends LabEvent['kind']>(events: readonly LabEvent[], kind: K): Of<K>[] =>
  events.filter((event): event is Of<K> => event.kind === kind)

async function started(): Promise<World> {
  const world = newWorld({ request: runRequest({ ...files, 'compose.yaml': COMPOSE, 'main.py': MAIN }), factory })
  await world.boot()
  await world.runUntil(1e9)
  return world
}

let last = 0
async function predict(world: World, path: string, rows: number[][]): Promise<unknown> {
  const id = `r${++last}`
  const headers: [string, string][] = [['content-type', 'application/json']]
  world.apply({
    type: 'http',
    request: { ...get(id, `http://web:8000/${path}`).request, method: 'POST', headers, body: JSON.stringify(rows) },
  })
  await world.runUntil(world.now + 1e9)
  return those(world.log.events, 'http.response').find(({ request }) => request === id)
}

describe('onnxruntime in a service', () => {
  it('[I22] prints what it prints on CPython, errors included', async () => {
    const { stdout, stderr } = await python(program('calls.py'), files)
    expect(stderr).toBe('')
    expect(stdout).toBe(program('calls.txt'))
  })

  it('[I1] takes modelled time, which blocks the event loop unless a thread runs the model', async () => {
    const world = await started()
    const answer = await predict(world, 'on-the-loop', [
      [1, 2, 3, 4],
      [0, 0, 0, 0],
    ])
    expect(answer).toMatchObject({ status: 200 })
    const blocked = those(world.log.events, 'process.blocked')
    expect(blocked).toMatchObject([{ what: 'InferenceSession.run()', file: '/app/main.py' }])
    expect(blocked[0]!.t - blocked[0]!.since).toBe(40e6)
    await predict(world, 'in-a-thread', [[1, 2, 3, 4]])
    expect(those(world.log.events, 'process.blocked')).toHaveLength(1)
    expect(those(world.log.events, 'model.run')).toMatchObject([
      {
        process: 'web',
        model: 'scores',
        version: '',
        rows: 2,
        durationMs: 40,
        inputs: [{ name: 'x', shape: [2, 4] }],
        outputs: [{ name: 'p', shape: [2, 3] }],
      },
      { rows: 1, durationMs: 30 },
    ])
    world.dispose()
  })

  it('[I1] is ready once the model has been loaded', async () => {
    const compose = COMPOSE.replace('{call', '{load: 700ms, call')
    const world = newWorld({ request: runRequest({ ...files, 'compose.yaml': compose, 'main.py': MAIN }), factory })
    await world.boot()
    await world.runUntil(1e9)
    expect(those(world.log.events, 'net.listen')[0]!.t).toBe(700e6)
    world.dispose()
  })

  it('[I21] still runs after a checkpoint was restored', async () => {
    const world = await started()
    const checkpoint = world.checkpoint()!
    await predict(world, 'on-the-loop', [[1, 2, 3, 4]])
    const first = those(world.log.events, 'model.run')
    await world.restore(checkpoint)
    await predict(world, 'on-the-loop', [[1, 2, 3, 4]])
    expect(those(world.log.events, 'model.run')).toEqual(first)
    expect(first).toHaveLength(1)
    world.dispose()
  })
})
