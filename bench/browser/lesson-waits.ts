import { setTimeout as sleep } from 'node:timers/promises'
import type { BareTab } from './bare-tab.ts'
import { waitUntilIdle } from './browser-load.ts'
import { watchPeak, type Peaks } from './browser-memory.ts'
import { focusEditor, open, run, solve, typeLine, type Helpers } from './take-lesson.ts'

declare const bench: Helpers

/** What a learner waits for in one lesson, in seconds. The waits for a step are missing if no step has checks. */
export interface LessonWaits {
  id: string
  /** Start-up: from opening the lesson until its lab runs, and the first check after that. */
  labStart: number
  firstCheck: number
  firstResult: number
  step?: number
  pausedStep?: number
  verdict: number
  /** The longest that the lab's clock stood still during the whole Check; missing if the lab lent its interpreters. */
  labStall?: number
  engines: number
  peaks: Peaks
  /** The sandbox's files that the tab had requested by the end of the first check. */
  downloads: string[]
}

/** Solves a lesson, and then times its checks after further edits. All of them have to pass. */
export async function measureWaits(tab: BareTab, pagePid: number, id: string, pauseMs: number): Promise<LessonWaits> {
  const stopWatching = watchPeak(tab.pid, pagePid)
  const begun = performance.now()
  await tab.evaluate(open, id)
  const edited = await tab.evaluate(solve)
  await tab.evaluate(run)
  const labStart = (performance.now() - begun) / 1000
  const stepId = await tab.evaluate(chooseStep)
  const checkAfterEdit = async (step: string | null, pause = 0): Promise<Times> => {
    if (step !== null) await tab.evaluate(makeCurrent, step)
    await tab.evaluate(focusEditor, edited)
    await typeLine(tab, edited)
    await sleep(pause)
    return tab.evaluate(check, step)
  }
  const { all: firstCheck, downloads } = await checkAfterEdit(stepId)
  // The editor's analysis loads meanwhile, which is start-up too.
  if (pauseMs > 0) await waitUntilIdle(tab.pid)
  const paused = stepId === null ? null : await checkAfterEdit(stepId, pauseMs)
  const step = stepId === null ? null : await checkAfterEdit(stepId)
  const whole = await checkAfterEdit(null)
  return {
    id,
    labStart,
    firstCheck,
    firstResult: (step ?? whole).first,
    ...(step && paused && { step: step.firstSeed, pausedStep: paused.firstSeed }),
    verdict: whole.all,
    ...(whole.stall !== null && { labStall: whole.stall }),
    engines: await tab.evaluate(() => document.querySelectorAll('iframe[title=sandbox]').length),
    peaks: stopWatching(),
    downloads,
  }
}

// The functions below run in the page.

/** The middle one of the steps that have a button for their checks. */
function chooseStep(): string | null {
  const steps = [...document.querySelectorAll<HTMLElement>('[data-step]')].filter((step) =>
    [...step.querySelectorAll('button')].some((button) => button.textContent.trim() === 'Check this step'),
  )
  return steps[Math.floor((steps.length - 1) / 2)]?.dataset['step'] ?? null
}

/** Ticks the earlier steps, and no others. */
function makeCurrent(step: string): void {
  const { lesson } = bench.stores()!
  const ids = lesson.steps!.map(({ id }) => id)
  const nothing = { lessonId: lesson.id, passed: [], total: 0, points: 0, pointsMax: 0 }
  const steps = ids.slice(0, ids.indexOf(step))
  bench.app()!.progress.setState(({ byLesson }) => ({ byLesson: { ...byLesson, [lesson.id]: { ...nothing, steps } } }))
}

/** Seconds from the click to the first result, to the last one on the first seed, and to the end. */
interface Times {
  first: number
  firstSeed: number
  all: number
  stall: number | null
  downloads: string[]
}

async function check(step: string | null): Promise<Times> {
  const { checks, lesson, run: lab } = bench.stores()!
  const button = await bench.until(() =>
    step === null
      ? bench.button(/^Check$/)
      : [...document.querySelectorAll<HTMLButtonElement>(`[data-step="${step}"] button`)].find(
          (one) => one.textContent.trim() === 'Check this step' && !one.disabled,
        ),
  )
  const begun = performance.now()
  const times = { first: 0, firstSeed: 0, all: 0 }
  const ticks = [begun]
  let hasRun = lab.getState().status === 'running'
  const unwatch = lab.subscribe(({ clock, status }, before) => {
    hasRun &&= status === 'running' && !clock.isLent
    if (clock.now !== before.clock.now) ticks.push(performance.now())
  })
  await new Promise<void>((resolve) => {
    let onFirstSeed = 0
    const unsubscribe = checks.subscribe(({ status, results, planned }, before) => {
      const seconds = (performance.now() - begun) / 1000
      if (status === 'running' && results.length > 0) times.first ||= seconds
      const count = results.filter(({ seed }) => seed === planned[0]?.seed).length
      if (count > onFirstSeed) [onFirstSeed, times.firstSeed] = [count, seconds]
      if (status === 'running' || before.status !== 'running') return
      times.all = seconds
      unsubscribe()
      resolve()
    })
    button.click()
  })
  unwatch()
  const stall = hasRun ? Math.max(...ticks.map((at, i) => (ticks[i + 1] ?? performance.now()) - at)) / 1000 : null
  const { status, failure, results } = checks.getState()
  const failed = results.find(({ outcome }) => outcome !== 'passed' && outcome !== 'skipped')
  if (status !== 'done' || failed)
    throw new Error(`the solution of ${lesson.id} fails: ${failed?.explanation ?? failure?.detail ?? status}`)
  const requests = performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)
  return { ...times, stall, downloads: [...new Set(requests.filter((path) => path.includes('/sandbox/')))] }
}
