import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { code, LAPTOP, openFile, openLesson, PHONE, replaceFile, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })
const LESSON = '01-rest-apis/02-errors'
const SOLUTION = fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8')

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).filter({ visible: true }).first()
const focused = (page: Page) => page.locator(':focus')
const editor = (page: Page) => page.getByTestId('editor')
const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

async function check(page: Page, text: string): Promise<void> {
  await openLesson(page, `./#/lesson/${LESSON}`)
  await openFile(page, 'orders/main.py')
  await replaceFile(page, text)
  await button(page, 'Check').press('Enter')
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
}

test('[U107] [U108] Check keeps the focus, and the debugger leads back to the editor’s line', async ({ page }) => {
  await check(page, SOLUTION.replace('new.quantity > left', 'new.quantity >= left'))
  await expect(button(page, 'Check')).toBeFocused()
  const place = page.getByTestId('debug-place')
  const older = page.getByText('This is older code.')
  await button(page, 'Show the hint').click()
  await button(page, 'Debug').click()
  await expect(place).toBeVisible(SLOW)
  await expect(older).toBeHidden()
  await page.keyboard.press('Shift+F5')
  await expect(editor(page).locator(':focus')).toHaveCount(1)
  await expect(page.getByTestId('check-help').first()).toBeVisible()
  await expect(page.getByRole('region', { name: 'Last failure' })).toBeHidden()
  await shot(page, 'closed')

  await typeAtStart(page, '# a\n# b\n')
  await shot(page, 'typing')
  await button(page, 'Debug').click()
  await expect(older).toBeVisible(SLOW)
  await shot(page, 'older')
  const line = Number(/main\.py:(\d+)/.exec(await place.innerText())![1])
  await button(page, 'Edit this line').click()
  await expect(editor(page).locator('.active-line-number')).toHaveText(String(line + 2))

  await page.keyboard.press('ControlOrMeta+Home')
  await page.setViewportSize(PHONE)
  await button(page, 'Lab').click()
  await button(page, 'Debug').click()
  await expect(older).toBeVisible(SLOW)
  await shot(page, 'phone-older')
  await button(page, 'Close the debugger').click()
  await expect(editor(page).locator('.line-numbers', { hasText: new RegExp(`^${line + 2}$`) })).toBeInViewport()
  await expect(focused(page)).toHaveCount(1)
  await shot(page, 'phone-closed')
})

test('[DB14] [U81] the debugger names a syntax error, and a reset takes its marks away', async ({ page }) => {
  await check(page, SOLUTION.replace('new.quantity > left:', 'new.quantity > left'))
  await button(page, 'Debug').click()
  const debugging = page.getByRole('region', { name: 'Debugger' })
  await expect(debugging).toContainText(/orders was not running.*SyntaxError/, SLOW)
  await shot(page, 'syntax')
  await debugging.getByRole('button', { name: /^Open orders\/main\.py/ }).click()
  await page.setViewportSize(PHONE)
  await page.getByRole('region', { name: 'Last failure' }).getByRole('link').click()
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill('reset all')
  await page.getByRole('menuitem', { name: /Reset all/ }).click()
  await button(page, 'Reset').click()
  await expect(code(page)).toBeVisible()
  await expect(page.locator('.faultline-failure-line')).toHaveCount(0)
  await expect(page.getByRole('region', { name: 'Last failure' })).toBeHidden()
  await expect(focused(page)).toHaveCount(1)
})

test('[U108] the focus stays near a button that goes, and starts anew on another page', async ({ page }) => {
  await openLesson(page, `./#/lesson/${LESSON}`)
  await button(page, 'Commands').press('Enter')
  await expect(page.getByRole('searchbox')).toBeFocused()
  await page
    .locator('header button', { hasText: 'Commands' })
    .evaluate((one: HTMLElement) => (one.style.display = 'none'))
  await page.keyboard.press('Escape')
  await expect(page.getByRole('banner').locator('div:focus')).toHaveCount(1)
  await page.keyboard.press('Tab')
  await expect(page.getByRole('banner').locator('a:focus, button:focus')).toHaveCount(1)
  await page.goto('./#/self-test')
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused()
})

test('[U108] the palette takes the focus while something else on the page is in transition', async ({ page }) => {
  await openLesson(page, `./#/lesson/${LESSON}`)
  // React Aria defers the focus only once it has loaded, so the first opening is no test.
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox')).toBeFocused()
  await page.keyboard.press('Escape')
  await page.getByRole('banner').evaluate((banner: HTMLElement) => {
    const running = new Promise((resolve) => banner.addEventListener('transitionrun', resolve))
    Object.assign(banner.style, { transition: 'opacity 3600s', opacity: '0' })
    return running.then(() => {})
  })
  await button(page, 'Commands').press('Enter')
  await expect(page.getByRole('searchbox')).toBeFocused()
})

test('[U17] the header shows a part’s name in full or not at all', async ({ page }) => {
  await openLesson(page)
  const part = page.getByRole('banner').getByTitle('Resilience', { exact: true })
  for (const width of [1600, 1280, 1150, 1000, 920]) {
    await page.setViewportSize({ width, height: 720 })
    await expect.poll(() => part.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
  }
  await page.setViewportSize({ width: 1600, height: 720 })
  await expect(part).toBeVisible()
})

test('[U108] the focus returns with a page that was hidden while the next one loaded', async ({ page }) => {
  await page.goto('./#/write')
  const start = page.getByRole('button', { name: 'Start with a small example' })
  await page.getByText('None yet').waitFor()
  await page.route(/\/assets\/DraftLoader-/, () => {})
  await start.click()
  await expect(start).toBeHidden()
  await page.waitForFunction(() => document.activeElement === document.body)
  for (let frame = 0; frame < 3; frame++) await page.evaluate(() => new Promise(requestAnimationFrame))
  await page.goBack()
  await expect(start).toBeFocused()
})
