import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunRequest } from '../../src/contract/run.ts'
import type { StoredRun } from '../../src/contract/saved-run.ts'
import { SECOND } from '../../src/lib/time.ts'
import { textOf } from '../process/sandbox.ts'
import { at, runRequest } from './labs.ts'
import { savingRuntime, SavingRun, SERVE_MAIN } from './saved.ts'

/** Prints, once a second, everything that lives outside the interpreter's memory. */
const PROGRAM = `
import asyncio, hashlib, os, random, tempfile, threading, time
import redis  # from an import image, which each engine makes for itself

log = open('log.txt', 'a+b', buffering=0)
twin = os.dup(log.fileno())
deleted = tempfile.TemporaryFile(buffering=0)
null = open('/dev/null', 'w')
os.rename('a.txt', 'away'); os.rename('away', 'a.txt')
listing = os.scandir('.')
next(listing)

async def main():
    reader, writer = await asyncio.open_connection('cache', 6379)
    for i in range(1000):
        await asyncio.sleep(1)
        log.write(b'%d,' % i); deleted.write(b'%d;' % i); null.write('x'); null.flush()
        writer.write(b'INCR count\\r\\n')
        print(
            await reader.readline(), os.lseek(twin, 0, 1), os.pread(deleted.fileno(), 99, 0), os.fstat(deleted.fileno()),
            os.listdir('.'), i > 3 and next(listing, None), os.urandom(2), random.random(), id(object()),
            hashlib.pbkdf2_hmac('sha256', b'a', b'b', 2)[:2], time.process_time(),
        )
        if i == 6:
            threading.Thread(target=time.sleep, args=[2.5]).start()
${SERVE_MAIN}`
const FILES = {
  'compose.yaml': `services:
  cache: {image: "redis:7"}
  web: {build: web, command: uvicorn main:app --log-level warning, depends_on: [cache]}
`,
  'web/main.py': PROGRAM,
  'web/a.txt': '',
  'web/z.txt': '',
}
const say = (id: string) => ({ type: 'eval', process: 'web', id, code: `print('${id}')` }) as const
const scripted = { ...at(2, say('scripted')), step: Number.MAX_SAFE_INTEGER }
const END = 12

const [first, second] = [savingRuntime(), savingRuntime()]
afterAll(() => [first, second].forEach((runtime) => runtime.dispose()))

let original: SavingRun
let request: RunRequest
let hash: string
let early: StoredRun
let moving: StoredRun
let late: StoredRun

beforeAll(async () => {
  const later = at(11, say('later'))
  original = await SavingRun.open(first, runRequest(FILES, { commands: [scripted, later] }))
  await original.reach(3)
  original.run.send(say('live'))
  await original.reach(3.5)
  early = await original.save()
  // The lab runs on while this one is written.
  const saving = original.save()
  await original.reach(6)
  moving = await saving
  await original.reach(8)
  const waiting = original.save()
  await original.reach(10)
  late = await waiting
  hash = await original.hashAt(END)
  request = runRequest(FILES, { commands: [scripted, ...original.summary!.commands.slice(1)] })
})

it('[C5] another engine continues from a checkpoint with the same log, open files and a broker included', async () => {
  expect(textOf(original.events, 'stderr')).toBe('')
  expect(textOf(original.events, 'stdout')).toContain("b':11\\r\\n' 23 b'0;1;2;3;4;5;6;7;8;9;10;'")
  for (const stored of [early, moving, late]) {
    const resumed = await SavingRun.open(second, request, stored)
    const own = await resumed.hashAt(END)
    expect(resumed.refusal).toBeNull()
    expect(resumed.events).toEqual(original.events.slice(stored.saved.events))
    expect(own).toBe(hash)
  }
})

it('[C5] a resumed run saves checkpoints too', async () => {
  const resumed = await SavingRun.open(second, request, early)
  await resumed.reach(5)
  const again = await SavingRun.open(first, request, await resumed.save())
  expect([await again.hashAt(END), again.refusal]).toEqual([hash, null])
})

it('[C5] waits while a thread is parked, and later checkpoints add only what has changed', () => {
  expect(late.saved.now).toBeGreaterThanOrEqual(9.5 * SECOND)
  expect(original.added[1]).toBeLessThan(original.added[0]! / 2)
})

/** Changes the largest part. */
async function spoiled(change: (bytes: Uint8Array<ArrayBuffer>) => Uint8Array<ArrayBuffer>): Promise<StoredRun> {
  const largest = early.parts.reduce((one, other) => (other.size > one.size ? other : one))
  const changed = new Blob([change(new Uint8Array(await largest.arrayBuffer()))])
  return { ...early, parts: early.parts.map((part) => (part === largest ? changed : part)) }
}

it.each<[string, string, () => StoredRun | Promise<StoredRun>]>([
  ['of another build', 'build', () => ({ ...early, saved: { ...early.saved, build: 'another' } })],
  ['with a flipped bit', 'damaged', () => spoiled((bytes) => bytes.with(999, bytes[999]! ^ 1))],
  ['with a truncated part', 'damaged', () => spoiled((bytes) => bytes.slice(0, -1))],
  [
    'without its other parts',
    'damaged',
    () => ({ ...early, saved: { ...early.saved, parts: [early.saved.parts[0]!] } }),
  ],
])('[C5] a checkpoint %s is refused, and the run replays to the same log', async (_name, refusal, make) => {
  const run = await SavingRun.open(second, request, await make())
  await run.hashAt(END)
  expect(run.refusal).toBe(refusal)
  expect(run.events).toEqual(original.events)
})

it.each<[string, (commands: RunRequest['commands']) => Partial<RunRequest>]>([
  ['another seed', () => ({ seed: 2 })],
  ['other files', () => ({ files: { ...FILES, 'web/z.txt': 'z' } })],
  ['a command less', (commands) => ({ commands: commands.slice(0, 1) })],
  ['another command', (commands) => ({ commands: commands.with(1, { ...commands[1]!, command: say('other') }) })],
  ['a command at another step', (commands) => ({ commands: commands.with(1, { ...commands[1]!, step: 0 }) })],
  ['a command more before it', (commands) => ({ commands: commands.toSpliced(2, 0, at(3.2, say('missed'))) })],
])('[C5] a run with %s does not use the checkpoint', async (_name, change) => {
  const run = await SavingRun.open(second, { ...request, ...change(request.commands) }, early)
  await run.hashAt(END)
  expect([run.refusal, run.events[0]!.seq]).toEqual(['run', 0])
})

it('[C5] a storage that refuses fails the checkpoint, but not the run', async () => {
  const run = await SavingRun.open(second, request, early)
  await expect(run.run.save!(() => Promise.reject(new Error('full')), true)).rejects.toThrow('full')
  await run.save()
  expect(await run.hashAt(END)).toBe(hash)
})

it('[C5] takes none while a pipe is open, because its content is not saved', async () => {
  const program = `import asyncio, os\nos.pipe()\nasync def main(): await asyncio.sleep(99)\n${SERVE_MAIN}`
  const run = await SavingRun.open(second, runRequest({ ...FILES, 'web/main.py': program }))
  await run.reach(1)
  const outcome = expect(run.save()).rejects.toThrow('the run has ended')
  // A checkpoint takes fewer turns than these.
  for (let t = 2; t < 60; t++) await run.reach(t)
  await run.run.stop()
  await outcome
})
