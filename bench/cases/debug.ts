import type { Page } from 'playwright-core'
import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { launch, openPage } from '../browser/launch.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { median, rounded } from '../kit/line.ts'

const LESSON = '04-resilience/01-timeouts'
const PLACE = '[data-testid=debug-place]'

export const bench: Bench = {
  name: 'debug',
  measures: 'Chromium, the starter of the lesson on timeouts: from Debug on a failed check until its code is shown',
  against: 'running the checks again, as after adding a print()',
  unit: 'ms',
  better: 'less',
  budget: { text: '1 s; a step 50 ms', met: (line) => line.ours <= 1000 && Number(line['step_ms']) < 50 },
  rounds: 5,
  full: {},
  short: {},
  browser: true,
  async measure({ rounds }) {
    const site = await serve({ root: DIST, port: 0 })
    const browser = await launch()
    const [ours, peer, steps]: number[][] = [[], [], []]
    try {
      const page = await openPage(browser)
      await page.goto(`${site.url}#/lesson/${LESSON}`)
      await page.getByRole('group', { name: 'Layout' }).getByRole('button', { name: 'Write' }).click()
      await check(page)
      for (let round = 0; round < rounds; round++) {
        // An edit keeps the engine from reusing its last recording, and the checks their cached steps.
        await page.getByTestId('editor').locator('.editor-scrollable').click()
        await page.keyboard.press('ControlOrMeta+End')
        await page.keyboard.insertText(`# ${round}\n`)
        peer!.push(await check(page))
        const begun = now()
        await page.getByRole('button', { name: 'Debug', exact: true }).first().click()
        await page.getByTestId('debug-code').locator('.view-line').first().waitFor()
        ours!.push(now() - begun)
        for (const key of ['Shift+F10', 'F10', 'Shift+F10', 'F10']) steps!.push(await step(page, key))
        await page.keyboard.press('Shift+F5')
      }
    } finally {
      await browser.close()
      await site.close()
    }
    const extra = {
      first_ms: rounded(ours![0]!),
      step_ms: rounded(median(steps!)),
      slowest_step_ms: rounded(Math.max(...steps!)),
    }
    return { ours: ours!, peer: peer!, extra }
  },
}

async function check(page: Page): Promise<number> {
  const begun = now()
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await page
    .getByRole('button', { name: /^Checking/ })
    .first()
    .waitFor()
  await page.getByRole('button', { name: 'Check', exact: true }).waitFor()
  return now() - begun
}

/** From the key until the frame that shows another step. */
async function step(page: Page, key: string): Promise<number> {
  await page.evaluate((selector) => {
    const textOf = () => document.querySelector(selector)!.textContent
    const before = textOf()
    const shown = new Promise<number>((resolve) => {
      const look = (since: number) =>
        requestAnimationFrame(() => (textOf() === before ? look(since) : resolve(performance.now() - since)))
      window.addEventListener('keydown', (event) => event.key.startsWith('F') && look(event.timeStamp), {
        capture: true,
      })
    })
    Object.assign(window, { shown })
  }, PLACE)
  await page.keyboard.press(key)
  return page.evaluate(() => (window as unknown as { shown: Promise<number> }).shown)
}
