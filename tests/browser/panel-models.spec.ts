import type { EventOf, LabEvent } from '../../src/contract/events.ts'
import type { TensorSample } from '../../src/contract/model-events.ts'
import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { DESKTOP, PHONE } from './page.ts'
import { expect, test, type Page } from './test.ts'

/**
 * The panel Models over three minutes of two versions on the real kernel: a shadow at first, a canary from 60 s on, and
 * other orders from 120 s on.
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

async function open(page: Page, query: string, view = 'Versions and charts'): Promise<void> {
  await page.goto(`${harness.base}?panel=models&map=models&pace=paused&${query}`)
  await page.getByRole('region', { name: 'delivery-time' }).getByRole('button', { name: view }).click()
}

const versions = (page: Page) => page.getByRole('table', { name: 'Versions of delivery-time' })

for (const theme of ['light', 'dark']) {
  for (const size of [DESKTOP, PHONE]) {
    test(`axe finds nothing in the models, ${theme}, ${size.width} px`, async ({ page }) => {
      await page.setViewportSize(size)
      await open(page, `theme=${theme}`)
      await expect(page.getByText('CC0-1.0')).toBeAttached()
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
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
    })
  }
}

test('[U37] the latest predictions come first, below the drift of each input', async ({ page }) => {
  await page.goto(`${harness.base}?panel=models&map=models&pace=paused`)
  const latest = page.getByTestId('prediction').first()
  await expect(latest).toBeInViewport()
  await expect(page.getByRole('columnheader', { name: 'input distance_km' })).toBeVisible()
  await expect(
    page
      .getByRole('row', { name: /^v1 drift/ })
      .getByRole('cell')
      .first(),
  ).toContainText('large')
  await expect(latest).toContainText(/02:59\.\d+$|03:00\.\d+$/)
  const { violations } = await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([])
  await page.evaluate(() => window.stores.ui.getState().setCursor(50e9))
  await expect(latest).toContainText(/00:49\.\d+$|00:50\.000$/)
})

test('[U37] a run of many rows opens to show them, and a chart without data is left out', async ({ page }) => {
  await open(page, 'seconds=4', 'Predictions')
  await page.evaluate(() => {
    const { run } = window.stores
    const { events, clock, version } = run.getState()
    const last = events.findLast(({ kind }) => kind === 'model.run') as EventOf<'model.run'>
    const batch = (tensor: TensorSample) => ({
      ...tensor,
      shape: [100, ...tensor.shape.slice(1)],
      values: Array.from({ length: 64 }, (_, i) => i),
    })
    const [inputs, outputs] = [last.inputs.map(batch), last.outputs.map(batch)]
    ;(events as LabEvent[]).push({ ...last, seq: events.length, t: clock.now, rows: 100, inputs, outputs })
    run.setState({ version: version + 1 })
  })
  await page.getByRole('button', { name: '100 rows' }).press('Enter')
  await expect(page.getByRole('rowheader', { name: 'row 2', exact: true })).toBeVisible()
  await expect(page.getByText(/^The log keeps the values of the first \d+ rows only/)).toBeAttached()
  await page.screenshot({ path: test.info().outputPath('batch.png') })
  await page.getByRole('button', { name: 'Versions and charts' }).click()
  await expect(versions(page)).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Mean error' })).toHaveCount(0)
})

test('[I12] the versions are those of the moment in view', async ({ page }) => {
  await open(page, '')
  await expect(versions(page).getByRole('row', { name: /^2 1\d %/ })).toBeVisible()
  await page.evaluate(() => window.stores.ui.getState().setCursor(50e9))
  await expect(versions(page).getByRole('row', { name: /^2 shadow/ })).toBeVisible()
  await expect(versions(page).getByRole('row', { name: /^1 100 %/ })).toBeVisible()
})

test('[I12] charts are read with the arrow keys, and their tables return to a moment', async ({ page }) => {
  await open(page, '')
  const errors = page.getByRole('slider', { name: 'delivery-time: Mean error' })
  await errors.focus()
  await page.keyboard.press('Home')
  await page.keyboard.press('ArrowRight')
  await expect(errors).toHaveAttribute('aria-valuetext', /: version 1 \d.* min, version 2 \d.* min$/)
  await page.getByRole('button', { name: 'Show tables' }).click()
  const row = page
    .getByRole('group', { name: 'delivery-time: which version responds' })
    .getByRole('row', { name: /^00:50\.000 100 % 0 %/ })
  await row.getByRole('button').click()
  expect(await page.evaluate(() => window.stores.ui.getState().cursor)).toBe(50e9)
})

test('[I12] a version is chosen for its drift and its card', async ({ page }) => {
  await open(page, '')
  await expect(page.getByText('It has never seen an order from a village')).toBeAttached()
  await versions(page).getByRole('button', { name: '1' }).click()
  await expect(page.getByRole('heading', { name: 'Drift from the training data of version 1' })).toBeAttached()
  await expect(page.getByText(/^large distance_km has drifted most/)).toBeAttached()
  await expect(page.getByText('It has never seen an order from a village')).toHaveCount(0)
})

test('[I12] the panel is there without cards, and not in a lab without models', async ({ page }) => {
  await open(page, 'cards=no')
  await expect(page.getByRole('heading', { name: 'Predicted', exact: true })).toBeVisible()
  await page.goto(`${harness.base}?map=two&pace=paused`)
  await expect(page.getByRole('tab', { name: 'Requests' })).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Models' })).toHaveCount(0)
})
