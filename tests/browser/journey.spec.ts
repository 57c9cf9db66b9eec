import { chargeBattery } from './battery.ts'
import { codeArea, openLesson, servicesReady, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** A learner's first lesson: open, run, check, edit, and check again. */
test.describe.configure({ timeout: 240_000 })

const FIRST = './#/lesson/01-rest-apis/01-first-endpoint'
const check = (page: Page) => page.getByRole('button', { name: 'Check', exact: true })
const lab = (page: Page) => page.getByRole('group', { name: 'Lab' })

test('the starter fails with a reason and a hint, the solution passes, also while the lab runs', async ({ page }) => {
  await chargeBattery(page)
  await openLesson(page, FIRST)
  await lab(page).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await check(page).click()
  await expect(page.getByText(/of 5 checks pass/).first()).toBeVisible(SLOW)
  await expect(page.getByText('failed').first()).toBeVisible()
  await page.getByRole('button', { name: 'Show the hint' }).first().click()
  await expect(page.getByRole('tabpanel').getByText('Hint', { exact: true })).toBeVisible()
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await check(page).click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)
  // [A17]
  await expect(page.getByText(/instructor/)).toHaveCount(0)
})
