import { describe, expect, it } from 'vitest'
import { createProcessFactory } from '../../src/process/factory.ts'
import { LIMITS } from '../../src/contract/limits.ts'
import { runProgram } from '../../src/runtime/engine/run-program.ts'
import type { World } from '../../src/kernel/index.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { get, runRequest } from '../runtime/labs.ts'
import { LIMITS as TESTED, platform, pool, python, textOf } from './sandbox.ts'

const MB = 1024 * 1024
const APP = 'import asyncio\nfrom fastapi import FastAPI\n\napp = FastAPI()\n'

/** Runs a service as the engine does, for `seconds`. */
async function run(main: string, seconds: number, more = ''): Promise<World> {
  const compose = `services:\n  web:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n${more}`
  const factory = createProcessFactory(pool, platform, {
    limits: { memory: 256 * MB, ticks: LIMITS.ticks, kills: true },
  })
  const world = newWorld({ request: runRequest({ 'compose.yaml': compose, 'main.py': main }, {}), factory })
  await world.boot()
  await world.runUntil(seconds * 1e9)
  return world
}

/** Allocates this many MB for a moment. */
const HOLD = `${APP}

@app.get("/hold/{mb}")
async def hold(mb: int) -> int:
    return len(bytearray(mb * 1024 * 1024))
`

/** Returns the status of the response. */
async function hold(world: World, mb: number): Promise<number | undefined> {
  const id = `hold-${world.log.length}`
  world.apply(get(id, `http://web:8000/hold/${mb}`))
  await world.runUntil(world.now + 1e9)
  const answer = world.log.events.find((event) => event.kind === 'http.response' && event.request === id)
  return answer?.kind === 'http.response' ? answer.status : undefined
}

const HOARD = `${APP}
kept = []


async def hoard():
    while True:
        kept.append("x" * 1_000_000)
        await asyncio.sleep(0.001)


@app.on_event("startup")
async def start():
    app.task = asyncio.create_task(hoard())
`

describe('limits of a service', () => {
  it('[P6] a background task that keeps too much ends its service with 137 and names the limit', async () => {
    const world = await run(HOARD, 10)
    const problem = world.log.events.find((event) => event.kind === 'problem')
    expect(problem).toMatchObject({ code: 'memory' })
    expect(problem).toHaveProperty('message', expect.stringContaining('reached its memory limit of 256 MB'))
    expect(world.log.events.find((event) => event.kind === 'process.exit')).toMatchObject({ code: 137, cause: 'limit' })
    world.dispose()
  })

  it('[P6] a loop that does is named with its line', async () => {
    const world = await run(`${APP}\nkept = []\nwhile True:\n    kept.append("x" * 1_000_000)\n`, 1)
    expect(world.log.events.find((event) => event.kind === 'problem')).toMatchObject({
      file: '/app/main.py',
      line: 8,
      message: expect.stringContaining('reached its memory limit of 256 MB'),
    })
    world.dispose()
  })

  it('[P6] the limit of compose.yaml is named as it is written there', async () => {
    const world = await run(HOARD, 10, '    mem_limit: 100m\n')
    expect(world.log.events.find((event) => event.kind === 'process.exit')).toMatchObject({
      code: 137,
      detail: expect.stringMatching(/limit of 100 MB.* raise its limit in compose.yaml/),
    })
    world.dispose()
  })

  it('[P6] one that catches its MemoryError is ended all the same', async () => {
    const world = await run(`${APP}\ntry:\n    bytearray(1_000_000_000)\nexcept MemoryError:\n    print("caught")\n`, 1)
    expect(world.log.events.find((event) => event.kind === 'process.exit')).toMatchObject({ code: 137, cause: 'limit' })
    world.dispose()
  })

  it('[P6] a hundred thousand printed lines are no endless loop', async () => {
    const world = await run(`${APP}\nfor i in range(100_000):\n    print("order number", i, "was handled")\n`, 60)
    expect(world.log.events.find((event) => event.kind === 'process.exit')).toBeUndefined()
    expect(textOf(world.log.events, 'stdout')).toContain('order number 99999 was handled')
    world.dispose()
  })

  it('[P6] an await loop that never lets time pass is one, with its line', async () => {
    const ran = await python(
      'import asyncio\nasync def main():\n    while True:\n        await asyncio.sleep(0)\nasyncio.run(main())',
    )
    expect(ran).toMatchObject({
      code: 137,
      detail: expect.stringContaining('keeps itself busy without letting time pass. Does this loop ever end?'),
    })
    expect(TESTED.ticks).toBeLessThanOrEqual(LIMITS.ticks)
  })

  it('[P6] work that is divided with sleep(0) is no endless loop, however much it is at one instant', async () => {
    const work = (between: string) =>
      runProgram(
        {
          name: 'divided',
          files: {},
          env: {},
          seed: 1,
          epoch: 0,
          limits: { ...TESTED, ticks: 20_000, output: 1e6 },
          argv: [
            'python',
            '-c',
            `import asyncio\nasync def main():\n    for part in range(4):\n        for _ in range(600_000): pass\n        ${between}\n    print('done')\nasyncio.run(main())`,
          ],
        },
        pool,
        platform,
        () => {},
      )
    expect((await work('await asyncio.sleep(0)')).code).toBe(0)
    expect((await work('pass')).code).not.toBe(0)
  })

  it('[P6] an interpreter that has grown far is not used again: the next program meets its own limit', async () => {
    const before = await run(HOLD, 1)
    expect(await hold(before, 100)).toBe(200)
    before.dispose()
    const world = await run(HOLD, 1, '    mem_limit: 30m\n')
    expect(await hold(world, 10)).toBe(200)
    expect(await hold(world, 60)).toBe(500)
    expect(world.log.events.find((event) => event.kind === 'process.exit')).toMatchObject({
      code: 137,
      detail: expect.stringContaining('limit of 30 MB'),
    })
    world.dispose()
  })

  it('[C1] [F24] nor after a return to a moment before it grew; and a service outlives a fault that refused it memory', async () => {
    const world = await run(HOLD, 1)
    const checkpoint = world.checkpoint()!
    expect(await hold(world, 100)).toBe(200)
    await world.restore(checkpoint)
    world.apply({ type: 'arm', id: 'small', spec: { type: 'memory_limit', limit: 90 }, scope: { to: 'web' } })
    expect(await hold(world, 60)).toBe(500)
    world.apply({ type: 'clear', id: 'small' })
    expect(await hold(world, 60)).toBe(200)
    world.dispose()
  })

  it('[P6] a thread beyond the limit is refused, with the way out; those that have ended count no more', async () => {
    const ran = await python(`
import threading
end, threads = threading.Event(), []
try:
    while True:
        thread = threading.Thread(target=end.wait)
        thread.start()
        threads.append(thread)
except RuntimeError as error:
    print(len(threads), error)
end.set()
for thread in threads:
    thread.join()
threading.Thread(target=print, args=('one more',)).start()
`)
    expect(ran).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(
        /^5000 can't start new thread: 5,000 run already.*ThreadPoolExecutor.*\none more\n$/,
      ),
    })
  })

  it('[L2] a service reads JSON of a thousand levels, and outlives what is deeper than its stack', async () => {
    const world = await run(`${APP}\n\n@app.post("/")\nasync def take(body: dict) -> str:\n    return "taken"\n`, 1)
    const post = async (levels: number): Promise<unknown> => {
      const id = `levels-${levels}`
      world.apply({
        type: 'http',
        request: {
          id,
          method: 'POST',
          url: 'http://web:8000/',
          headers: [['content-type', 'application/json']],
          body: `{"deep": ${'['.repeat(levels - 1)}${']'.repeat(levels - 1)}}`,
        },
      })
      await world.runUntil(world.now + 1e9)
      return world.log.events.find((event) => event.kind === 'http.response' && event.request === id)
    }
    expect(await post(LIMITS.jsonLevels)).toMatchObject({ status: 200 })
    expect(await post(100_000)).toMatchObject({ status: 400 })
    expect(await post(2)).toMatchObject({ status: 200 })
    world.dispose()
  })
})
