import { setImmediate } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { IMAGE } from '../../src/node/system/paths.ts'
import { createProcessFactory } from '../../src/process/factory.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { PyodideProcess } from '../../src/process/pyodide-process.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { TimeTravel } from '../../src/runtime/engine/time-travel.ts'
import { collectGarbage } from '../collect-garbage.ts'
import { image, LIMITS, platform, textOf } from '../process/sandbox.ts'
import { get, runRequest } from './labs.ts'

const EDITS = 50
const COMPOSE = `
services:
  web:
    build: .
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ["8000:8000"]
`

/** The service outgrows its image by far, so the pool discards its interpreter after each edit. */
const version = (edit: number): string => `
from fastapi import FastAPI

app = FastAPI()
bytearray(80_000_000)

@app.get('/')
async def tell():
    print('version ${edit}', flush=True)
`

it('[C6] checkpoints keep no discarded interpreter alive over fifty edits, and can still be restored', async () => {
  const pool = new MachinePool(image, { base: `${IMAGE}/` })
  const discarded: WeakRef<object>[] = []
  // A spy would keep its arguments alive.
  pool.discard = (machine) => {
    discarded.push(new WeakRef(machine.instance.module))
    MachinePool.prototype.discard.call(pool, machine)
  }
  const world = newWorld({
    request: runRequest({ 'compose.yaml': COMPOSE, 'main.py': version(0) }),
    factory: createProcessFactory(pool, platform, { limits: LIMITS }),
  })
  const travel = new TimeTravel(world, () => 0)
  travel.begin()
  await world.boot()
  await world.runUntil(5e9)
  for (let edit = 1; edit <= EDITS; edit++) {
    travel.keep()
    world.apply({ type: 'restart', process: 'web', files: { 'main.py': version(edit) } })
    await world.runUntil(world.now + 5e9)
    if (edit % 5 > 0) continue
    await collectGarbage()
    expect(discarded.filter((module) => module.deref() !== undefined).length).toBe(0)
  }
  expect([discarded.length, travel.count]).toEqual([EDITS, EDITS + 1])

  await travel.goTo({ t: 10e9, commands: world.recorded().slice(0, 1), known: Infinity }, async () => {})
  world.apply(get('again', 'http://web:8000/'))
  await world.runUntil(11e9)
  expect(textOf(world.log.events, 'stdout')).toContain('version 1\n')
  world.dispose()
})

it('[K44] making room collects garbage only after the stacks of waiting threads have ended', async () => {
  const countStacks = (): number => stacks.mock.settledResults.filter(({ type }) => type === 'incomplete').length
  const collect = vi.fn<() => number>(countStacks)
  const pool = new MachinePool(image, { base: `${IMAGE}/`, collectGarbage: collect, turn: setImmediate })
  const machine = await pool.take()
  const stacks = vi.spyOn(machine.instance.module as unknown as { promisingApply(): Promise<void> }, 'promisingApply')
  const argv = ['python', '-c', 'import threading; threading.Thread(target=threading.Event().wait).start()']
  const spec = { name: 'a', hostname: 'a', ip: '10.0.0.1', argv, cwd: '/app', env: {}, files: {}, epoch: 0 }
  const process = new PyodideProcess(machine, pool, platform, { ...spec, entropy: [1, 2, 3, 4] }, { limits: LIMITS })
  await process.step(0, [{ kind: 'start' }])
  process.kill()
  await setImmediate()
  expect(countStacks()).toBeGreaterThan(0)
  await pool.makeRoom(Infinity)
  expect(collect).toHaveBeenCalledOnce()
  expect(collect).toHaveReturnedWith(0)
})
