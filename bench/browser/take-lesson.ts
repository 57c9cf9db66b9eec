import { setTimeout as sleep } from 'node:timers/promises'
import { DIST } from '../../src/node/system/paths.ts'
import type { PageStores } from '../../src/page/shell/stores/stores.ts'
import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { BareTab } from './bare-tab.ts'
import { processMemory, totalMemory, watchPeak } from './browser-memory.ts'

/** Where lessons are taken. `site`: the folder of another build, such as that of an earlier release. */
export interface Device {
  gigabytes: number
  cores?: number
  site?: string
}

/** How long (ms) the learner reads the text, watches the lab, looks up before pressing Check, and reads the verdict. */
export interface Pace {
  readingMs: number
  watchingMs: number
  pauseMs: number
  verdictMs: number
}

export const HURRIED: Pace = { readingMs: 0, watchingMs: 0, pauseMs: 0, verdictMs: 0 }

export interface TakenLesson {
  id: string
  /** MB of all the browser's processes: when the verdict has been read, and the most at any time. */
  afterCheck: number
  peak: number
  /** Seconds from the click on Check to the first result, and to the verdict. */
  first: number
  all: number
}

/** What `install` leaves in the page. */
export interface Helpers {
  until<T>(found: () => T): Promise<NonNullable<T>>
  button(name: RegExp): HTMLButtonElement | undefined
  stores(): LessonStores | undefined
  app(): PageStores | undefined
}
declare const bench: Helpers

/** Runs `work` with a new profile, in a tab that shows the progress page. */
export async function withDevice<T>(
  { gigabytes, cores, site = DIST }: Device,
  work: (tab: BareTab) => Promise<T>,
): Promise<T> {
  const server = await serve({ root: site, port: 0 })
  const tab = await BareTab.open(gigabytes, cores)
  try {
    await tab.goto(`${server.url}#/progress`)
    await tab.evaluate(install)
    return await work(tab)
  } finally {
    await tab.close()
    await server.close()
  }
}

export const leaveLessons = (tab: BareTab): Promise<void> => tab.evaluate(() => void (location.hash = '#/progress'))

let typedLines = 0

/** Each line is new, so that no result of earlier files applies. JSON has no comments. */
export const typeLine = (tab: BareTab, path: string): Promise<void> =>
  tab.type(path.endsWith('.json') ? '\n'.repeat(++typedLines) : `# edit ${++typedLines}\n`)

/** Opens a lesson, runs it, puts in its solution, types a line and presses Check, which has to pass. */
export async function takeLesson(tab: BareTab, id: string, pace: Pace): Promise<TakenLesson> {
  const stopWatching = watchPeak(tab.pid)
  await tab.evaluate(open, id)
  await sleep(pace.readingMs)
  await tab.evaluate(run)
  const edited = await tab.evaluate(solve)
  await tab.evaluate(focusEditor, edited)
  await typeLine(tab, edited)
  await sleep(pace.watchingMs)
  await tab.evaluate(run)
  await sleep(pace.pauseMs)
  const times = await tab.evaluate(check)
  const peak = stopWatching().browser
  await sleep(pace.verdictMs)
  const taken = { id, afterCheck: totalMemory(tab.pid), peak, ...times }
  const largest = processMemory(tab.pid).slice(0, 4)
  process.stderr.write(
    `  ${id}: first result ${times.first.toFixed(1)} s, all ${times.all.toFixed(1)} s, peak ${peak.toFixed(0)} MB, then ${taken.afterCheck.toFixed(0)} MB (${largest.map(({ type, mb }) => `${type} ${mb.toFixed(0)}`).join(', ')})\n`,
  )
  return taken
}

// The functions below run in the page.

function install(): void {
  interface Fiber {
    return: Fiber | null
    memoizedProps: { stores?: object } | null
  }
  // The page exposes nothing for benchmarks, so the stores are found among the props of a button's React ancestors.
  const findStores = (member: string): object | undefined => {
    const controls = document.querySelector('[role=group][aria-label=Lab]') ?? {}
    let fiber = Object.entries(controls).find(([key]) => key.startsWith('__reactFiber'))?.[1] as Fiber | null
    while (fiber && !(member in (fiber.memoizedProps?.stores ?? {}))) fiber = fiber.return
    return fiber?.memoizedProps?.stores
  }
  const helpers: Helpers = {
    async until(found) {
      for (;;) {
        const value = found()
        if (value) return value
        await new Promise((resolve) => {
          setTimeout(resolve, 50)
        })
      }
    },
    button: (name) =>
      [...document.querySelectorAll('button')].find(
        (one) => name.test(one.textContent.trim()) && !one.disabled && one.checkVisibility(),
      ),
    stores: () => findStores('run') as LessonStores | undefined,
    app: () => findStores('progress') as PageStores | undefined,
  }
  performance.setResourceTimingBufferSize(10_000)
  Object.assign(globalThis, { bench: helpers })
}

export async function open(id: string): Promise<void> {
  location.hash = `#/lesson/${id}`
  await bench.until(() => bench.stores()?.lesson.id === id)
}

/** Presses Run, and waits until the lab has logged something. A starter that has no lab yet is left alone. */
export async function run(): Promise<void> {
  const { run: store } = bench.stores()!
  const before = store.getState().runId
  ;(await bench.until(() => bench.button(/^Run( again)?$/))).click()
  await bench.until(() => {
    const { runId, status, events, problems } = store.getState()
    if (status === 'failed') throw new Error(`the lab failed: ${JSON.stringify(store.getState().failure)}`)
    return problems.length > 0 || (runId !== before && status !== 'starting' && events.length > 0)
  })
}

/** Puts in the solution, and opens the file that it returns: a service's code, if it has any. */
export function solve(): string {
  const { lesson, workspace } = bench.stores()!
  const paths = Object.keys(lesson.solution)
  const path = paths.find((one) => one.endsWith('.py')) ?? paths.find((one) => /\.ya?ml$|Dockerfile$/.test(one))
  workspace.getState().applyEdits(lesson.solution, path)
  bench.button(/^Write$/)?.click()
  return path ?? workspace.getState().active!
}

/** Puts the cursor at the start of the open file. */
export async function focusEditor(edited: string): Promise<void> {
  const input = await bench.until(() =>
    document.querySelector<HTMLElement>(
      `[data-testid=editor] [data-uri$="/${edited}"] :is(.native-edit-context, .inputarea)`,
    ),
  )
  input.focus()
  input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Home', keyCode: 36, ctrlKey: true, bubbles: true }))
}

async function check(): Promise<{ first: number; all: number }> {
  const { checks, lesson } = bench.stores()!
  const button = await bench.until(() => bench.button(/^Check$/))
  const begun = performance.now()
  const seconds = (): number => (performance.now() - begun) / 1000
  button.click()
  await bench.until(() => checks.getState().status !== 'idle')
  await bench.until(() => checks.getState().results.length > 0 || checks.getState().status !== 'running')
  const first = seconds()
  await bench.until(() => checks.getState().status !== 'running')
  const { status, failure, results } = checks.getState()
  const failed = results.find(({ outcome }) => outcome !== 'passed' && outcome !== 'skipped')
  if (status !== 'done' || failed)
    throw new Error(`the solution of ${lesson.id} fails: ${failed?.explanation ?? failure?.detail ?? status}`)
  return { first, all: seconds() }
}
