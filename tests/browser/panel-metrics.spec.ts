import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { expect, test, type Page } from './test.ts'

/** The panel Metrics over a generated log, without the sandbox: requests fail from second 8 to 14, and are slow. */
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
  await page.goto(`${harness.base}?panel=metrics&events=5000&atonce=5000&pace=paused&${query}`)
  await expect(page.getByRole('region', { name: 'orders' })).toBeVisible()
}

const cursor = (page: Page) => page.evaluate(() => window.stores.ui.getState().cursor)

test('[U20] services are read with the arrow keys, and Enter returns to a moment', async ({ page }) => {
  await open(page, '')
  await page.getByLabel('Range', { exact: true }).selectOption('Whole run')
  const orders = page.getByRole('slider', { name: 'Requests to orders' })
  await orders.focus()
  await page.keyboard.press('Home')
  await expect(orders).toHaveAttribute('aria-valuetext', /^00:01\.000: requests 0\/s, failed –/)
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowRight')
  await expect(orders).toHaveAttribute('aria-valuetext', /^00:11\.000: requests 2\d\/s, failed 2\d %, p50 50\d ms/)
  await page.keyboard.press('Enter')
  expect(await cursor(page)).toBe(11e9)
  await expect(page.getByLabel('Virtual time 00:11.000')).toBeVisible()
})

test('[U20] a click on a chart returns to the moment that its crosshair names, and so does the table', async ({
  page,
}) => {
  await open(page, '')
  await page.getByRole('button', { name: 'payments', exact: true }).click()
  const payments = page.getByRole('region', { name: 'payments' })
  const { x, y } = (await payments.locator('canvas').first().boundingBox())!
  await page.mouse.click(x + 60, y + 20)
  const moment = await cursor(page)
  expect(moment! % 1e9).toBe(0)
  await payments.getByRole('button', { name: 'Show a table' }).click()
  const row = payments.getByRole('row', { name: /^00:10\.000 / })
  await expect(row).toContainText('100 %')
  await row.getByRole('button').click()
  expect(await cursor(page)).toBe(10e9)
})

test('[U34] the table sorts by a column, and names its range, which the learner can choose', async ({ page }) => {
  await open(page, '')
  const rows = page.getByTestId('service-metrics')
  const range = page.getByLabel('Range', { exact: true })
  await expect(range).toHaveValue('latest')
  await page.getByRole('button', { name: 'Errors', exact: true }).click()
  await expect(page.getByRole('columnheader', { name: 'Errors' })).toHaveAttribute('aria-sort', 'descending')
  await expect(rows.first()).toContainText(/^payments.* % \(some requests failed\)/)
  await page.getByRole('button', { name: 'Errors', exact: true }).click()
  await expect(rows.last()).toContainText('payments')

  await page.evaluate(() => window.stores.ui.getState().setRange([9e9, 13e9]))
  await expect(range).toHaveValue('zoom')
  await expect(page.getByRole('table', { name: 'Services from 9.0 s to 13.0 s' })).toBeVisible()
  await expect(rows.last()).toContainText('100 %')
  await page.evaluate(() => window.stores.ui.getState().setRange([0, 1e6]))
  await expect(page.getByText(/^No request to \w+ completed in this range/)).toBeVisible()
  await expect(page.getByRole('tabpanel').locator('canvas')).toHaveCount(0)
  await range.selectOption('Whole run')
  await expect(page.getByRole('table', { name: /^Services from 0.0 s to (19|20)\.\d s/ })).toBeVisible()
})

test('[U20] a query without values gets words instead of a chart, also after a visit to another panel', async ({
  page,
}) => {
  await open(page, '')
  await page.getByRole('button', { name: 'Explore' }).click()
  const field = page.getByRole('textbox', { name: 'PromQL expression' })
  await field.fill('vector(0) / 0')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Every value is NaN')).toBeVisible()
  await expect(page.getByRole('slider', { name: 'Result of the expression' })).toHaveCount(0)
  await page.getByRole('tab', { name: /^Requests/ }).click()
  await page.evaluate(() => window.stores.ui.getState().showMetrics('explore'))
  await field.fill('vector(1)')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('slider', { name: 'Result of the expression' })).toBeVisible()
})

test('[U20] an expression is completed, run, and shown as a graph and as a table', async ({ page }) => {
  await open(page, '')
  await page.getByRole('button', { name: 'Explore' }).click()
  await expect(page.getByText('No query yet.')).toBeVisible()
  const field = page.getByRole('textbox', { name: 'PromQL expression' })
  await field.pressSequentially('sum by (jo')
  await expect(page.getByRole('option', { name: 'job label' })).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(field).toHaveValue('sum by (job')
  await field.pressSequentially(') (rate(http_server_request_duration_seconds_count))')
  await page.keyboard.press('Enter')
  await expect(page.getByText('write a duration in brackets after the metric, such as [1m]')).toBeVisible()
  await field.fill('sum by (job) (rate(http_server_request_duration_seconds_count[10s]))')
  await page.keyboard.press('Enter')
  const graph = page.getByRole('slider', { name: 'Result of the expression' })
  await expect(graph).toBeVisible()
  await graph.focus()
  await page.keyboard.press('End')
  await expect(graph).toHaveAttribute('aria-valuetext', /^00:19\.000: orders 2\d/)
  await page.getByRole('button', { name: 'Table', exact: true }).click()
  await expect(page.getByRole('row', { name: /^payments \d/ })).toBeVisible()
})

for (const theme of ['light', 'dark']) {
  for (const width of [1440, 390]) {
    test(`axe finds nothing in Explore, ${theme}, ${width} px`, async ({ page }) => {
      await page.setViewportSize({ width, height: 844 })
      await open(page, `theme=${theme}`)
      const wrong = async () =>
        (await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()).violations.map(
          (v) =>
            `${v.id}: ${v.nodes
              .map((n) => n.html)
              .join(' | ')
              .slice(0, 300)}`,
        )
      await page.getByRole('button', { name: 'Explore' }).click()
      expect(await wrong()).toEqual([])
      await page.getByRole('button', { name: /^Requests per second/ }).click()
      await expect(page.getByRole('slider', { name: 'Result of the expression' })).toBeVisible()
      expect(await wrong()).toEqual([])
      await page.getByRole('button', { name: 'Table', exact: true }).click()
      await expect(page.getByRole('region', { name: 'Values' })).toBeVisible()
      expect(await wrong()).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
    })
  }
}

for (const theme of ['light', 'dark']) {
  for (const width of [1440, 390]) {
    test(`[M6] a dashboard is drawn with its variables, and alerts over time, ${theme}, ${width} px`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height: 1100 })
      await page.goto(`${harness.base}?map=metrics&panel=metrics&pace=paused&pane=640px&theme=${theme}`)
      const wrong = async () =>
        (await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()).violations.map(
          (v) =>
            `${v.id}: ${v.nodes
              .map((n) => n.html)
              .join(' | ')
              .slice(0, 300)}`,
        )
      await page.getByRole('button', { name: 'Alerts' }).click()
      await page.getByRole('button', { name: /^Return to firing from/ }).click()
      expect(await cursor(page)).toBeGreaterThan(30e9)
      expect(await wrong()).toEqual([])
      await page.getByRole('button', { name: 'Dashboards' }).click()
      await expect(page.getByRole('region', { name: 'Requests of shop' })).toContainText(/\d/)
      const rate = page.getByRole('region', { name: 'Requests a second' })
      await expect(rate).toContainText('/slow')
      await page.getByLabel('Path').selectOption('/orders')
      await expect(rate).not.toContainText('/slow')
      await page.getByRole('tabpanel').getByRole('button', { name: 'More', exact: true }).click()
      await page.getByRole('region', { name: 'Shares' }).scrollIntoViewIfNeeded()
      await expect(page.getByRole('region', { name: 'Shares' }).first()).toContainText('/orders')
      await page.getByText('Not drawn', { exact: true }).first().click()
      await expect(page.getByText('the type piechart: its values are shown as a table')).toBeVisible()
      expect(await wrong()).toEqual([])
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
    })
  }
}
