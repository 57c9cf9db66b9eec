import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { DESKTOP, PHONE } from './page.ts'
import { expect, test, type Page } from './test.ts'

/**
 * The panel Cost and the functions on the map, over a minute of two modelled functions on the real kernel, with a peak
 * after 30 s.
 */
declare global {
  interface Window {
    stores: LessonStores
  }
}

let harness: Awaited<ReturnType<typeof serveHarness>>
test.beforeAll(async () => {
  harness = await serveHarness()
})
test.afterAll(() => harness.close())

async function open(page: Page, query: string): Promise<void> {
  await page.goto(`${harness.base}?panel=cost&map=functions&pace=paused&${query}`)
  await expect(page.getByRole('heading', { name: 'Functions or containers?' })).toBeVisible()
}

const price = async (page: Page) =>
  Number((await page.getByText(/^\$[\d.,]+ a month$/).textContent())!.replace(/[^\d.]/g, ''))

for (const theme of ['light', 'dark']) {
  for (const size of [DESKTOP, PHONE]) {
    test(`axe finds nothing in the bill, ${theme}, ${size.width} px`, async ({ page }) => {
      await page.setViewportSize(size)
      await open(page, `theme=${theme}`)
      await page.getByText(/^Prices as of/).click()
      await expect(page.getByRole('link', { name: '$0.20 per million requests' })).toBeVisible()
      const { violations } = await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()
      expect(
        violations.map(
          (v) =>
            `${v.id}: ${v.nodes
              .map((n) => n.html)
              .join(' | ')
              .slice(0, 300)}`,
        ),
      ).toEqual([])
    })
  }
}

test('[Q7] the bill and the environments are those of the moment in view', async ({ page }) => {
  await open(page, 'peak=200')
  const after = await price(page)
  await expect(page.getByRole('button', { name: /^Function checkout.*ready, \d+ warm/ })).toBeVisible()
  await page.evaluate(() => window.stores.ui.getState().setCursor(2.5e9))
  await expect(page.getByRole('button', { name: /^Function thumbnails.*ready, \d (busy|cold)/ })).toBeVisible()
  await expect.poll(() => price(page)).not.toBe(after)
  await page.evaluate(() => window.stores.ui.getState().setCursor(30.5e9))
  await expect(page.getByRole('button', { name: /^Function thumbnails.*ready, \d+ throttled/ })).toBeVisible()
  await page.evaluate(() => window.stores.ui.getState().backToNow())
  await expect.poll(() => price(page)).toBe(after)
})

test('[U35] the price of a million calls comes first', async ({ page }) => {
  await open(page, '')
  // 0.5 GB for 0.12 s at $16.67 a million GB-seconds, and $0.20 for the requests.
  const row = page.getByRole('row', { name: /^checkout .* 512\sMB\s×\s120\sms \$1\.20 per million calls/ })
  await expect(row.getByTestId('cost-figure')).toBeInViewport()
})

test('[Q7] a lab without functions has no panel Cost', async ({ page }) => {
  await page.goto(`${harness.base}?map=two&pace=paused`)
  await expect(page.getByRole('tab', { name: 'Requests' })).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Cost' })).toHaveCount(0)
})
