import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import type { CheckRequest, Verdict } from '../../src/contract/grade.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { createProcessFactory } from '../../src/process/factory.ts'
import type { SandboxImage } from '../../src/process/image.ts'
import { openPool } from '../../src/process/open-pool.ts'
import { installPlatform } from '../../src/process/virtual-clocks.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { readImage } from '../../src/process/read-image.ts'
import type { OpenChannel } from '../../src/runtime/client/channel.ts'
import { createRemoteRuntime } from '../../src/runtime/client/remote-runtime.ts'
import { Engine } from '../../src/runtime/engine/engine.ts'
import { interruptibleSleep } from '../../src/runtime/engine/sleep.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { get, runRequest } from '../runtime/labs.ts'
import { withholdPieces } from './withhold-pieces.ts'

const folder = fileURLToPath(new URL('../../public/sandbox', import.meta.url))

const LAB = {
  'compose.yaml': `services:
  early:
    build: early
    command: uvicorn main:app --host 0.0.0.0 --port 8001
  late:
    build: late
    command: uvicorn main:app --host 0.0.0.0 --port 8002
`,
  // Imports a module that no snapshot contains, and ignores the error if it is missing. What the program does then must
  // not be visible.
  'early/main.py': `import random
from fastapi import FastAPI

try:
    import redis
except ImportError:
    redis = None
app = FastAPI()


@app.get('/')
def version() -> str:
    return f'{redis.__version__} {random.random()}'
`,
  'late/main.py': `import asyncio
from fastapi import FastAPI

app = FastAPI()
asked = 0


@app.get('/')
async def version() -> str:
    global asked
    asked += 1
    await asyncio.sleep(1)
    import wave
    return f'{wave.__name__} {asked}'
`,
}

/** A service that gets the smallest snapshot, which lacks what the patches for Python 3.12 import. */
const WITH_OLDER = {
  ...LAB,
  'compose.yaml': `${LAB['compose.yaml']}  older:\n    build: older\n`,
  'older/Dockerfile': 'FROM python:3.12-slim\nWORKDIR /app\nCOPY . .\nCMD ["python", "main.py"]\n',
  'older/main.py': 'print("started")\n',
}

it.each([
  ['its programs import', LAB],
  ['an older Python needs', WITH_OLDER],
])(
  '[P5] a lab that starts before the files are here that %s is the lab that it is later',
  async (_, files) => {
    const image = await readImage(folder)
    const whole = await openPool(image, { base: `${folder}/`, onColdBoot() {} })
    const expected = await run(whole.pool, files)

    const requested = withholdPieces(image)
    const { pool, fit } = await openPool(image, { base: `${folder}/`, onColdBoot() {}, hurried: async () => true })
    expect(fit).toBe('fits')
    const found = await run(pool, files)
    expect(requested).toContainEqual(expect.stringMatching(/-redis\.bin$/))
    expect(requested).not.toContainEqual(expect.stringMatching(/-sqlalchemy\.bin$/))
    expect(found.answers.map((answer) => answer.replaceAll('"', '').split(' ')[0])).toEqual([
      expect.stringMatching(/^8\./),
      'wave',
    ])
    expect(found).toEqual(expected)
  },
  60_000,
)

/** Checks a lab in an engine of this thread. */
async function check(image: SandboxImage, request: CheckRequest): Promise<Verdict> {
  const pool = new MachinePool(image, { base: `${folder}/` })
  const open: OpenChannel = async ({ message }) => {
    const engine = new Engine(pool, installPlatform(), {
      post: message,
      turn: () => setImmediate(),
      sleep: interruptibleSleep,
      controlPlane: () => Promise.reject(new Error('no cluster')),
    })
    return { post: (sent) => engine.receive(sent), close() {} }
  }
  return createRemoteRuntime(open).check(request, { result() {}, log() {} })
}

it('[P5] a judge and a restored service that miss a piece give the same verdict, and repeat no request', async () => {
  const checks = `
def test_early(lab):
    assert lab.get('http://early:8001/').status == 200

def test_late(lab):
    assert lab.get('http://late:8002/').json() == 'wave 1'
    import mailbox
    assert lab.get('http://late:8002/').json() == 'wave 2'
`
  const request = { run: runRequest(LAB), checks: { 'checks/test_it.py': checks }, seeds: [1] }
  const image = await readImage(folder)
  const expected = await check(image, request)
  expect(expected).toMatchObject({ points: 2, error: '' })
  const requested = withholdPieces(image)
  expect(await check(image, request)).toEqual(expected)
  expect(requested.filter((path) => path.includes('stdlib')).length).toBeGreaterThan(1)
}, 120_000)

it('[K33] the first lesson is checked and explained with the common pieces alone', async () => {
  const { lesson } = await loadLesson(
    fileURLToPath(new URL('../../lessons/01-rest-apis/01-first-endpoint', import.meta.url)),
  )
  const image = await readImage(folder)
  const requested = withholdPieces(image)
  const points: number[] = []
  for (const files of [lesson.start, { ...lesson.start, ...lesson.solution }]) {
    const request = { run: runRequest(files), checks: lesson.checks, seeds: [1], explain: { starter: {} } }
    points.push((await check(image, request)).points)
  }
  expect(points[0]).toBeLessThan(lesson.points)
  expect(points[1]).toBe(lesson.points)
  expect(requested).toEqual([])
}, 120_000)

it('[P5] [G37] a piece that cannot be fetched ends the run as a failure of the machine', async () => {
  const image = await readImage(folder)
  withholdPieces(image, { fails: true })
  await expect(run(new MachinePool(image, { base: `${folder}/` }), LAB)).rejects.toThrow('not caused by your code')
})

async function run(pool: MachinePool, files: Record<string, string>): Promise<{ answers: string[]; hash: string }> {
  const factory = createProcessFactory(pool, installPlatform(), { limits: { memory: 1e9, ticks: 600_000 } })
  const world = newWorld({ request: runRequest(files), factory })
  await world.boot()
  await world.runUntil(2e9)
  world.apply(get('late', 'http://late:8002/'))
  world.apply(get('early', 'http://early:8001/'))
  await world.runUntil(4e9)
  const answers = ['early', 'late'].map((id) => {
    const answer = world.log.events.find((event) => event.kind === 'http.response' && event.request === id)
    return answer?.kind === 'http.response' ? answer.body.text : ''
  })
  const hash = world.log.hash()
  world.dispose()
  return { answers, hash }
}
