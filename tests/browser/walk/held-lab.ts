import type { JSHandle } from '@playwright/test'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Lab } from '../../../src/contract/lab.ts'
import type { Ns } from '../../../src/lib/time.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import { clockText } from '../../../src/views/reducers/units.ts'
import { expect, type Page } from '../test.ts'
import { lessonStores } from './stores.ts'

/**
 * The page's lab, with its clock in the test's hands. Virtual time passes only when the test says so, as it does in an
 * experiment, so each click happens at the same moment on a fast machine and on a slow one.
 */
export class HeldLab {
  readonly #page: Page
  readonly #stores: JSHandle<LessonStores>
  /** The events of this run that the player reads. */
  events: LabEvent[] = []
  #read = 0
  now: Ns = 0

  private constructor(page: Page, stores: JSHandle<LessonStores>) {
    this.#page = page
    this.#stores = stores
  }

  static async of(page: Page): Promise<HeldLab> {
    return new HeldLab(page, await lessonStores(page))
  }

  /** Returns the learner's versions of the files that are text. */
  textFiles(): Promise<Record<string, string | undefined>> {
    return this.#stores.evaluate(({ workspace }) =>
      Object.fromEntries(
        Object.entries(workspace.getState().files).flatMap(([path, file]) =>
          typeof file === 'string' ? [[path, file]] : [],
        ),
      ),
    )
  }

  starterFile(path: string): Promise<string | undefined> {
    return this.#stores.evaluate(({ lesson }, name) => lesson.start[name] as string | undefined, path)
  }

  /** Describes each check that did not pass, or why none could run. */
  failedChecks(): Promise<string[]> {
    return this.#stores.evaluate(({ checks }) => {
      const { results, failure } = checks.getState()
      if (failure !== null) return [`${failure.title}: ${failure.detail}`]
      return results
        .filter(({ outcome }) => outcome !== 'passed')
        .map(({ id, seed, outcome, explanation }) => `${id}, seed ${seed}, ${outcome}: ${explanation}`)
    })
  }

  /** Calls `press`, which starts a run. */
  async start(press: () => Promise<void>): Promise<Lab> {
    const before = await this.#stores.evaluate(({ run }) => {
      run.setState({ driven: true, pace: { mode: 'paused' } })
      return run.getState().runId
    })
    await press()
    const failure = await this.#page.waitForFunction(
      ([{ run }, old]) => {
        const { runId, status, failure, problems } = run.getState()
        if (runId === old || status === 'starting') return null
        return { detail: status === 'paused' ? '' : (failure?.detail ?? problems[0]?.message ?? status) }
      },
      [this.#stores, before] as const,
      { timeout: 180_000, polling: 50 },
    )
    const { detail } = (await failure.jsonValue())!
    if (detail !== '') throw new Error(`the lab did not start: ${detail}`)
    this.events = []
    this.#read = this.now = 0
    return this.#stores.evaluate(({ run }) => run.getState().lab!)
  }

  /** A lab that is on its way to a moment takes no edits, so that several files arrive together. */
  takeEdits(): Promise<void> {
    return this.#stores.evaluate(async ({ run }) => {
      run.getState().setPace({ mode: 'paused' })
      await run.getState().applyEdits()
    })
  }

  showTerminal(): Promise<void> {
    return this.#stores.evaluate(({ ui }) => ui.getState().showPanel('terminal'))
  }

  async pass(time: Ns): Promise<void> {
    this.now += Math.round(time)
    await this.#stores.evaluate(
      ({ run }, t) =>
        new Promise<void>((resolve, reject) => {
          const look = (): void => {
            const { clock, status, summary } = run.getState()
            const isOver = status !== 'running' && status !== 'paused'
            if (!isOver && (clock.now < t || clock.pace.mode !== 'paused')) return
            leave()
            if (isOver) reject(new Error(`the lab has stopped: ${summary?.detail ?? status}`))
            else resolve()
          }
          const leave = run.subscribe(look)
          run.getState().setPace({ mode: 'until', t })
        }),
      this.now,
    )
    await this.readEvents()
  }

  /** Catches up with the log, without letting time pass. */
  async readEvents(): Promise<void> {
    const { json, count } = await this.#stores.evaluate(({ run }, from) => {
      const log = run.getState().events
      const wanted = /^(command|kubectl|stdout|stderr)$|^(cluster|process|http|client|bus|fault)\./
      // Playwright copies a string much faster than objects.
      return { json: JSON.stringify(log.slice(from).filter(({ kind }) => wanted.test(kind))), count: log.length }
    }, this.#read)
    for (const event of JSON.parse(json) as LabEvent[]) this.events.push(event)
    this.#read = count
  }

  /** Waits until the page shows the lab's present. It draws a busy lab with some delay. */
  async drawn(): Promise<void> {
    const clock = this.#page.locator('time[aria-label^="Virtual time"]')
    await expect(clock, 'the page shows the present').toHaveText(clockText(this.now))
  }

  /** Sends a command for which the text has no link, as an experiment would. */
  async command(command: WorldCommand): Promise<void> {
    await this.#stores.evaluate(({ run }, one) => run.getState().send(one), command)
  }
}
