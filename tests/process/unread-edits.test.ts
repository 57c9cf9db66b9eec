import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../src/contract/files.ts'
import type { Process, ProcessFactory, ProcessInput, ProcessSpec, StepResult } from '../../src/contract/process.ts'
import { createProcessFactory, describeStart } from '../../src/process/factory.ts'
import { StepCache } from '../../src/process/step-cache.ts'
import { UnreadEdits } from '../../src/process/unread-edits.ts'
import { LIMITS, platform, pool } from './sandbox.ts'

const specOf = (files: Files, argv = ['x']): ProcessSpec => ({
  name: 'web',
  hostname: 'web',
  ip: '10.0.0.1',
  argv,
  env: {},
  cwd: '/app',
  files,
  entropy: [1, 2, 3, 4],
  epoch: 0,
})
const filesOf = (a: number, b: number): Files => ({ 'a.py': `a${a}`, 'b.py': `b${b}` })
const ask = (name: string): ProcessInput[] => [{ kind: 'data', fd: 2, bytes: new TextEncoder().encode(name) }]

/** Processes that read the file that they are told to, and print all that they have read. */
class Readers implements ProcessFactory {
  stepped = 0

  create(spec: ProcessSpec): Process {
    const left = spec.left as { files: Files; heard: string } | undefined
    const files = left?.files ?? spec.files
    let heard = left?.heard ?? ''
    return {
      step: (_now, [input]) => {
        this.stepped++
        const path = input?.kind === 'data' ? new TextDecoder().decode(input.bytes) : ''
        heard += (files[path] as string | undefined) ?? '-'
        return { outputs: [{ kind: 'stdout', text: heard }], deadline: null, read: [path] }
      },
      checkpoint: () => ({ heard }),
      restore: (saved) => void ({ heard } = saved as { heard: string }),
      leave: () => ({ files, heard }),
      kill: () => void (heard = 'killed'),
    }
  }
}

const textOf = ({ outputs }: StepResult): string =>
  outputs.map((output) => (output.kind === 'stdout' ? output.text : '')).join('')

/** Returns a function that makes the factory of a new world. */
function openWorlds(real: ProcessFactory, start: (spec: ProcessSpec) => string | null = () => '') {
  const [cache, edits] = [new StepCache(), new UnreadEdits(start)]
  return () => edits.wrap(cache.wrap(real, ''))
}

async function read(factory: ProcessFactory, spec: ProcessSpec, ...paths: string[]): Promise<string> {
  const process = await factory.create(spec)
  let text = ''
  for (const path of paths) text = textOf(await process.step(0, ask(path)))
  process.kill()
  return text
}

describe('[G150] after an edit, a program', () => {
  it('does not run again if it has never read the file', async () => {
    const readers = new Readers()
    const world = openWorlds(readers)
    for (const b of [1, 2, 3]) expect(await read(world(), specOf(filesOf(1, b)), 'a.py', '')).toBe('a1-')
    expect(readers.stepped).toBe(2)
  })

  it('runs again if it has read the file', async () => {
    const world = openWorlds(new Readers())
    for (const a of [1, 2]) expect(await read(world(), specOf(filesOf(a, 1)), 'a.py')).toBe(`a${a}`)
  })

  it('sees the edit if it reads the file for the first time', async () => {
    const world = openWorlds(new Readers())
    await read(world(), specOf(filesOf(1, 1)), 'a.py')
    expect(await read(world(), specOf(filesOf(1, 2)), 'a.py', 'b.py', 'a.py')).toBe('a1b2a1')
  })

  it.each([({ files }: ProcessSpec) => JSON.stringify(files), () => null])(
    'runs again if it may start differently',
    async (start) => {
      const readers = new Readers()
      const world = openWorlds(readers, start)
      for (const b of [1, 2]) await read(world(), specOf(filesOf(1, b)), 'a.py')
      expect(readers.stepped).toBe(2)
    },
  )

  it('does what it would do without a cache, whatever is done to it', async () => {
    const version = fc.integer({ min: 1, max: 2 })
    const command = fc.oneof(
      { weight: 3, arbitrary: fc.constantFrom('a.py', 'a.py', 'b.py', '').map((path) => ({ path })) },
      { weight: 2, arbitrary: fc.constantFrom('checkpoint', 'restore', 'revive', 'restart', 'next program') },
      { weight: 1, arbitrary: fc.tuple(version, version) },
    )
    await fc.assert(
      fc.asyncProperty(fc.array(command, { maxLength: 40, size: 'max' }), async (commands) => {
        const factories = [new Readers(), openWorlds(new Readers())()]
        let specs = factories.map(() => specOf(filesOf(1, 1)))
        let pair: Process[] = []
        let saved: { specs: ProcessSpec[]; images: unknown[] } | null = null
        const start = async (next: ProcessSpec[]): Promise<void> => {
          for (const process of pair) process.kill()
          specs = next
          pair = await Promise.all(factories.map(async (factory, i) => factory.create(specs[i]!)))
        }
        await start(specs)
        for (const one of commands) {
          if (Array.isArray(one)) await start(specs.map(() => specOf(filesOf(...one))))
          else if (typeof one === 'object')
            expect(await pair[1]!.step(0, ask(one.path))).toEqual(await pair[0]!.step(0, ask(one.path)))
          else if (one === 'checkpoint') saved = { specs, images: pair.map((process) => process.checkpoint()) }
          else if (one === 'restart' || one === 'next program') {
            const spec = specOf({}, one === 'restart' ? specs[0]!.argv : ['y'])
            await start(pair.map((process) => ({ ...spec, left: structuredClone(process.leave!()) })))
          } else if (saved) {
            if (one === 'revive' || saved.specs !== specs) await start(saved.specs)
            for (const [i, process] of pair.entries()) process.restore(saved.images[i])
          }
        }
      }),
      { numRuns: 1000, seed: 1 },
    )
  })
})

describe('[G150] a Python program', () => {
  const real = createProcessFactory(pool, platform, { limits: LIMITS, tellsReads: true })
  const programOf = (main: string, other = 'x = 1'): ProcessSpec =>
    specOf({ '/app/main.py': main, '/app/lib/other.py': other }, ['python', 'main.py'])

  it.each([
    ['import lib.other', true],
    ['open("lib/other.py")', true],
    ['os.stat("lib/other.py")', true],
    ['os.symlink("lib/other.py", "link"); open("link")', true],
    ['os.rename("lib/other.py", "moved.txt")', true],
    ['os.rename("lib", "moved")', true],
    ['os.truncate("lib/other.py", 1)', true],
    ['os.listdir("lib"); import lib', false],
  ])('tells whether %s reads a file', async (code, isRead) => {
    const process = await real.create(programOf(`import os\n${code}`))
    const { read: paths = [] } = await process.step(0, [{ kind: 'start' }])
    process.kill()
    expect(paths).toContain('/app/main.py')
    expect(paths.includes('/app/lib/other.py')).toBe(isRead)
  })

  it('starts differently if an unread file needs another image, or reads the clock', () => {
    const startWith = (other: string) => describeStart(pool, { ...programOf('', other), differs: true })
    expect(startWith('x = 2')).toBe(startWith('x = 1'))
    for (const other of ['import sqlmodel', 'time.monotonic()']) expect(startWith(other)).not.toBe(startWith('x = 1'))
  })

  it('always gets its own files under a shell', () => {
    expect(describeStart(pool, { ...programOf(''), argv: ['sh', '-c', 'cat lib/other.py'] })).toBeNull()
  })
})
