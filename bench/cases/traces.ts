import type { Browser, Page } from 'playwright-core'
import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serveHarness } from '../../tests/page/panels/harness/built.ts'
import { launch, openPage } from '../browser/launch.ts'
import { busyFrames } from '../browser/tracing.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'

const EVENTS = 50_000
const BUDGET_MS = 8
const FIRST_PAINT_MS = 200

export const bench: Bench<{ events: number; manyEvents: number; steps: number }> = {
  name: 'traces',
  measures: `the panel Traces with ${EVENTS.toLocaleString('en')} events: what a frame takes of the page's thread (p95), while scrolling or while dragging along the time bar, whichever is more`,
  against: 'the budget',
  unit: 'ms',
  better: 'less',
  rounds: 3,
  full: { events: EVENTS, manyEvents: 1_000_000, steps: 120 },
  short: { events: 10_000, manyEvents: 10_000, steps: 6 },
  browser: false,
  budget: {
    text: `${BUDGET_MS} ms a frame, first paint ${FIRST_PAINT_MS} ms`,
    met: (line) => line.ours <= BUDGET_MS && Number(line['first_paint_ms']) <= FIRST_PAINT_MS,
  },
  async measure({ rounds, events, manyEvents, steps }) {
    const harness = await serveHarness()
    const browser = await launch()
    try {
      const figures: Figures[] = []
      for (let round = 0; round < rounds; round++) figures.push(await look(browser, harness.base, events, steps))
      const many = await look(browser, harness.base, manyEvents, steps)
      const of = (name: keyof Figures): number => rounded(median(figures.map((one) => one[name])))
      return {
        ours: figures.map(({ scroll, brush }) => Math.max(scroll, brush)),
        peer: [BUDGET_MS],
        extra: {
          scroll_ms: of('scroll'),
          brush_ms: of('brush'),
          first_paint_ms: of('firstPaint'),
          million_scroll_ms: rounded(many.scroll),
          million_brush_ms: rounded(many.brush),
          million_first_paint_ms: rounded(many.firstPaint),
        },
      }
    } finally {
      await browser.close()
      await harness.close()
    }
  },
}

interface Figures {
  firstPaint: number
  scroll: number
  brush: number
}

async function look(browser: Browser, base: string, events: number, steps: number): Promise<Figures> {
  const page = await openPage(browser)
  await page.goto(`${base}?events=${events}&atonce=${events}&panel=events&pace=paused`, { waitUntil: 'networkidle' })
  // The panels read a log over several frames.
  await page.getByRole('tab', { name: `Events ${events / 1000}k` }).waitFor({ state: 'attached' })
  await page.waitForLoadState('networkidle')
  const firstPaint = await paintOf(page)
  const [middle, bar] = await middleOf(page, '[role=slider]')
  await page.mouse.move(middle + 300, bar)
  await page.mouse.down()
  const brush = await busy(browser, page, 'pointermove', async () => {
    for (let i = 0; i < steps; i++) await page.mouse.move(middle + 300 - 8 * (i < steps / 2 ? i : steps - i), bar)
  })
  await page.mouse.up()
  await page.getByRole('slider').press('End')
  const [x, y] = await middleOf(page, '[role=tree]')
  await page.mouse.move(x, y)
  const scroll = await busy(browser, page, 'scroll', async () => {
    for (let i = 0; i < steps; i++) await page.mouse.wheel(0, -100)
  })
  await page.close()
  process.stderr.write(
    `  ${events} events: first paint ${firstPaint.toFixed(0)} ms, a frame of scrolling ${scroll.toFixed(1)} ms, of brushing ${brush.toFixed(1)} ms\n`,
  )
  return { firstPaint, scroll, brush }
}

/** Returns the time from selecting the panel until its requests are visible. */
const paintOf = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame)
    await frame()
    const begun = performance.now()
    ;(globalThis as unknown as { stores: LessonStores }).stores.ui.getState().showPanel('traces')
    while (document.querySelector('[role=treeitem]') === null) await frame()
    // The next frame begins after this one has been drawn.
    await frame()
    return performance.now() - begun
  })

async function middleOf(page: Page, selector: string): Promise<[number, number]> {
  const { x, y, width, height } = (await page.locator(selector).boundingBox())!
  return [x + width / 2, y + height / 2]
}

/** Returns the time (p95) that a frame takes on the page's thread while `act` triggers events of `kind`. */
async function busy(browser: Browser, page: Page, kind: string, act: () => Promise<void>): Promise<number> {
  await page.evaluate((name) => addEventListener(name, () => performance.mark('bench-step'), true), kind)
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline', 'blink.user_timing'] })
  await act()
  const frames = busyFrames(await browser.stopTracing(), 'bench-step').sort((a, b) => a - b)
  return frames[Math.ceil(0.95 * frames.length) - 1] ?? 0
}
