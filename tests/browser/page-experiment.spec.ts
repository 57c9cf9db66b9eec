import { code, LESSON, openLesson, openPanel, SLOW } from './page.ts'
import { expect, test } from './test.ts'

/** The probe expects a response from orders within a second. The fault delays payments by 3 s in each direction. */
test('[X5] [X6] an experiment is built in the form, finds the weakness, and shows the moment', async ({ page }) => {
  await openLesson(page, LESSON)
  await openPanel(page, 'Experiment')
  await page.getByRole('button', { name: 'New experiment' }).click()
  await expect(code(page)).toContainText('steady-state-hypothesis')

  await page.getByRole('button', { name: 'Add a probe' }).click()
  await page.getByRole('textbox', { name: 'Address' }).fill('http://orders:8001/orders/o-1')
  await page.keyboard.press('Enter')
  await expect(page.getByText('GET http://orders:8001/orders/o-1 returns 200 within 1 s')).toBeVisible()

  await page.getByRole('button', { name: 'Add an action' }).click()
  await page.getByRole('combobox', { name: 'From' }).selectOption('orders')
  await page.getByRole('combobox', { name: 'To', exact: true }).selectOption('payments')
  await page.getByRole('button', { name: 'Add', exact: true }).click()
  await page.getByRole('button', { name: 'Clear it here' }).click()
  await expect(page.getByText('Nothing clears the fault')).toBeHidden()

  await page.getByRole('button', { name: 'Run the experiment' }).click()
  const result = page.getByRole('region', { name: 'Result' })
  await expect(result).toContainText('The steady state did not hold after the method', SLOW)
  await expect(result).toContainText('orders-responds got no response: timed out after 1 s')
  await result.getByRole('button', { name: /^Show / }).click()
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible()
  // The rollback has cleared the fault.
  await page.getByRole('button', { name: 'Back to now' }).click()
  await openPanel(page, 'Faults')
  await expect(page.getByText('No faults are active.')).toBeVisible()
})
