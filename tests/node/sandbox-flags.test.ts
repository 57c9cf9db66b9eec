import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { SHORT_LIVED_FLAGS, FLAGS } from '../../src/node/sandbox/permissions.ts'

it('this Node knows the flags that save the sandbox compiling', () => {
  expect(FLAGS).toContain('--no-wasm-inlining-call-indirect')
  const { status, stderr } = spawnSync(process.execPath, [...FLAGS, ...SHORT_LIVED_FLAGS, '-e', 'process.exit(7)'], {
    encoding: 'utf8',
  })
  expect([status, stderr]).toEqual([7, ''])
})

it.each(['24.16.0', '26.2.0'])(
  'on Node %s, which cannot drop a permission, the sandbox starts read-only',
  (version) => {
    const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' }); delete process.permission?.drop`
    function output(flags: string[], file: string, code: string): string {
      const address = new URL(`../../src/node/sandbox/${file}`, import.meta.url)
      const program = `${pretend}; const loaded = await import(${JSON.stringify(address)}); ${code}`
      const { stdout, stderr } = spawnSync(process.execPath, [...flags, '-e', program], { encoding: 'utf8' })
      expect(stderr).toBe('')
      return stdout
    }
    const flags = JSON.parse(output([], 'permissions.ts', 'console.log(JSON.stringify(loaded.FLAGS))')) as string[]
    expect(flags.join(' ')).not.toContain('--allow-fs-write')
    // Node 24.16 runs no check without this flag, but the Node that stands in for it here does not need it.
    const jspi = '--experimental-wasm-jspi'
    expect(flags.includes(jspi)).toBe(version.startsWith('24.'))
    const others = flags.filter((flag) => flag !== jspi)
    expect(output(others, 'enter-sandbox.ts', 'loaded.dropProgramAccess(); console.log("started")')).toBe('started\n')
  },
)

it('[P91] a sandbox frees a discarded interpreter before it makes another', { timeout: 120_000 }, () => {
  const address = new URL('../../src/node/sandbox/enter-sandbox.ts', import.meta.url)
  const program = `
    const { pool } = await (await import(${JSON.stringify(address)})).enterSandbox(() => {})
    async function discardOne() {
      const machine = await pool.take()
      pool.discard(machine)
      return new WeakRef(machine.instance.module)
    }
    // The loader remembers its first interpreter and its last one.
    await pool.take()
    await pool.prepare(2)
    await pool.take()
    const discarded = await discardOne()
    await new Promise(setImmediate)
    await pool.take()
    process.exit(discarded.deref() === undefined ? 7 : 1)`
  const { status, stderr } = spawnSync(process.execPath, [...FLAGS, '-e', program], { encoding: 'utf8' })
  expect([status, stderr]).toEqual([7, ''])
})
