import { expect, test, type Page } from './test.ts'
import { code, codeArea, holdSandbox, LESSON, openLesson, PHONE, servicesReady, SLOW, typeAtStart } from './page.ts'

/** Returns the editor's lines from top to bottom. Their order in the document is arbitrary. */
const linesOf = async (page: Page): Promise<string[]> => (await code(page).innerText()).split('\n').sort()

const palette = async (page: Page, words: string): Promise<void> => {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(words)
  await page.keyboard.press('Enter')
}

test('[U1] no key deletes a file; a deletion is undone by its notice and by the palette, with tabs, cursor and Undo', async ({
  page,
}) => {
  await holdSandbox(page)
  await openLesson(page)
  await typeAtStart(page, '# mine\n')
  for (const key of ['Alt+Delete', 'Alt+Backspace']) await page.keyboard.press(key)
  const file = page.getByRole('button', { name: /orders\/main\.py/, pressed: true })
  await expect(file).toBeVisible()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('#newer')
  await expect(code(page)).toContainText('#newer# mine')
  const mine = await linesOf(page)

  for (const undo of [
    () => page.getByRole('button', { name: 'Undo' }).click(),
    () => palette(page, 'undo deleting orders'),
  ]) {
    await palette(page, 'delete orders/main.py')
    await expect(page.getByText('Deleted orders/main.py.').last()).toBeVisible()
    await expect(file).toHaveCount(0)
    await undo()
    await expect(file).toBeVisible()
    await expect.poll(() => linesOf(page)).toEqual(mine)
  }
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(code(page)).not.toContainText('newer')
})

test('[U1] a reset of all files is undone whole, also the files that were added', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await typeAtStart(page, '# mine')
  await page.keyboard.press('Alt+n')
  await page.getByRole('textbox', { name: 'Path in the project' }).fill('orders/clients.py')
  await page.keyboard.press('Enter')
  const added = page.getByRole('button', { name: /clients\.py/, pressed: true })
  await expect(added).toBeVisible()
  await page.keyboard.press('Alt+Shift+z')
  await page.getByRole('alertdialog').getByRole('button', { name: 'Reset' }).click()
  await expect(page.getByRole('button', { name: /clients\.py/ })).toHaveCount(0)
  await expect(code(page)).not.toContainText('# mine')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(added).toBeVisible()
  await page.getByRole('button', { name: /^orders\/main\.py/ }).click()
  await expect(code(page)).toContainText('# mine')
})

test('[U1] Ctrl+S in a running lab keeps the run and applies the edits', async ({ page }) => {
  await openLesson(page)
  await page.keyboard.press('ControlOrMeta+s')
  await servicesReady(page, 'orders', 'payments')
  const events = page.getByRole('listbox', { name: 'Events' }).getByRole('option')
  await page.keyboard.press('Alt+3')
  const first = await events.first().innerText()
  await typeAtStart(page, '# mine\n')
  await page.keyboard.press('ControlOrMeta+s')
  await expect(page.getByText(/^Saved\. (Restarted orders|The lab is running your latest code)\.$/)).toBeVisible()
  await page.keyboard.press('Alt+3')
  await expect(
    events
      .filter({ hasText: /process start/i })
      .or(events.filter({ hasText: /restart/i }))
      .first(),
  ).toBeVisible()
  await page.keyboard.press('Alt+3')
  expect(await events.first().innerText()).toBe(first)
})

test('[U1] a run that was started again by its own key is brought back with its requests and faults', async ({
  page,
}) => {
  await openLesson(page)
  await page.keyboard.press('Alt+r')
  await servicesReady(page, 'orders', 'payments')
  const slow = page.locator('article a[data-fault="Slow payments"]').first()
  await slow.click()
  await expect(slow).toHaveAttribute('data-armed', '')
  await page.keyboard.press('Alt+r')
  await expect(slow).not.toHaveAttribute('data-armed', '')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(slow).toHaveAttribute('data-armed', '', SLOW)
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
})

test('[U1] on a phone the notice with Undo leaves the line under the code free', async ({ page }) => {
  await holdSandbox(page)
  await page.setViewportSize(PHONE)
  await page.goto(LESSON)
  await page.getByRole('button', { name: 'Code', exact: true }).click()
  await expect(code(page).locator('.view-line').first()).toBeVisible()
  await palette(page, 'delete orders/main.py')
  const notice = page.getByRole('alertdialog').filter({ hasText: 'Deleted orders/main.py.' })
  await expect(notice).toBeVisible()
  const [over, under] = [
    await notice.boundingBox(),
    await page.getByText(/^Saved in this browser|^Saving/).boundingBox(),
  ]
  expect(over!.y + over!.height).toBeLessThanOrEqual(under!.y)
})
