import { violations } from './axe.ts'
import { LAPTOP, LESSON, PHONE } from './page.ts'
import { pagesWithDouble } from './pages-with-double.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 600_000 })
/** A group of steps starts Python several times. */
const GROUP = { timeout: 280_000 }

const group = (page: Page, name = 'This browser and this site') => page.getByRole('region', { name })
const step = (page: Page, name: string, within?: string) =>
  group(page, within)
    .getByRole('listitem')
    .filter({ has: page.getByRole('heading', { name, exact: true }) })
const report = (page: Page) => page.getByRole('textbox', { name: 'Report text' })
const finished = (page: Page, within?: string) =>
  expect(group(page, within).getByRole('status')).toContainText('Finished', GROUP)
const withoutJspi = (page: Page) => page.addInitScript(() => void Reflect.deleteProperty(WebAssembly, 'Suspending'))

test.describe('with a double of the service', () => {
  test.use({ serviceWorkers: 'allow', viewport: LAPTOP })

  test('[W8] [W11] [W12] [W16] every step passes, and the container gives the same logs', async ({ page, context }) => {
    const { service, url, close } = await pagesWithDouble(page)
    try {
      await page.goto(`${url}isolated.html#/self-test`)
      await finished(page)
      expect(await report(page).inputValue()).not.toMatch(/FAILED|SKIPPED/)
      expect(service.requests).toEqual([])

      await page.getByRole('button', { name: 'Contact StackBlitz and test a container' }).click()
      await finished(page, 'WebContainer')
      await context.grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.getByRole('button', { name: 'Copy the report' }).click()
      await expect(page.getByText('Copied.', { exact: true })).toBeVisible()
      const text = await page.evaluate(() => navigator.clipboard.readText())
      expect(text).not.toMatch(/FAILED|SKIPPED|^(NO|UNKNOWN) /m)
      expect(text).toContain('embedder policy: require-corp; from the service worker')
      expect(text).toContain('YES     Pyodide starts')
      expect(text).toMatch(/PASSED {2}Run PostgreSQL \(\d+\.\d s\)\n.*read it back.*as in the built-in sandbox/)
      expect(text.match(/as in the built-in sandbox/g)).toHaveLength(4)
      const [fetched, framed] = service.requests
      expect([fetched, framed]).toEqual([framed, expect.stringMatching(/^\/headless\?/)])
      expect(await violations(page)).toEqual([])
    } finally {
      await close()
    }
  })
})

test.describe('on a phone without JSPI', () => {
  test.use({ serviceWorkers: 'allow', viewport: PHONE })

  test('[W11] the test names what is missing, and leads to the isolated page', async ({ page }) => {
    await withoutJspi(page)
    await page.goto('./#/self-test')
    await finished(page)
    await expect(step(page, 'WebAssembly with JSPI')).toContainText(/Failed.*You can still read and edit/)
    await expect(step(page, 'Start the built-in sandbox')).toContainText(/Skipped.*Needs “WebAssembly with JSPI”/)
    await expect(step(page, 'Storage')).toContainText('Passed')
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(PHONE.width)
    expect(await violations(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    expect(await violations(page, { onlyColours: true })).toEqual([])

    await page.getByRole('link', { name: 'Repeat the self-test on the isolated page' }).click()
    await expect(step(page, 'Cross-origin isolation')).toContainText('This page is isolated', GROUP)
  })
})

test('[W11] a message about the browser leads to the test, which finds the faults of a site', async ({ page }) => {
  await withoutJspi(page)
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => Promise.reject(new Error('Storage is blocked.'))
  })
  await page.route('**/sandbox/site.zip*', (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await page.route('**/isolated.html', (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await page.goto(LESSON)
  await page.getByRole('link', { name: 'Test this browser and site' }).click()
  await finished(page)
  await expect(step(page, 'The site’s files')).toContainText(/Failed.*site\.zip\S* \(an HTML page instead\)/)
  await expect(step(page, 'Service worker')).toContainText(/Failed.*Storage is blocked.*still works online/)
  await expect(step(page, 'Cross-origin isolation')).toContainText(/Failed.*opener policy: none/)
  await expect(group(page, 'WebContainer').getByRole('button')).toHaveCount(0)
})
