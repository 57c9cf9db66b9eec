import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Ours } from './redis-ours.ts'
import { Real, realRedis } from './redis-real.ts'
import { AROUND_SCRIPTS, SCRIPTS } from './redis-scripts.ts'

const evalOf = (script: string): string[] => ['eval', script, '1', 'key', 'one', '2']
const COMMANDS = [...SCRIPTS.flatMap((script) => [['flushall'], evalOf(script), ['dbsize']]), ...AROUND_SCRIPTS]

function answersOf(commands: string[][]) {
  const client = new Ours().connect()
  return commands.map((command) => client.ask(...command))
}

const linesOf = (commands: string[][], answers: unknown[]): string[] =>
  commands.flatMap((command, i) =>
    ['hello', 'flushall'].includes(command[0]!) || (command[0] === 'dbsize' && answers[i] === 0)
      ? []
      : `${command.join(' ').replaceAll('\n', '\\n')}\n  ${JSON.stringify(answers[i])}`,
  )

const run = (script: string, ...args: string[]) => new Ours().connect().ask('eval', script, 0, ...args)

describe('[B7] Lua scripts', () => {
  it('are answered as recorded from a real Redis', async () => {
    await expect(`${linesOf(COMMANDS, answersOf(COMMANDS)).join('\n')}\n`).toMatchFileSnapshot('redis-scripts.txt')
  })

  it.skipIf(realRedis() === null).each(['2', '3'])('are answered like the real Redis, in RESP%s', async (resp) => {
    // Redis hashes keys of 32 bytes or more in its own way, which changes their order. These are shorter.
    const stringUnit = fc.constantFrom(...'ab/"\\\n\0\x7fé')
    const json = await fc.sample(fc.json({ maxDepth: 3, stringUnit }), { seed: 1, numRuns: 200 })
    const commands = [
      ['hello', resp],
      ...COMMANDS,
      ...json.map((text) => [
        'eval',
        'local value = cjson.decode(ARGV[1]) return {cjson.encode(value), cmsgpack.pack(value)}',
        '0',
        Buffer.from(text).toString('latin1'),
      ]),
    ]
    const real = await Real.start()
    const theirs = await real.answers(commands).finally(() => real.stop())
    const [ours, expected] = [linesOf(commands, answersOf(commands)), linesOf(commands, theirs)]
    expect(expected.flatMap((line, i) => (line === ours[i] ? [] : [{ real: line, ours: ours[i] }]))).toEqual([])
  })

  it('get a response to any input of their decoders', async () => {
    const client = new Ours().connect()
    const script =
      'pcall(cjson.decode, ARGV[1]) pcall(cmsgpack.unpack, ARGV[1]) pcall(struct.unpack, ARGV[1], ARGV[1]) return 1'
    const texts = fc.oneof(
      fc.string({ unit: fc.constantFrom(...'[]{}",:\\ud81-e. ci') }),
      fc.uint8Array().map((bytes) => String.fromCharCode(...bytes)),
    )
    await fc.assert(
      fc.property(texts, (text) => client.ask('eval', script, 0, text) === 1),
      { seed: 1, numRuns: 300 },
    )
  })

  it.each([
    'while true do pcall(function() while true do end end) end',
    'coroutine.wrap(function() while true do end end)()',
    "local pair = {('x'):rep(1e4)} for i = 1, 60 do pair = {pair, pair} end return pair",
  ])('are stopped if they never end, and keep what they wrote: %s', (script) => {
    const ours = new Ours()
    const client = ours.connect()
    expect(client.ask('eval', `redis.call('set', 'begun', 1) ${script}`, 0)).toEqual({
      error: expect.stringContaining('was stopped after 50 million instructions') as string,
    })
    expect(ours.problems).toEqual([expect.stringContaining('Look for an endless loop')])
    expect(client.ask('eval', "return redis.call('get', 'begun')", 0)).toBe('1')
  })

  it('have limited memory', () => {
    expect(run("local text = 'x' while true do text = text .. text end")).toEqual({
      error: expect.stringContaining('not enough memory') as string,
    })
    expect(run('return 1')).toBe(1)
  })

  it('have nothing that reaches files, clocks or processes', () => {
    const names = run(
      "local all = {} for name in pairs(_G) do all[#all + 1] = name end table.sort(all) return table.concat(all, ' ')",
    )
    expect(names).toBe(
      'ARGV KEYS _G _VERSION assert bit cjson cmsgpack collectgarbage coroutine error gcinfo getfenv getmetatable ipairs load loadstring ' +
        'math next pairs pcall rawequal rawget rawset redis select setfenv setmetatable string struct table tonumber tostring type unpack xpcall',
    )
  })

  it('leave nothing behind in the interpreter, so that a checkpoint repeats them', () => {
    const ours = new Ours()
    const client = ours.connect()
    const sha = client.ask(
      'script',
      'load',
      "return {math.random(1e9), tostring({}), gcinfo(), ('a'):upper()}",
    ) as string
    const checkpoint = ours.checkpoint()
    const first = client.ask('evalsha', sha, 0)
    expect(client.ask('evalsha', sha, 0)).not.toEqual(first)
    run("string.upper = nil rawset(_G, 'left', ('x'):rep(1e5))")
    ours.restore(checkpoint)
    expect(client.ask('evalsha', sha, 0)).toEqual(first)
  })

  it('wake those who wait only at their end, and meet the faults of the broker', () => {
    const ours = new Ours()
    const [waiter, client] = [ours.connect(), ours.connect()]
    waiter.send('blpop', 'jobs', 0)
    const push = "redis.call('rpush', 'jobs', 'a') return redis.call('llen', 'jobs')"
    expect([client.ask('eval', push, 0), waiter.read()]).toEqual([1, ['jobs', 'a']])
    ours.arm('full', { type: 'full_queue' })
    expect(client.ask('eval', push, 0)).toEqual({ error: expect.stringMatching(/^OOM/) as string })
  })
})
