import { violations } from './axe.ts'
import { chooseLayout, code, LAPTOP, openPanel, SLOW } from './page.ts'
import { expect, test, type Locator, type Page } from './test.ts'

const CULPRIT = './#/lesson/05-observability/05-culprit'
const ALERTS = './#/lesson/05-observability/04-alerts'

const mapOf = (page: Page) => page.getByRole('region', { name: 'Service map' })
const service = (page: Page, name: string) => mapOf(page).getByRole('button', { name: new RegExp(`^\\w+ ${name} ?:`) })
const boxOf = async (locator: Locator) => (await locator.boundingBox())!
const placesOf = (page: Page) =>
  page.getByTestId('map-node').evaluateAll((all) => all.map((node) => JSON.stringify(node.getBoundingClientRect())))

async function expectWholeMap(page: Page, count: number): Promise<void> {
  const nodes = page.getByTestId('map-node')
  await expect(nodes).toHaveCount(count)
  for (const node of await nodes.all()) await expect(node).toBeInViewport({ ratio: 0.99 })
  const unreadable = await nodes.locator('> span').evaluateAll((all) =>
    all
      .filter((text) => {
        const scale = text.getBoundingClientRect().width / (text as HTMLElement).offsetWidth
        return parseFloat(getComputedStyle(text).fontSize) * scale < 10.8 || text.scrollWidth > text.clientWidth
      })
      .map((text) => text.textContent),
  )
  expect(unreadable).toEqual([])
}

test.use({ viewport: LAPTOP })

test('[U32] [U33] the map is whole in both layouts, zooms and pans, and leads to code and panels', async ({ page }) => {
  await page.goto(ALERTS)
  await chooseLayout(page, 'Write')
  await page.getByRole('button', { name: 'Show map' }).click()
  await expectWholeMap(page, 7)
  expect((await boxOf(page.getByRole('tabpanel'))).width).toBeGreaterThanOrEqual(480)
  await chooseLayout(page, 'Watch')
  await expectWholeMap(page, 7)
  expect((await boxOf(page.getByRole('tabpanel'))).height).toBeGreaterThanOrEqual(300)

  const orders = service(page, 'orders')
  const whole = await boxOf(orders)
  await page.getByRole('button', { name: 'Zoom in on the map' }).click()
  await page.keyboard.press('+')
  await page.keyboard.press('+')
  const zoomed = await boxOf(orders)
  expect(zoomed.width / whole.width).toBeCloseTo(1.4 ** 3)
  await page.keyboard.press('ArrowRight')
  expect((await boxOf(orders)).x).toBeCloseTo(zoomed.x - 48, 0)
  await page.keyboard.press('0')
  expect(await boxOf(orders)).toEqual(whole)

  await orders.hover()
  await page.keyboard.down('Control')
  for (let i = 0; i < 3; i++) await page.mouse.wheel(0, -100)
  await page.keyboard.up('Control')
  await expect.poll(async () => (await boxOf(orders)).width / whole.width).toBeGreaterThan(2.4)
  await orders.hover()
  const grabbed = await boxOf(orders)
  await page.mouse.down()
  await page.mouse.move(grabbed.x + grabbed.width / 2 + 30, grabbed.y + grabbed.height / 2, { steps: 3 })
  await page.mouse.up()
  expect((await boxOf(orders)).x).toBeGreaterThan(grabbed.x + 25)
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.getByRole('button', { name: 'Fit the whole map' }).click()
  await expectWholeMap(page, 7)

  await service(page, 'prometheus').click()
  await page.getByRole('dialog').getByRole('button', { name: 'Query' }).click()
  await expect(page.getByRole('tab', { selected: true })).toContainText('Metrics')
  await service(page, 'phone').click()
  await page.getByRole('button', { name: 'Open code' }).click()
  await expect(code(page)).toContainText('title="phone"')
  await expect(page.getByTestId('editor').getByRole('textbox')).toBeFocused()
})

test('[U11] [U14] [U33] nothing moves in a run; a trace opens at its root; the lab says when it is in the past', async ({
  page,
}) => {
  test.slow()
  await page.goto(CULPRIT)
  await chooseLayout(page, 'Watch')
  await expectWholeMap(page, 7)
  const before = await placesOf(page)
  expect((await boxOf(page.getByRole('region', { name: 'Virtual time' }))).height).toBe(56)
  await page
    .locator('article a[data-request]')
    .filter({ hasText: /buy\s+a teapot/ })
    .first()
    .click()
  await expect(page.getByTestId('response-status')).toBeVisible(SLOW)
  await page.getByRole('button', { name: 'Pause', exact: true }).click()

  await openPanel(page, 'Traces')
  const filter = page.getByRole('searchbox', { name: 'Filter the requests' })
  await filter.fill('teapot')
  const root = page.getByTestId('trace').and(page.locator('[aria-level="1"]'))
  const tree = page.getByRole('tree')
  expect(await tree.evaluate((list) => list.scrollHeight / list.clientHeight)).toBeGreaterThan(1.2)
  await expect(root).toBeInViewport({ ratio: 0.99 })
  await root.click()
  await openPanel(page, 'Logs')
  await openPanel(page, 'Traces')
  await expect(filter).toHaveValue('teapot')
  await expect(root).toHaveAttribute('aria-selected', 'true')
  await expect(root).toBeInViewport({ ratio: 0.99 })
  await page.getByRole('button', { name: 'Close the details' }).click()
  await tree.press('End')
  await expect(root).not.toBeInViewport()
  await tree.press('Escape')
  await page.getByRole('button', { name: 'Latest' }).click()
  await expect(root).toBeInViewport({ ratio: 0.99 })

  await page.getByRole('slider', { name: 'Moment of virtual time' }).press('ArrowLeft')
  await expect(mapOf(page).getByText(/^An earlier moment: the lab as it was at 00:/)).toBeVisible()
  expect(await placesOf(page)).toEqual(before)
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: 'Back to now' }).click()
  await expect(mapOf(page).getByText(/^Traffic in the last 10 s/)).toBeVisible()
})
