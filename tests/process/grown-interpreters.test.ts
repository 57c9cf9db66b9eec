import { describe, expect, it } from 'vitest'
import type { ProcessInput, ProcessSpec } from '../../src/contract/process.ts'
import { sha256 } from '../../src/node/system/files.ts'
import { IMAGE } from '../../src/node/system/paths.ts'
import type { Machine } from '../../src/process/machine.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { PyodideProcess } from '../../src/process/pyodide-process.ts'
import { image, LIMITS, platform } from './sandbox.ts'

const MIB = 2 ** 20

/** Holds each number of megabytes in turn, a second apart, and says where it ran out of memory. */
const holding = (...megabytes: number[]): ProcessSpec => ({
  name: 'program',
  hostname: 'program',
  ip: '10.0.0.1',
  argv: ['python', 'main.py'],
  cwd: '/app',
  env: {},
  files: {
    '/app/main.py': `
import asyncio, random
held = []
# Otherwise each copy would get its own seed.
random.random()

async def main():
    for megabytes in [${megabytes.join()}]:
        try:
            while len(held) < megabytes:
                held.append(b'x' * 2**20)
        except MemoryError:
            print('refused', len(held), id(held[-1]), flush=True)
        await asyncio.sleep(1)

asyncio.run(main())
`,
  },
  entropy: [1, 2, 3, 4],
  epoch: 0,
})

const START: ProcessInput = { kind: 'start' }
const limit = (megabytes: number): ProcessInput => ({ kind: 'limit', memory: megabytes * MIB, disk: null })
const bytesOf = ({ instance }: Machine): number => instance.module.HEAPU8.length
const contentOf = ({ instance }: Machine): string => sha256(instance.module.HEAPU8.subarray(0, instance.heap.size))

function openPool() {
  const pool = new MachinePool(image, { base: `${IMAGE}/` })
  const start = async (spec: ProcessSpec) => {
    const machine = await pool.takeWith('first')
    return { machine, process: new PyodideProcess(machine, pool, platform, spec, { limits: LIMITS }) }
  }
  /** Leaves an interpreter in the pool whose program has held this much. */
  const grow = async (megabytes: number): Promise<Machine> => {
    const { machine, process } = await start(holding(megabytes))
    await process.step(0, [START])
    process.kill()
    return machine
  }
  return { pool, start, grow }
}

async function print(process: PyodideProcess, second: number, ...inputs: ProcessInput[]): Promise<string> {
  const { outputs } = await process.step(second * 1.1e9, inputs)
  return outputs.map((output) => ('text' in output ? output.text : '')).join('')
}

describe('[P90] an interpreter whose memory has grown', { timeout: 60_000 }, () => {
  it.each([
    ['below its initial memory', [limit(30)], []],
    ['that it reaches by growing', [limit(85)], []],
    ['that is set when it has grown beyond it', [], [limit(30)]],
  ])('is used again, and a program meets a limit %s at the same point', async (_which, early, late) => {
    const { start, grow } = openPool()
    const run = async () => {
      const { machine, process } = await start(holding(35, 200))
      const text = (await print(process, 0, ...early, START)) + (await print(process, 1, ...late))
      process.kill()
      return { machine, text }
    }
    const before = await run()
    expect(before.text).toMatch(/^refused \d+ \d+\n/)
    await grow(50)
    expect(bytesOf(before.machine)).toBe(108 * MIB)
    const after = await run()
    expect([after.machine === before.machine, after.text]).toEqual([true, before.text])
  })

  it('is discarded if it has grown by more than half', async () => {
    const { pool, grow } = openPool()
    const grown = await grow(70)
    expect((await pool.takeWith('first')) === grown).toBe(false)
  })

  it('is left for a program of its size, while one that is nearer to the image is idle', async () => {
    const { pool, grow } = openPool()
    const grown = await grow(50)
    await pool.prepare(2)
    expect((await pool.takeWith('first')) === grown).toBe(false)
    await pool.takeWith('database')
    expect((await pool.takeWith('database')) === grown).toBe(true)
  })

  it('takes back a checkpoint from before it grew, and the limit with it', async () => {
    const { process } = await openPool().start(holding(50))
    const checkpoint = process.checkpoint()
    const refused = await print(process, 0, limit(80), START)
    expect(refused).toContain('refused')
    process.restore(checkpoint)
    expect([await print(process, 0, START), process.takesBack(checkpoint)]).toEqual(['', true])
    process.restore(checkpoint)
    expect(await print(process, 0, limit(80), START)).toBe(refused)
  })

  it('becomes an exact copy of a smaller parent', async () => {
    const { start, grow } = openPool()
    const parent = await start(holding(35))
    await print(parent.process, 0, START)
    const grown = await grow(50)
    const child = await start(holding(50))
    await print(child.process, 0, START)
    expect([child.machine === grown, child.process.becomeCopyOf(parent.process)]).toEqual([true, 'copied'])
    expect([child.machine.instance.heap.size, bytesOf(child.machine)]).toEqual([90 * MIB, 108 * MIB])
    expect(contentOf(child.machine)).toBe(contentOf(parent.machine))
    expect(grown.instance.module.HEAPU8.subarray(90 * MIB).some(Boolean)).toBe(false)
  })
})
