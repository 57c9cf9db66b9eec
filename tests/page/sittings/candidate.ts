import { SECOND } from '../../../src/lib/time.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { quiz } from '../../course/sitting/quiz.ts'
import { fakeRuntime, type FakeRun } from '../fake-runtime.ts'
import { fakeBrowser, settle } from '../fakes.ts'

export const lesson = await quiz()
export const REAL_TIME = { mode: 'paced', speed: 1 } as const

/** A browser with a wall clock, and a lab that does as it is told when the test lets it. */
export function candidate(given = lesson) {
  const browser = fakeBrowser()
  let current = { ...given, edition: 'first' }
  const earlier: (typeof current)[] = []
  let wall = Date.UTC(2027, 0, 1, 12)
  let site = 'first'
  /** Opens the site in a new tab, but no sitting. */
  function visit(runtime = fakeRuntime()) {
    const { ports, timers, end } = browser.tab(runtime)
    const versions = { faultline: site, course: site }
    const app = createStores(
      { cards: [{ ...current, isSitting: true, daily: true }], loadLesson: async () => current },
      { ...ports, versions, earlierEditions: async () => earlier, readLab, now: () => wall },
    )
    return { app, timers, end }
  }
  async function tab(isDaily = false) {
    let now = 0
    const runtime = fakeRuntime({
      onCommand: (run, command) => run.emit({ kind: 'command', t: now, process: '', step: 7, command }),
    })
    const { app, timers, end } = visit(runtime)
    const latest = (await app.latestSitting(current, isDaily))!
    if (latest.status() === 'none') latest.begin(1)
    const stores = await latest.open()
    await settle()
    const played = new Map<FakeRun, number>()
    const runTo = (t: number, pace: Parameters<FakeRun['clock']>[1]) => {
      const run = runtime.last()
      const due = run.request.commands.slice(played.get(run) ?? 0).filter((one) => one.t <= t)
      played.set(run, (played.get(run) ?? 0) + due.length)
      for (const one of due) run.emit({ kind: 'command', process: '', ...one })
      run.clock((now = t), pace)
    }
    /** Lets the lab reach the moment to which it hurries, and returns it in seconds. */
    const arrive = () => {
      const pace = runtime.last().paces.at(-1)!
      if (pace.mode !== 'until') throw new Error(`the lab does not hurry: ${pace.mode}`)
      runTo(pace.t, { mode: 'paused' })
      return Math.round(pace.t / SECOND)
    }
    const pass = (seconds: number) => {
      for (let i = 0; i < seconds * 2; i++) {
        wall += 500
        if (runtime.last().paces.at(-1)!.mode === 'paced') runTo(now + SECOND / 2, REAL_TIME)
        timers.pass(500)
      }
    }
    return {
      ...stores,
      app,
      latest,
      timers,
      runtime,
      runTo,
      arrive,
      pass,
      kill: end,
      state: () => stores.sitting!.getState(),
    }
  }
  return {
    tab,
    visit,
    browser,
    now: () => wall,
    /** Updates the site. With `next`, the lesson gets a new edition, and the site keeps the first unless it is lost. */
    update: (next?: typeof lesson, { isLost = false } = {}) => {
      if (next && !isLost) earlier.push(current)
      if (next) current = { ...next, edition: 'second' }
      site = 'second'
    },
    away: (seconds: number) => {
      wall += seconds * 1000
    },
  }
}

export async function begun(given = lesson) {
  const who = candidate(given)
  const tab = await who.tab()
  tab.arrive()
  return { ...who, first: tab }
}
