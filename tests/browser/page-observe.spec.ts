import fs from 'node:fs'
import type { Page } from '@playwright/test'
import {
  chooseLayout,
  LAPTOP,
  openFile,
  openLesson,
  openPanel,
  PHONE,
  replaceFile,
  servicesReady,
  SLOW,
} from './page.ts'
import { expect, test } from './test.ts'

const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
const run = (page: Page) => page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run' }).click()
const follow = (page: Page, text: RegExp) => page.locator('article a').filter({ hasText: text }).first().click()

test('[S5] [S6] in the PostgreSQL lesson, a slow database is blamed on the database', async ({ page }) => {
  test.setTimeout(240_000)
  const folder = '01-rest-apis/15-locks-and-queries'
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${folder}`)
  const solution = `lessons/${folder}/solution`
  for (const path of fs.globSync('**/*.{py,yaml}', { cwd: solution })) {
    await openFile(page, path)
    await replaceFile(page, fs.readFileSync(`${solution}/${path}`, 'utf8'))
  }
  await run(page)
  await servicesReady(page, 'orders')
  await follow(page, /^Slow the database down/)
  await follow(page, /tea\s+set/i)
  await expect(page.getByTestId('response-status')).toContainText('201', SLOW)
  await chooseLayout(page, 'Watch')
  const insert = page.getByRole('button', { name: /orders → db\s*INSERT orders/ })
  await insert.scrollIntoViewIfNeeded()
  await shot(page, 'calls')

  await openPanel(page, 'Traces')
  await page.getByTestId('trace').filter({ hasText: 'POST /orders' }).click()
  const details = page.getByRole('region', { name: 'The selected request' })
  await expect(details).toContainText(/orders waited 1\.\d+ s for db \(\d+ round trips\), mostly on the network/)
  await expect(details).toContainText('The link from orders to db has had the fault')
  await shot(page, 'trace')
  await details.getByRole('button', { name: 'Sequence and table' }).click()
  await expect(page.getByRole('img', { name: /^Sequence diagram/ })).toContainText('COMMIT')
  await expect(
    page
      .getByRole('row', { name: /POST \/orders/ })
      .getByRole('cell')
      .last(),
  ).toHaveText('none')
  await shot(page, 'sequence')
  await page.keyboard.press('Escape')
  await details.getByRole('button', { name: 'Close the details' }).click()

  await follow(page, /five kettle orders/)
  await openPanel(page, 'Traces')
  await page.getByRole('tabpanel').getByRole('searchbox').fill('"lock wait"')
  const blocked = page.getByTestId('trace').filter({ hasText: 'lock wait' }).first()
  await blocked.waitFor()
  // Until the requests have ended, their new rows move the others from under the pointer.
  await expect(page.getByRole('tabpanel').getByText('0 waiting', { exact: true })).toBeVisible(SLOW)
  await blocked.click()
  await expect(details).toContainText(/was blocked for .* by another request, POST \/orders/)
  await shot(page, 'lock')
  await page.setViewportSize(PHONE)
  await shot(page, 'phone')
})

test('[M8] [M9] a dashboard is redrawn over its data, and the next lesson opens at ×1', async ({ page }) => {
  test.setTimeout(240_000)
  const folder = '05-observability/06-dashboard'
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${folder}`)
  await run(page)
  await servicesReady(page, 'orders')
  const speed = (name: string) => page.getByRole('group', { name: 'Speed' }).getByText(name, { exact: true })
  await speed('×10').click()
  await expect(page.getByLabel(/^Virtual time 01:/)).toBeVisible(SLOW)
  await page.keyboard.press('F8')
  await openPanel(page, 'Metrics')
  await page.getByRole('button', { name: 'Grafana dashboards' }).click()
  await chooseLayout(page, 'Write')

  const file = 'grafana/dashboards/orders.json'
  const start = fs.readFileSync(`lessons/${folder}/start/${file}`, 'utf8')
  await replaceFile(page, start.replace('Average duration', 'Mean').replace('"average"', '"all routes"'))
  const panel = page.getByRole('tabpanel', { name: /^Metrics/ })
  await expect(panel).toContainText(/Mean.*all routes\s*7\d(\.\d)? ms/)
  await replaceFile(page, '{"title": ')
  await expect(panel).toContainText('This is the last valid version')
  await expect(panel).toContainText('Mean')
  await shot(page, 'invalid')
  await replaceFile(page, fs.readFileSync(`lessons/${folder}/solution/${file}`, 'utf8'))
  await expect(panel).toContainText(/Good requests.*100/)
  await expect(page.getByLabel(/^Virtual time 01:/)).toBeVisible()
  await shot(page, 'redrawn')

  await chooseLayout(page, 'Watch')
  const rate = panel.getByRole('slider', { name: /^Rate/ })
  const firstPoint = async () => {
    await rate.focus()
    await page.keyboard.press('Home')
    return rate.getAttribute('aria-valuetext')
  }
  await expect.poll(firstPoint).toMatch(/^00:[01]/)
  await panel.getByLabel('Range', { exact: true }).selectOption('Last 30 seconds')
  await expect.poll(firstPoint).toMatch(/^00:[345]/)
  await shot(page, 'range')

  await page.evaluate(() => (location.hash = '#/lesson/04-resilience/01-timeouts'))
  await expect(page).toHaveTitle(/^A timeout for every call/)
  await expect(speed('×1')).toHaveAttribute('aria-pressed', 'true')
})
