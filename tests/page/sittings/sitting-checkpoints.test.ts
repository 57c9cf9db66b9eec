import { expect, it, vi } from 'vitest'
import type { SandboxRuntime } from '../../../src/contract/runtime.ts'
import type { Refusal, StoredRun } from '../../../src/contract/saved-run.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { CheckpointStorage } from '../../../src/page/sittings/stores/ports.ts'
import { quiz } from '../../course/sitting/quiz.ts'
import { fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser } from '../fakes.ts'

const lesson = await quiz()
const LINE = '{"task": 0, "ok": true, "message": "fine"}\n'

function fakeStorage() {
  const state = { head: null as unknown, parts: new Map<string, Blob>(), commits: 0, isFull: false, isBlocked: false }
  const storage: CheckpointStorage = {
    async put(_sitting, name, part) {
      if (state.isFull) throw new Error('the quota is exceeded')
      state.parts.set(name, part)
    },
    async commit(_sitting, head, names) {
      for (const name of state.parts.keys()) if (!names.includes(name)) state.parts.delete(name)
      Object.assign(state, { head, commits: state.commits + 1 })
    },
    async read() {
      if (state.isBlocked) throw new Error('access is denied')
      return state.head === null ? null : { head: state.head, parts: new Map(state.parts) }
    },
    remove: async () => void Object.assign(state, { head: null, parts: new Map() }),
  }
  return Object.assign(state, { storage })
}

/** A browser whose lab prints a line whenever the test moves its clock, and saves that moment. */
function candidate() {
  const browser = fakeBrowser()
  const stored = fakeStorage()
  async function tab(refusal: Refusal | null = null) {
    const fake = fakeRuntime()
    const given: (StoredRun | undefined)[] = []
    const afresh: boolean[] = []
    let [now, events] = [0, 0]
    const runtime: SandboxRuntime = {
      ...fake,
      async start(request, listener, world, from) {
        const run = await fake.start(request, listener, world)
        given.push(from)
        if (from) listener.resumed!(refusal)
        fake.last().returned((events = from && refusal === null ? from.saved.events : 0))
        return {
          ...run,
          async save(keep, isFirst) {
            await keep(afresh.push(isFirst), new Blob(['opaque']))
            return { build: '', now, events, parts: [afresh.length] }
          },
        }
      },
    }
    const { ports, timers, end } = browser.tab(fake)
    const app = createStores(
      { cards: [], loadLesson: async () => lesson },
      { ...ports, runtime, readLab, checkpoints: async () => stored.storage },
    )
    const latest = (await app.latestSitting(lesson, false))!
    if (latest.status() === 'none') latest.begin(1)
    const stores = await latest.open()
    const started = (runs: number) => vi.waitFor(() => expect(fake.runs[runs - 1]?.paces).not.toHaveLength(0))
    await started(1)
    const moveTo = (seconds: number, isPaused = false): void => {
      now = seconds * SECOND
      events++
      fake.last().emit({ kind: 'stdout', t: now, process: 'outside', text: LINE })
      fake.last().clock(now, isPaused ? { mode: 'paused' } : { mode: 'paced', speed: 1 })
    }
    const runTo = (seconds: number, isPaused = false): void => {
      moveTo(seconds, isPaused)
      timers.pass(500)
    }
    const saveAt = async (seconds: number): Promise<void> => {
      const { commits } = stored
      runTo(seconds)
      await vi.waitFor(() => expect(stored.commits).toBe(commits + 1))
    }
    const state = () => stores.sitting!.getState()
    const times = () => stores.run.getState().events.map(({ t }) => t / SECOND)
    return { ...stores, latest, fake, given, afresh, started, moveTo, runTo, saveAt, state, times, kill: end }
  }
  return { tab, stored, browser }
}

/** The tab was closed at 4:10, with checkpoints of 3:00 and 4:00. */
async function closed() {
  const who = candidate()
  const first = await who.tab()
  first.runTo(1)
  await first.saveAt(180)
  first.runTo(200)
  await first.saveAt(240)
  first.runTo(250)
  first.kill()
  return { ...who, first }
}

it('[Z13] stores a checkpoint each minute, and a reopened sitting continues from it with its whole log', async () => {
  const { first, tab, stored } = await closed()
  expect([first.afresh, stored.parts.size]).toEqual([[true, false], 3])
  const second = await tab()
  expect([second.given[0]?.saved.now, await second.given[0]?.parts[0]?.text()]).toEqual([240 * SECOND, 'opaque'])
  expect(second.state()).toMatchObject({ phase: 'catching-up', replaying: '', goal: 250 * SECOND })
  second.runTo(250)
  await second.saveAt(300)
  second.kill()
  expect((await tab()).times()).toEqual([1, 180, 200, 240, 250, 300])
})

type Closed = Awaited<ReturnType<typeof closed>>
const firstOfLog = ({ stored }: Closed): string => [...stored.parts.keys()].find((name) => name.includes('log'))!

it.each<[string, (who: Closed) => unknown, Refusal | null, string]>([
  ['no checkpoint', ({ stored }) => stored.storage.remove(''), null, 'has no checkpoint'],
  ['a blocked storage', ({ stored }) => (stored.isBlocked = true), null, 'does not let the page read'],
  ['an unknown head', ({ stored }) => (stored.head = { version: 9 }), null, 'cannot be used'],
  ['a missing part', (who) => who.stored.parts.delete(firstOfLog(who)), null, 'cannot be used'],
  [
    'a truncated log',
    (who) => who.stored.parts.set(firstOfLog(who), who.stored.parts.get(firstOfLog(who))!.slice(0, -3)),
    null,
    'cannot be used',
  ],
  [
    'a checkpoint ahead of the clock',
    ({ browser: { sittings } }) => {
      const name = `${lesson.id}:clock`
      sittings.set(name, JSON.stringify({ ...JSON.parse(sittings.get(name)!), now: 230 * SECOND }))
    },
    null,
    'does not match',
  ],
  ['a checkpoint of another build', () => {}, 'build', 'has been updated'],
  ['a checkpoint of other commands', () => {}, 'run', 'does not match'],
])('[Z13] with %s, the sitting is replayed, and the page says why', async (_name, spoil, refusal, words) => {
  const who = await closed()
  await spoil(who)
  const second = await who.tab(refusal)
  expect([second.times(), second.given[0] !== undefined]).toEqual([[], refusal !== null])
  expect(second.state().replaying).toContain(words)
  await second.saveAt(250)
  expect([second.state().phase, second.state().replaying, who.stored.parts.size]).toEqual(['running', '', 2])
})

it('[Z13] a tab that is killed right after a checkpoint has stored a clock that reaches it', async () => {
  const { tab, stored } = candidate()
  const first = await tab()
  first.runTo(20)
  // The lab goes on until it can be saved, and the page's next tick never comes.
  first.moveTo(21)
  await vi.waitFor(() => expect(stored.commits).toBe(1))
  first.kill()
  expect((await tab()).given[0]?.saved.now).toBe(21 * SECOND)
})

it('[Z13] says so if the last checkpoint is old', async () => {
  const { tab } = candidate()
  const first = await tab()
  await first.saveAt(20)
  first.state().skip()
  first.runTo(21)
  first.state().skip()
  first.runTo(150)
  first.kill()
  expect((await tab()).state().replaying).toContain('The last checkpoint is from')
})

it('[Z13] a full storage is reported and freed, and the next checkpoint is a complete one', async () => {
  const { tab, stored } = candidate()
  const { runTo, saveAt, state, afresh, kill } = await tab()
  await saveAt(20)
  stored.isFull = true
  runTo(80)
  await vi.waitFor(() => expect(state().notice).toContain('storage is full or blocked'))
  expect([state().phase, stored.head, stored.parts.size]).toEqual(['running', null, 0])
  stored.isFull = false
  await saveAt(200)
  kill()
  expect([afresh, (await tab()).times()]).toEqual([
    [true, false, true],
    [20, 80, 200],
  ])
})

it.each(['ends', 'loses an interpreter'])('[Z13] a resumed lab that %s is replayed from the start', async (how) => {
  const { tab, stored } = await closed()
  const { fake, given, started, times } = await tab()
  if (how === 'ends') fake.last().end('watchdog')
  else fake.last().emit({ kind: 'problem', t: 241 * SECOND, process: 'shop', code: 'interpreter', message: '' })
  await started(2)
  expect([given[1], times(), stored.head]).toEqual([undefined, [], null])
})

it('[Z13] the checkpoint is removed when the sitting is over, or replaced', async () => {
  const over = await closed()
  const { runTo, state } = await over.tab()
  runTo(250)
  state().handIn()
  runTo(340, true)
  await vi.waitFor(() => expect(state().result).not.toBeNull())
  expect([over.stored.head, over.stored.parts.size]).toEqual([null, 0])

  const replaced = await closed()
  replaced.first.latest.begin(2)
  await vi.waitFor(() => expect(replaced.stored.head).toBeNull())
})
