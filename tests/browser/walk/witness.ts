import path from 'node:path'
import { expect, test, type Page } from '../test.ts'
import { emptyCharts, mapFaults, whyUnseen } from './eyes.ts'

/** If this names a folder, each lesson leaves a screenshot in it. */
const SCREENSHOTS = process.env['LESSON_SCREENSHOTS']
/** From the least telling to the most. Of two equal moments, the later one is kept. */
const MOMENTS = ['request', 'failing request', 'panel', 'promise'] as const
/** How long (ms) the page may take to draw something, once the lesson has failed anyway. */
const AFTER_A_FAILURE = 1500
const MAX_SCREENSHOTS = 4

/** Looks at the page, and collects what is wrong, so that one run reports all of a lesson's failures. */
export class Witness {
  readonly failures: string[] = []
  /** The step and the link that are being played. */
  place = 'on opening'
  readonly #page: Page
  readonly #lesson: string
  /** A fault of the map lasts for many clicks, and is reported at the first. */
  readonly #known = new Set<string>()
  #best = 0

  constructor(page: Page, lesson: string) {
    this.#page = page
    this.#lesson = lesson
  }

  async reports(cause: string): Promise<void> {
    const number = this.failures.push(`${this.#lesson}, ${this.place}: ${cause}`)
    if (number <= MAX_SCREENSHOTS)
      await this.#page.screenshot({ path: test.info().outputPath(`failure-${number}.png`) })
  }

  async sees(what: string, selector: string, text?: RegExp): Promise<void> {
    const target = { selector, ...(text && { text: text.source }) }
    // A toast goes away by itself, but the learner is looking now.
    const why = await this.#settled(
      () => this.#page.evaluate(whyUnseen, target),
      (found) => found === '' || found.includes('covered by a toast'),
    )
    if (why !== '') await this.reports(`${what}${text ? ` (${text})` : ''} ${why}`)
  }

  /** Checks the map and the charts, wherever they are in view. */
  async looksAround(): Promise<void> {
    const find = async () => [...(await this.#page.evaluate(mapFaults)), ...(await this.#page.evaluate(emptyCharts))]
    const isKnown = (fault: string): boolean => this.#known.has(fault)
    for (const fault of await this.#settled(find, (faults) => faults.every(isKnown))) {
      if (!isKnown(fault)) await this.reports(fault)
      this.#known.add(fault)
    }
  }

  async seesTicks(): Promise<void> {
    const open = this.#page.locator('article [data-step]:not([data-done]) > .callout-title')
    const titles = await this.#settled(
      () => open.allTextContents(),
      ({ length }) => length === 0,
    )
    for (const title of titles) await this.reports(`step "${title}" has no tick`)
  }

  async mayPhotograph(moment: (typeof MOMENTS)[number]): Promise<void> {
    if (SCREENSHOTS === undefined || MOMENTS.indexOf(moment) < this.#best) return
    this.#best = MOMENTS.indexOf(moment)
    await this.#page.screenshot({ path: path.join(SCREENSHOTS, `${this.#lesson.replace('/', '.')}.png`) })
  }

  /** Reads until the result is final or the time is up, and returns the last result. */
  async #settled<T>(read: () => Promise<T>, isFinal: (result: T) => boolean): Promise<T> {
    let result = await read()
    if (isFinal(result)) return result
    const limit = this.failures.length > 0 ? { timeout: AFTER_A_FAILURE } : {}
    await expect
      .poll(async () => isFinal((result = await read())), { ...limit, intervals: [20, 50, 100, 250] })
      .toBe(true)
      .catch(() => {})
    return result
  }
}
