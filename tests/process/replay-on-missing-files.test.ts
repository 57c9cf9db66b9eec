import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { createProcessFactory } from '../../src/process/factory.ts'
import { STDLIB_ZIP, type SandboxImage } from '../../src/process/image.ts'
import { openPool } from '../../src/process/open-pool.ts'
import { installPlatform } from '../../src/process/virtual-clocks.ts'
import type { Machine } from '../../src/process/machine.ts'
import type { MachinePool } from '../../src/process/pool.ts'
import { readImage } from '../../src/process/read-image.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { get, runRequest } from '../runtime/labs.ts'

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

    const arrive = withhold(image)
    const { pool, fit } = await openPool(image, { base: `${folder}/`, onColdBoot() {}, hurried: async () => true })
    expect(fit).toBe('fits')
    const found = await run(pool, files, () => {
      void missed(pool).then(arrive)
    })
    expect(found.answers.map((answer) => answer.replaceAll('"', '').split(' ')[0])).toEqual([
      expect.stringMatching(/^8\./),
      'wave',
    ])
    expect(found).toEqual(expected)
  },
  60_000,
)

it('[P5] a process that has waited for the files can read them on a machine that was made meanwhile', async () => {
  const image = await readImage(folder)
  const size = image.stdlib.length
  const arrive = withhold(image)
  const read = image.rest!.then(() => machine.instance.module.FS.readFile(STDLIB_ZIP).length)
  const { pool } = await openPool(image, { base: `${folder}/`, onColdBoot() {}, hurried: async () => true })
  const machine: Machine = await pool.take()
  arrive()
  expect(await read).toBe(size)
})

/** Takes the archives out of an image, and returns the function that delivers them. */
function withhold(image: SandboxImage): () => void {
  const { stdlib, site } = image
  const { promise, resolve } = Promise.withResolvers<void>()
  Object.assign(image, { stdlib: new Uint8Array(), site: new Uint8Array() })
  image.rest = promise.then(() => {
    Object.assign(image, { stdlib, site, rest: null })
  })
  return resolve
}

/** Resolves when a process has read a missing file. */
async function missed(pool: MachinePool): Promise<void> {
  const machines: Machine[] = []
  const take = pool.takeWith.bind(pool)
  pool.takeWith = (memory) => {
    const machine = take(memory)
    void Promise.resolve(machine).then((made) => machines.push(made))
    return machine
  }
  while (!machines.some((machine) => machine.instance.missed))
    await new Promise((resolve) => {
      setImmediate(resolve)
    })
}

async function run(
  pool: MachinePool,
  files: Record<string, string>,
  begin = () => {},
): Promise<{ answers: string[]; hash: string }> {
  const factory = createProcessFactory(pool, installPlatform(), { limits: { memory: 1e9, ticks: 600_000 } })
  const world = newWorld({ request: runRequest(files), factory })
  begin()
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
