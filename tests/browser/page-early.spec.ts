import { expect, slowDown, test, type Page } from './test.ts'
import { editorReady, holdSandbox, LESSON, openLesson, SLOW } from './page.ts'

/**
 * Opens a lesson whose text is readable while its page is still loading. This script of the page is held back until the
 * returned function is called.
 */
async function openEarly(page: Page, script: 'react' | 'lesson'): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route(new RegExp(`/assets/${script}-.*\\.js$`), async (route) => {
    await promise
    await route.continue()
  })
  await page.goto(LESSON, { waitUntil: 'commit' })
  await expect(page.getByRole('main')).toHaveAttribute('aria-busy', 'true')
  await expect(page.locator('article a[data-file]').first()).toBeVisible()
  return resolve
}

test.beforeEach(({ context }) => holdSandbox(context))

test('[U2] keys pressed before the page can act on them are pressed again once, with what was typed after them', async ({
  page,
  context,
}) => {
  await slowDown(context, page, 4)
  const finish = await openEarly(page, 'lesson')
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('logs')
  finish()
  const search = page.getByRole('searchbox')
  await expect(search).toBeFocused(SLOW)
  await page.keyboard.type(' panel')
  await expect(search).toHaveValue('logs panel')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
  await expect(page.getByRole('img', { name: 'edited' })).toHaveCount(0)
})

for (const script of ['react', 'lesson'] as const)
  test(`[U2] a link of the text that is clicked before it can do anything does it later, without ${script}`, async ({
    page,
    context,
  }) => {
    await slowDown(context, page, 4)
    const finish = await openEarly(page, script)
    await page.locator('article a[data-file="payments/main.py"]').first().click()
    finish()
    await expect(page.getByRole('button', { name: /payments\/main\.py/, pressed: true })).toBeVisible()
  })

test('[U2] a key counts from the moment at which the page shows its buttons', async ({ page, context }) => {
  await slowDown(context, page, 6)
  // Runs inside the page, because no driver is fast enough for a gap between the appearance of a button and its key.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (![...document.querySelectorAll('button')].some((one) => one.textContent === 'Check')) return
      observer.disconnect()
      window.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, bubbles: true }))
    }).observe(document, { childList: true, subtree: true })
  })
  await page.goto(LESSON)
  await expect(page.getByRole('searchbox')).toBeFocused(SLOW)
})

test('[U2] what is typed into the code before the editor has come is written there', async ({ page }) => {
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route(/\/assets\/editor-.*\.js$/, async (route) => {
    await promise
    await route.continue()
  })
  await page.goto(LESSON, { waitUntil: 'commit' })
  await page
    .locator('pre')
    .filter({ hasText: 'The orders service' })
    .click({ position: { x: 2, y: 30 } })
  await page.keyboard.type('# mine')
  await page.keyboard.press('Enter')
  resolve()
  await expect(page.locator('.monaco-editor .view-line').nth(1)).toHaveText('# mine')
  await page.keyboard.type('# more')
  await expect(page.locator('.monaco-editor .view-line').nth(2)).toHaveText('# more')
})

test('[U2] where a reader has scrolled to before the page has come, it goes on', async ({ page }) => {
  const finish = await openEarly(page, 'react')
  const last = page.getByRole('article').getByRole('heading', { level: 2 }).last()
  await expect(last).not.toBeInViewport()
  const { y } = (await last.boundingBox())!
  await page.mouse.move(200, 300)
  await page.mouse.wheel(0, y - 300)
  await expect(last).toBeInViewport()
  finish()
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
  await expect(last).toBeInViewport()
})

test('[U2] whoever leaves the text before the page has come gets the page of the new address alone', async ({
  page,
}) => {
  const finish = await openEarly(page, 'react')
  await page.getByRole('link', { name: 'Faultline, course index' }).click()
  await expect(page.getByRole('article')).toHaveCount(0)
  finish()
  await expect(page.getByRole('link', { name: /timeout for every call/ })).toBeVisible()
  await expect(page.getByRole('main')).toHaveCount(1)
})

test('[U18] a lesson carries on without a late part of its page that fails to load, and says so', async ({ page }) => {
  await page.route(/\/assets\/StepFollower-/, (route) => route.abort())
  await page.goto(LESSON)
  await expect(page.getByText('The step buttons did not load. Check your connection')).toBeVisible(SLOW)
  await expect(page.getByTestId('editor')).toBeVisible()
})

test.describe('[D5] a reading place beyond the end of the early text', () => {
  const last = (page: Page) =>
    page.getByRole('article', { name: 'Lesson text' }).locator('section > div > :visible').last()
  const getTop = (page: Page) => last(page).evaluate((element) => Math.round(element.getBoundingClientRect().top))
  const expectTop = (page: Page, top: number) =>
    expect.poll(async () => Math.abs(top - (await getTop(page)))).toBeLessThan(3)

  async function reopen(page: Page): Promise<{ top: number; finish(): void }> {
    await openLesson(page)
    await last(page).evaluate((element) => element.scrollIntoView({ block: 'center' }))
    await last(page).evaluate((element) => element.closest('[tabindex="-1"]:has(article)')!.scrollBy(0, 80))
    const top = await getTop(page)
    await page.goto('about:blank')
    return { top, finish: await openEarly(page, 'react') }
  }

  test('survives a change of layout while the page loads', async ({ page }) => {
    const { top, finish } = await reopen(page)
    // A taller window scrolls the early text back, as a late font does. A lower one then moves its end far away.
    const { width, height } = page.viewportSize()!
    await page.setViewportSize({ width, height: height + 200 })
    expect(await getTop(page)).toBeGreaterThan(top + 200)
    await page.setViewportSize({ width, height: height - 200 })
    await expect.poll(() => page.evaluate(() => innerHeight)).toBe(height - 200)
    finish()
    await editorReady(page)
    await expectTop(page, top)
  })

  test('gives way to a reader who scrolls back a little while the page loads', async ({ page }) => {
    const { finish } = await reopen(page)
    const top = (await getTop(page)) + 60
    await page.mouse.move(200, 300)
    await page.mouse.wheel(0, -60)
    await expectTop(page, top)
    finish()
    await editorReady(page)
    await expectTop(page, top)
  })
})
