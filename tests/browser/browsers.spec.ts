import { FIRST_VERSIONS } from '../../src/runtime/local/browser-versions.ts'
import { LAPTOP, LESSON, openLesson, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { CHROME_ON_IPAD, IPHONE } from './user-agents.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 150_000 })

const withoutJspi = (page: Page) => page.addInitScript(() => void Reflect.deleteProperty(WebAssembly, 'Suspending'))

for (const [device, userAgent] of Object.entries({ iPhone: IPHONE, iPad: CHROME_ON_IPAD })) {
  test(`[K22] checks run with an ${device}’s user agent`, async ({ playwright, launchOptions }) => {
    // The flag, unlike a context's option, is sure to reach the worker in the sandbox's frame.
    const args = [...launchOptions.args!, `--user-agent=${userAgent}`]
    const browser = await playwright.chromium.launch({ ...launchOptions, args })
    try {
      const page = await browser.newPage()
      await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
      await page.getByRole('button', { name: 'Check this step' }).click()
      // The starter has no GET /orders yet.
      await expect(page.getByTestId('check-result').first()).toContainText('405', SLOW)
    } finally {
      await browser.close()
    }
  })
}

test.describe(() => {
  test.use({ userAgent: IPHONE, viewport: PHONE })

  test('[K6] an iPhone without JSPI is told to update its system', async ({ page }) => {
    await withoutJspi(page)
    await page.goto(LESSON)
    await page.getByRole('button', { name: 'Lab', exact: true }).click()
    await expect(page.getByRole('alert').filter({ hasText: 'Labs need iOS 27 or later' })).toBeInViewport()
  })
})

test('[K6] a browser that cannot even parse the page is told which versions can', async ({ page }) => {
  await withoutJspi(page)
  await page.route('**/assets/main-*.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'new syntax!' }),
  )
  await page.goto(LESSON)
  for (const { name, first } of FIRST_VERSIONS) await expect(page.getByRole('alert')).toContainText(`${name} ${first}`)
  await expect(page.getByRole('alert')).toBeInViewport()
})
