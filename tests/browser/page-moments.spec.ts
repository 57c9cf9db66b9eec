import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { expect, test } from './test.ts'
import { code, openLesson, openPanel, servicesReady, SLOW } from './page.ts'

const SOLUTION = fs.readFileSync(frozen('04-resilience/01-timeouts', 'solution/orders/main.py'), 'utf8')

test('[U16] by keyboard alone: break, look, go back, fix, prove', async ({ page }) => {
  test.slow()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await openLesson(page)
  await page.keyboard.press('Alt+r')
  await servicesReady(page, 'orders', 'payments')
  const crash = async () => {
    await page.getByRole('button', { name: /^Service payments/ }).focus()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Crash' }).focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('button', { name: /^Service payments.*crashed/ })).toBeVisible(SLOW)
  }

  // Break the service.
  await crash()
  await page.getByLabel('Address').press('Shift+Enter')
  await expect(page.getByRole('heading', { name: '500 Internal Server Error' })).toBeVisible(SLOW)

  // Look at the moment before the crash. This does not disturb the run.
  const strip = page.getByRole('slider', { name: 'Moment of virtual time' })
  await strip.focus()
  await expect(async () => {
    await page.keyboard.press('p')
    expect(await strip.getAttribute('aria-valuetext')).toContain('payments crashed')
  }).toPass()
  await page.keyboard.press('Shift+ArrowLeft')
  await expect(page.getByRole('button', { name: /^Service payments.*ready/ })).toBeVisible()
  await expect(page.getByText('This run continues from')).toHaveCount(0)

  // Go back and fix it: the edit applies at that moment.
  await page.evaluate((text) => navigator.clipboard.writeText(text), SOLUTION)
  for (const [key, place] of [
    ['F6', '[data-pane="code"]'],
    ['Tab', '[data-testid="editor"]'],
  ] as const) {
    while (!(await page.evaluate((selector) => document.activeElement?.closest(selector) != null, place)))
      await page.keyboard.press(key)
  }
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+v')
  await expect(code(page)).toContainText('degraded')
  await page.keyboard.press('ControlOrMeta+s')
  await expect(page.getByText('This run continues from')).toBeVisible(SLOW)
  await servicesReady(page, 'orders', 'payments')

  // Prove it: the same request now gives another result.
  await crash()
  await page.getByRole('button', { name: 'Send again' }).press('Enter')
  await expect(page.getByRole('heading', { name: '200 OK' })).toBeVisible(SLOW)
  await expect(
    page.getByText(/GET \/orders\/o-1 to orders: 200 OK now, 500 Internal Server Error originally/),
  ).toBeVisible()
  await page.getByRole('button', { name: 'Bring it back' }).focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: '500 Internal Server Error' })).toBeVisible(SLOW)
})

test('[U16] the run stops by itself at an event that was written', async ({ page }) => {
  test.slow()
  await openLesson(page)
  await page.keyboard.press('Alt+r')
  await servicesReady(page, 'orders', 'payments')
  await openPanel(page, 'Events')
  const field = page.getByLabel('Stop at')
  await field.fill('something odd')
  await field.press('Enter')
  await expect(page.getByText(/Write it like/)).toBeVisible()
  await field.fill('the first request to payments')
  await field.press('Enter')
  await expect(page.getByText('Stops at: the first request to payments')).toBeVisible()
  await page.getByRole('tab', { name: /^Requests/ }).click()
  await page.getByLabel('Address').focus()
  await page.keyboard.press('Shift+Enter')
  await expect(page.getByText(/^Stopped: /)).toBeVisible(SLOW)
  await expect(page.getByRole('heading', { name: '200 OK' })).toHaveCount(0)
  await page.keyboard.press('F8')
  await expect(page.getByRole('heading', { name: '200 OK' })).toBeVisible(SLOW)
})
