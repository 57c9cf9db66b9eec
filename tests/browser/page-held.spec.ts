import { violations } from './axe.ts'
import { LAPTOP, openFile, openLesson, openPanel, PHONE, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, test } from './test.ts'

test.describe.configure({ timeout: 200_000 })
const WHOLE = { ratio: 1 }

test('[F37] a request that hangs names the fault that holds it, and clears it', async ({ page }, info) => {
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) })
  await page.setViewportSize(LAPTOP)
  await openLesson(page)
  await openFile(page, 'orders/main.py')
  // Without a timeout of its own, orders waits for payments for ever.
  await typeAtStart(page, 'import httpx2\nhttpx2.AsyncClient.timeout = httpx2.Timeout(None)\n')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders', 'payments')
  const response = page.getByRole('region', { name: 'Response' })
  const status = page.getByTestId('response-status')
  const restore = response.getByRole('button', { name: 'Restore the link' })
  const send = () => page.locator('article a[data-request="Show an order"]').first().click()
  const cut = async () => {
    await openPanel(page, 'Faults')
    await page.getByRole('button', { name: 'Cut the network' }).click()
    await send()
  }
  const fault = 'The fault “cut” on the link from orders to payments'

  // This is the first request, because payments might close a kept-alive connection during the cut.
  await cut()
  await expect(response).toContainText(`${fault} is delaying this request.`, SLOW)
  await expect(restore).toBeInViewport(WHOLE)
  await picture('waiting')
  await restore.click()
  await expect(status).toHaveText('200 OK', SLOW)
  await expect(response).not.toContainText('The fault')

  await cut()
  await page.keyboard.press('Alt+Shift+2')
  await expect(status).toContainText('timed out', SLOW)
  await page.keyboard.press('Alt+Shift+1')
  await expect(response).toContainText(`${fault} delayed this request.`)
  expect(await violations(page)).toEqual([])
  await page.setViewportSize(PHONE)
  await expect(restore).toBeInViewport(WHOLE)
  await picture('phone')
  await restore.click()
  await expect(response).toContainText('It is no longer active, so send the request again.', SLOW)
  await expect(restore).toHaveCount(0)
})
