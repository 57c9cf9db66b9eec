import { LAPTOP, openLesson, typeAtStart } from './page.ts'
import { expect, test } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 180_000 })

test('[U120] leaving a comparison before it is worked out throws nothing', async ({ page }) => {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  page.on('console', (message) => void (message.text().includes('no diff result') && errors.push(message.text())))
  await openLesson(page)
  await typeAtStart(page, '# mine')
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible({ timeout: 120_000 })
  await typeAtStart(page, '# later')
  const open = async () => {
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('searchbox').fill('Compare with an earlier version')
    await page.getByRole('menuitem', { name: 'Compare with an earlier version' }).click()
  }
  // Closes the dialog in the turn in which the comparison appears.
  const closed = page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        new MutationObserver((_, observer) => {
          if (document.querySelector('.monaco-diff-editor') === null) return
          observer.disconnect()
          document.querySelector<HTMLElement>('[role=dialog] [aria-label^=Close]')!.click()
          resolve()
        }).observe(document.body, { childList: true, subtree: true })
      }),
  )
  await open()
  await closed
  await expect(page.getByRole('dialog')).toBeHidden()
  // The worker answers in order, so the first comparison has ended when the second is shown.
  await open()
  await expect(page.locator('.monaco-diff-editor .line-delete').first()).toBeAttached()
  expect(errors).toEqual([])
})
