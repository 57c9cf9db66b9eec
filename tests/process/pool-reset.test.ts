import { expect, it } from 'vitest'
import type { ProcessSpec } from '../../src/contract/process.ts'
import { sha256 } from '../../src/node/system/files.ts'
import { PyodideProcess } from '../../src/process/pyodide-process.ts'
import { fingerprint } from '../../src/process/snapshot-extension.ts'
import { findEndOfUsed } from '../../src/process/used-memory.ts'
import { collectGarbage } from '../collect-garbage.ts'
import { factory, LIMITS, newPool, platform, pool, python } from './sandbox.ts'

it('[P5] a start takes an interpreter that needs no reset, and the used one is reset ahead of the next start', async () => {
  // The shared pool has the used interpreters of other tests.
  const own = newPool()
  await own.prepare(2)
  const used = await own.take()
  const clean = fingerprint(used.instance, own.snapshot!)
  used.instance.py.runPython('secret = "left behind"')
  own.give(used)
  expect((await own.take()) === used).toBe(false)
  expect(fingerprint(used.instance, own.snapshot!)).not.toBe(clean)

  expect([own.resetOne(), own.resetOne()]).toEqual([true, false])
  expect(fingerprint(used.instance, own.snapshot!)).toBe(clean)
  expect((await own.take()) === used).toBe(true)
})

it('[P5] a reset reaches all that a program has written, also in memory that it has freed', async () => {
  const machine = await pool.take()
  const { module, py } = machine.instance
  const clean = sha256(module.HEAPU8)
  const end = findEndOfUsed(machine.instance)
  py.runPython("secrets = [b'secret' * 100_000 for _ in range(10)]; del secrets")
  expect(findEndOfUsed(machine.instance)).toBeGreaterThan(end)
  expect(findEndOfUsed(machine.instance)).toBeLessThan(module.HEAPU8.length)
  pool.give(machine)
  while (pool.resetOne());
  expect(sha256(module.HEAPU8)).toBe(clean)
})

const LOOK = `
import os
for folder in ('/', '/dev', '/dev/shm', '/proc'):
    print(os.listdir(folder), os.stat(folder).st_mode)
print(open('/dev/null').read(), os.stat('/dev/null').st_mode, os.fstat(0).st_mode, os.fstat(2).st_mode)
print(os.read(os.open('/dev/urandom', os.O_RDONLY), 4), os.urandom(4))
`

it.each([
  "open('/dev/shm/secret', 'w').close()",
  "open('/dev/secret', 'w').close()",
  "open('/proc/secret', 'w').close()",
  "os.remove('/dev/null'); open('/dev/null', 'w').write('secret')",
  "os.chmod('/', 0o711); os.chmod('/dev/null', 0o700)",
  "os.dup2(os.open('/tmp/out', os.O_WRONLY | os.O_CREAT), 1)",
  'os.close(0); os.close(2)',
  "os.read(os.open('/dev/random', os.O_RDONLY), 44)",
])('[P5] the next process finds no trace of %s', async (code) => {
  const before = await python(LOOK)
  expect(before).toMatchObject({ code: 0, stderr: '' })
  // Which of the idle interpreters comes next is not known, so all of them are used.
  const times = [1, 2, 3]
  await Promise.all(times.map(() => python(`import os; ${code}`)))
  expect(await Promise.all(times.map(() => python(LOOK)))).toEqual(times.map(() => before))
})

const spec = (code: string): ProcessSpec => ({
  name: 'program',
  hostname: 'program',
  ip: '10.0.0.1',
  argv: ['python', '-c', code],
  cwd: '/app',
  env: {},
  files: {},
  entropy: [1, 2, 3, 4],
  epoch: 0,
})

it('[P5] a pooled interpreter does not keep its earlier processes alive', async () => {
  const ended: WeakRef<object>[] = []
  for (let i = 0; i < 4; i++) {
    const process = await factory.create(spec('print(1)'))
    await process.step(0, [{ kind: 'start' }])
    process.kill()
    ended.push(new WeakRef(process))
  }
  await collectGarbage()
  // The latest process is kept until the next one takes its place.
  expect(ended.slice(0, -1).map((process) => process.deref() !== undefined)).toEqual([false, false, false])
})

it('[P5] an interpreter that is too large to reuse is freed, although a thread was waiting in it', async () => {
  const code = `
import threading
large = bytearray(100_000_000)
threading.Thread(target=threading.Event().wait).start()
threading.Event().wait()
`
  const runOne = async (): Promise<WeakRef<object>> => {
    const machine = await pool.take()
    const process = new PyodideProcess(machine, pool, platform, spec(code), { limits: LIMITS })
    await process.step(0, [{ kind: 'start' }])
    expect(process.hasCheckpoint()).toBe(false)
    process.kill()
    return new WeakRef(machine.instance)
  }
  const ended = [await runOne(), await runOne(), await runOne()]
  await collectGarbage()
  expect(ended.slice(0, -1).map((instance) => instance.deref() !== undefined)).toEqual([false, false])
})

it('[P5] a service with a database has room to work without outgrowing its interpreter', async () => {
  const own = newPool()
  const machine = await own.takeWith('database')
  const size = machine.instance.module.HEAPU8.length
  machine.instance.py.runPython('kept = bytearray(16 * 1024 * 1024)')
  expect(machine.instance.module.HEAPU8.length).toBe(size)
  own.give(machine)
  expect((await own.takeWith('database')) === machine).toBe(true)
})
