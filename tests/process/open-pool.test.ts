import { expect, it } from 'vitest'
import { openPool } from '../../src/process/open-pool.ts'
import { readSnapshot } from '../../src/process/memory-image.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { readImage } from '../../src/process/read-image.ts'
import { fileURLToPath } from 'node:url'
import { withholdPieces } from './withhold-pieces.ts'

const folder = fileURLToPath(new URL('../../public/sandbox', import.meta.url))

it('a snapshot of another build is noticed, and this engine makes its own', async () => {
  const image = await readImage(folder)
  const shipped = image.snapshot!
  image.snapshot = shipped.slice()
  readSnapshot(image.snapshot).head[20]! ^= 0xff // the build id
  let cold = 0
  expect(
    (
      await openPool(image, {
        base: `${folder}/`,
        onColdBoot: () => {
          cold++
        },
      })
    ).fit,
  ).toBe('made')
  expect(cold).toBe(1)
  // The shipped snapshot was made with the same engine and inputs, so the bytes must be equal.
  expect(Buffer.compare(image.snapshot!, shipped)).toBe(0)
}, 60_000)

it('a snapshot is warmed up before the archives are here: they come when the engine is ready', async () => {
  const image = await readImage(folder)
  withholdPieces(image, { neverArrive: true })
  expect((await openPool(image, { base: `${folder}/`, onColdBoot() {} })).fit).toBe('fits')
}, 60_000)

it('a snapshot whose native calls trap is noticed; where none can be made, starts are cold', async () => {
  const image = await readImage(folder)
  // Without its extension, pydantic's part of the function table is empty. So the snapshot does not fit, as in an
  // engine with another layout of the table.
  image.libs = new Map([...image.libs].filter(([path]) => !path.endsWith('.so')))
  expect((await openPool(image, { base: `${folder}/`, onColdBoot() {} })).fit).toBe('cold')
}, 60_000)

it('an interpreter that works shows that it is alive', async () => {
  let signs = 0
  const { pool } = await openPool(await readImage(folder), {
    base: `${folder}/`,
    onColdBoot() {},
    onWork: () => {
      signs++
    },
  })
  const { instance } = await pool.take()
  const before = signs
  instance.py.runPython('for i in range(1_000_000): pass')
  expect(signs).toBeGreaterThan(before)
}, 60_000)

it('two interpreters are made while the memory is still on its way', async () => {
  const image = await readImage(folder)
  const arriving = Promise.withResolvers<void>()
  const two = Promise.withResolvers<void>()
  const { createPyodideModule } = image
  let made = 0
  image.arriving = arriving.promise
  image.createPyodideModule = async (settings) => {
    const module = await createPyodideModule(settings)
    if (++made === 2) two.resolve()
    return module
  }
  const opened = openPool(image, { base: `${folder}/`, onColdBoot() {} })
  await two.promise
  arriving.resolve()
  const { pool, fit } = await opened
  expect(fit).toBe('fits')
  const machines = [await pool.take(), await pool.take()]
  expect(made).toBe(2)
  expect(machines.map(({ instance }) => instance.py.runPython('1 + 1'))).toEqual([2, 2])
}, 60_000)

it('makes no spare interpreter once it has made as many as it may', async () => {
  const pool = new MachinePool(await readImage(folder), { base: `${folder}/` })
  await pool.take()
  await pool.prepare(3, 2)
  expect(pool.take()).not.toBeInstanceOf(Promise)
  const third = pool.take()
  expect(third).toBeInstanceOf(Promise)
  await third
}, 60_000)
