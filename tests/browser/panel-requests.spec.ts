import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { expect, test, type Page } from './test.ts'

/** The Requests panel with a generated log, at the size that it has on a laptop. */
let harness: Awaited<ReturnType<typeof serveHarness>>

test.beforeAll(async () => {
  harness = await serveHarness()
})
test.afterAll(() => harness.close())

async function open(page: Page, { width = 610, height = 228, query = '' } = {}): Promise<void> {
  await page.goto(`${harness.base}?events=900&atonce=12&pace=paused&pane=${width}px&${query}`)
  await page.addStyleTag({ content: `[role=tabpanel] { max-height: ${height}px }` })
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const WHOLE = { ratio: 1 }

async function sendSaved(page: Page, name: string): Promise<void> {
  await button(page, /^Saved requests/).click()
  await page.getByRole('menuitem', { name }).click()
  await button(page, 'Send').click()
}

test('[U29] the form folds once it is sent, and the response takes its room', async ({ page }) => {
  await open(page)
  await expect(button(page, 'Send')).toBeInViewport(WHOLE)
  await page.getByLabel('Address').press('Shift+Enter')
  await expect(page.getByTestId('response-status')).toHaveText('201 Created')
  await expect(page.getByTestId('response-status')).toBeInViewport(WHOLE)
  await expect(page.getByTestId('response-body')).toBeInViewport(WHOLE)
  await expect(button(page, 'Send again')).toBeFocused()

  await button(page, 'Edit the request').click()
  await expect(page.getByLabel('Address')).toBeFocused()
  await page.getByLabel('Address').fill('http://orders:8001/other')
  await button(page, 'Send 10 times').click()
  await expect(page.getByTestId('request-line')).toContainText('10 × POST /other')
  await expect(button(page, 'Saved requests: Your request')).toBeVisible()
  await expect(button(page, '10 × 201 Created')).toBeInViewport(WHOLE)
  await expect(page.getByTestId('response-body')).toBeInViewport(WHOLE)
  await button(page, 'History').click()
  const { violations } = await (await axeOn(page)).include('[role=tabpanel]').analyze()
  expect(violations.map(({ id }) => id)).toEqual([])
})

test('[U29] the request that is named is the one whose response is shown', async ({ page }) => {
  await open(page)
  const line = page.getByTestId('request-line')
  await sendSaved(page, 'Health of orders')
  await sendSaved(page, 'Place an order')
  await expect(line).toContainText('POST /orders')
  await button(page, 'History').click()
  await button(page, /GET \/health/).click()
  await expect(line).toContainText('GET /health')
  await button(page, 'Go to this moment').click()
  await expect(page.getByText(/^In the past, at/)).toBeInViewport(WHOLE)
  await expect(button(page, 'Saved requests: Health of orders')).toBeVisible()
  await button(page, 'Back to now').click()
  await expect(line).toContainText('POST /orders')
})

test('[U29] a wide panel shows the history beside the response', async ({ page }) => {
  await open(page, { width: 880, height: 365 })
  await button(page, 'Send').click()
  await expect(page.getByRole('region', { name: 'Sent requests' })).toBeInViewport(WHOLE)
  await expect(button(page, 'History')).toBeHidden()
})
