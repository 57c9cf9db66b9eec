import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Process, ProcessFactory, ProcessInput, ProcessSpec, StepResult } from '../../src/contract/process.ts'
import { MemoryBudget } from '../../src/process/memory-budget.ts'
import { StepCache } from '../../src/process/step-cache.ts'

const SPEC: ProcessSpec = {
  name: 'web',
  hostname: 'web',
  ip: '10.0.0.1',
  argv: ['x'],
  env: {},
  cwd: '/app',
  files: { '/app/x': 'a' },
  entropy: [1, 2, 3, 4],
  epoch: 0,
}
const data = (text: string): ProcessInput[] => [{ kind: 'data', fd: 2, bytes: new TextEncoder().encode(text) }]

/**
 * Processes that return everything they have received; an `r` asks them for their entropy. `made` and `stepped` count
 * what has really run.
 */
class Echoes implements ProcessFactory {
  made = 0
  stepped = 0

  create({ files, entropy, left }: ProcessSpec): Process {
    this.made++
    let heard = (left ?? files['/app/x']) as string
    const isByChance = (): boolean => heard.includes('r')
    return {
      step: (now, inputs): StepResult | Promise<StepResult> => {
        this.stepped++
        heard += inputs
          .map((input) => (input.kind === 'data' ? new TextDecoder().decode(input.bytes) : input.kind))
          .join('')
          .replace('r', `r${entropy[0]}`)
        const result: StepResult = {
          outputs: [{ kind: 'stdout', text: heard }],
          deadline: now + 1,
          ...(isByChance() ? {} : { leavesNothingToChance: true }),
        }
        return now % 2 === 0 ? result : Promise.resolve(result)
      },
      // Null after a `p`, which stands for a parked thread.
      checkpoint: () => (heard.endsWith('p') ? null : { heard }),
      restore: (saved) => {
        heard = (saved as { heard: string }).heard
      },
      leave: () => `${heard}|`,
      kill: () => {
        heard = 'killed'
      },
    }
  }
}

describe('[C2] a process that is given what one like it was given before', () => {
  it('is answered without running', async () => {
    const echoes = new Echoes()
    const factory = new StepCache().wrap(echoes, '')
    const run = async (): Promise<unknown[]> => {
      const process = await factory.create({ ...SPEC })
      return [await process.step(0, [{ kind: 'start' }]), await process.step(1, data('b')), process.kill()]
    }
    const first = await run()
    expect(await run()).toEqual(first)
    expect([echoes.made, echoes.stepped]).toEqual([1, 2])
  })

  it('runs from what it was made of, or given, otherwise', async () => {
    const echoes = new Echoes()
    const factory = new StepCache().wrap(echoes, '')
    const said = async (spec: ProcessSpec, now: number, text: string): Promise<unknown> =>
      (await (await factory.create(spec)).step(now, data(text))).outputs
    expect(await said(SPEC, 0, 'b')).toEqual([{ kind: 'stdout', text: 'ab' }])
    expect(await said({ ...SPEC, files: { '/app/x': 'c' } }, 0, 'b')).toEqual([{ kind: 'stdout', text: 'cb' }])
    expect(await said(SPEC, 0, 'd')).toEqual([{ kind: 'stdout', text: 'ad' }])
    await said(SPEC, 2, 'b')
    expect(echoes.stepped).toBe(4)
  })

  it('starts from the image of one that has been there', async () => {
    const echoes = new Echoes()
    const factory = new StepCache().wrap(echoes, '')
    const first = await factory.create(SPEC)
    for (const text of 'bcd') await first.step(0, data(text))
    expect(first.checkpoint()).not.toBeNull()
    const second = await factory.create(SPEC)
    for (const text of 'bcd') await second.step(0, data(text))
    expect((await second.step(0, data('e'))).outputs).toEqual([{ kind: 'stdout', text: 'abcde' }])
    expect(echoes.stepped).toBe(4)
  })

  it('is answered so with another entropy too, until it makes use of it', async () => {
    const echoes = new Echoes()
    const factory = new StepCache().wrap(echoes, '')
    const said = async (seed: number, text: string): Promise<unknown[]> => {
      const process = await factory.create({ ...SPEC, entropy: [seed, 2, 3, 4] })
      const results: unknown[] = []
      for (const letter of text) results.push((await process.step(0, data(letter))).outputs)
      return results.at(-1) as unknown[]
    }
    await said(1, 'bcrd')
    expect(await said(2, 'bc')).toEqual([{ kind: 'stdout', text: 'abc' }])
    expect([echoes.made, echoes.stepped]).toEqual([1, 4])
    expect(await said(2, 'bcrd')).toEqual([{ kind: 'stdout', text: 'abcr2d' }])
    expect(await said(1, 'bcrd')).toEqual([{ kind: 'stdout', text: 'abcr1d' }])
    expect([echoes.made, echoes.stepped]).toEqual([2, 8])
  })

  it('leaves its files to the next one in its container, and runs for that only if the next one has to', async () => {
    const echoes = new Echoes()
    const cache = new StepCache()
    const afterRestart = async (text: string): Promise<unknown> => {
      const factory = cache.wrap(echoes, '')
      const first = await factory.create(SPEC)
      await first.step(0, data('b'))
      const left = first.leave?.()
      first.kill()
      return (await (await factory.create({ ...SPEC, left })).step(0, data(text))).outputs
    }
    expect([await afterRestart('c'), await afterRestart('c'), echoes.made]).toEqual([
      [{ kind: 'stdout', text: 'ab|c' }],
      [{ kind: 'stdout', text: 'ab|c' }],
      2,
    ])
    expect(await afterRestart('d')).toEqual([{ kind: 'stdout', text: 'ab|d' }])
  })

  it('is remembered again after a time with more than there is room for', async () => {
    const echoes = new Echoes()
    const factory = new StepCache(new MemoryBudget(2000)).wrap(echoes, '')
    const [old, other] = [await factory.create(SPEC), await factory.create({ ...SPEC, name: 'other' })]
    await old.step(0, data('b'))
    for (const text of 'bcd') await other.step(0, data(text))
    // The first process was released for the second, and continues.
    for (const text of 'cdefgh') await old.step(0, data(text))
    const before = echoes.stepped
    for (let i = 0; i < 2; i++) await (await factory.create({ ...SPEC, name: 'new' })).step(0, data('b'))
    expect(echoes.stepped).toBe(before + 1)
  })

  it('is not remembered beyond a checkpoint for which there was no room', async () => {
    const echoes = new Echoes()
    const factory = new StepCache(new MemoryBudget(2000)).wrap(echoes, '')
    for (let i = 0; i < 2; i++) {
      const process = await factory.create(SPEC)
      await process.step(0, data('b'))
      process.checkpoint()
      await process.step(0, data('c'))
    }
    expect(echoes.stepped).toBe(3)
  })

  it.each([0, 2000, 9_000_000, undefined])(
    'answers as it would without a memory of others, whatever is done to it, with room for %s bytes',
    async (most) => {
      const command = fc.oneof(
        fc.record({
          do: fc.constant('step' as const),
          text: fc.constantFrom('a', 'b', 'p', 'r'),
          now: fc.integer({ min: 0, max: 1 }),
        }),
        fc.record({ do: fc.constantFrom('checkpoint' as const, 'restore' as const, 'restart' as const) }),
        fc.record({ do: fc.constant('anew' as const), seed: fc.integer({ min: 1, max: 2 }) }),
      )
      await fc.assert(
        fc.property(fc.array(command, { maxLength: 60 }), async (commands) => {
          const plain = new Echoes()
          const factory = new StepCache(new MemoryBudget(most)).wrap(new Echoes(), '')
          let pair = [plain.create(SPEC), await factory.create(SPEC)] as const
          let saved: readonly [unknown, unknown] | null = null
          for (const one of commands) {
            if (one.do === 'step')
              expect(await pair[1].step(one.now, data(one.text))).toEqual(await pair[0].step(one.now, data(one.text)))
            else if (one.do === 'checkpoint') {
              const both = [pair[0].checkpoint(), pair[1].checkpoint()] as const
              // A history can be saved even if the interpreter cannot, but not the other way round.
              if (both[0] !== null) expect(both[1]).not.toBeNull()
              saved = both[0] === null ? null : both
            } else if (one.do === 'restore') {
              if (saved) pair.forEach((process, i) => process.restore(saved![i]))
            } else if (one.do === 'restart') {
              const left = pair.map((process) => structuredClone(process.leave?.()))
              pair.forEach((process) => process.kill())
              pair = [plain.create({ ...SPEC, left: left[0] }), await factory.create({ ...SPEC, left: left[1] })]
              saved = null
            } else if ('seed' in one) {
              const spec: ProcessSpec = { ...SPEC, entropy: [one.seed, 2, 3, 4] }
              pair.forEach((process) => process.kill())
              pair = [plain.create(spec), await factory.create(spec)]
              saved = null
            }
          }
        }),
      )
    },
  )
})

describe('[K30] a process that hibernates', () => {
  const after = async (cache: StepCache, echoes: Echoes, between: () => void): Promise<unknown> => {
    const process = await cache.wrap(echoes, '').create(SPEC)
    for (const text of 'bp') await process.step(0, data(text))
    between()
    return (await process.step(0, data('c'))).outputs
  }

  it('gives up its interpreter, and continues in another one', async () => {
    const [cache, echoes] = [new StepCache(), new Echoes()]
    expect(await after(cache, echoes, () => cache.hibernate())).toEqual([{ kind: 'stdout', text: 'abpc' }])
    expect(echoes.made).toBe(2)
  })

  it('keeps it if the cache had no room for its history', async () => {
    const [cache, echoes] = [new StepCache(new MemoryBudget(1000)), new Echoes()]
    expect(await after(cache, echoes, () => cache.hibernate())).toEqual([{ kind: 'stdout', text: 'abpc' }])
    expect(echoes.made).toBe(1)
  })

  it('keeps it in the middle of a step', async () => {
    const [cache, echoes] = [new StepCache(), new Echoes()]
    const process = await cache.wrap(echoes, '').create(SPEC)
    await process.step(0, data('b'))
    const pending = process.step(1, data('c'))
    cache.hibernate()
    await pending
    expect((await process.step(2, data('d'))).outputs).toEqual([{ kind: 'stdout', text: 'abcd' }])
    expect(echoes.made).toBe(1)
  })
})
