import { violations } from './axe.ts'
import { code, LAPTOP, openLesson, PHONE } from './page.ts'
import { expect, test, type Page } from './test.ts'

const LESSON = './#/lesson/01-rest-apis/02-errors'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).filter({ visible: true })
const alert = (page: Page, text: string) => page.getByRole('alert').filter({ hasText: text })

/** Fails every request for a script, until the returned function is called. */
async function withhold(page: Page, script: string): Promise<() => Promise<void>> {
  const address = new RegExp(`/assets/${script}-.*\\.js$`)
  await page.route(address, (route) => route.abort())
  return () => page.unroute(address)
}

test('[U106] a dialog or a part that does not load leaves the lesson working, and can be tried again', async ({
  page,
}, info) => {
  await page.setViewportSize(LAPTOP)
  const [releaseDialog, releasePart] = [await withhold(page, 'SolutionDialog'), await withhold(page, 'Comparison')]
  await openLesson(page, LESSON)
  await button(page, 'Solution').click()
  await button(page, 'Show the solution').click()
  const dialog = alert(page, 'The dialog did not load')
  await expect(dialog.getByRole('button', { name: 'Try again' })).toBeFocused()
  await expect(code(page)).toBeVisible()
  expect(await violations(page)).toEqual([])
  await page.screenshot({ path: info.outputPath('dialog.png') })
  await page.keyboard.press('Enter')
  await dialog.getByRole('button', { name: 'Close' }).click()
  await releaseDialog()
  await button(page, 'Solution').click()
  await button(page, 'Show the solution').click()
  await expect(page.getByRole('dialog', { name: 'Your files and the solution' })).toBeVisible()
  await page.keyboard.press('Escape')

  await button(page, 'Show me how').first().click()
  const part = alert(page, 'The comparison did not load')
  await part.getByRole('button', { name: 'Close' }).click()
  await expect(part).toBeHidden()
  await button(page, 'Show me how').first().click()
  await expect(part).toBeVisible()
  await page.setViewportSize(PHONE)
  await expect(code(page)).toBeVisible()
  await expect(part).toBeInViewport()
  await page.screenshot({ path: info.outputPath('part.png') })
  await releasePart()
  await part.getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('region', { name: /^Solution: / })).toBeVisible()
})

test('[U106] a page that does not load can be left, and tried again', async ({ page }) => {
  const release = await withhold(page, 'PlaygroundHome')
  const failure = page.getByRole('heading', { name: 'This page did not load' })
  await page.goto('./#/playground')
  await expect(failure).toBeVisible()
  await page.getByRole('link', { name: 'All lessons' }).click()
  await page.getByRole('link', { name: 'Playground', exact: true }).first().click()
  await expect(failure).toBeVisible()
  await release()
  await button(page, 'Try again without reloading').click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Playground')
})

test('[U106] an editor that has loaded needs no further file to compare two versions', async ({ page, context }) => {
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  await context.route(/\/assets\/editor\.worker-/, (route) => route.abort())
  await openLesson(page, LESSON)
  await button(page, 'Solution').click()
  await button(page, 'Show the solution').click()
  await expect(page.getByRole('dialog').locator('.line-insert').first()).toBeVisible()
  expect(errors).toEqual([])
})

for (const [part, scripts] of Object.entries({ first: /\/assets\/.*\.js$/, main: /\/assets\/main-.*\.js$/ }))
  test(`[U102] if its ${part} script does not arrive, the page says so, and starts once it is online`, async ({
    page,
  }) => {
    await page.route(scripts, (route) => route.abort())
    await page.goto('./')
    await expect(page.getByRole('alert')).toHaveText(/^The page did not load/)
    await page.unroute(scripts)
    await page.context().setOffline(true)
    await page.context().setOffline(false)
    await expect(page.getByRole('navigation', { name: 'Course' })).toBeVisible()
  })
