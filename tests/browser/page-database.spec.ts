import fs from 'node:fs'
import { LAPTOP, openLesson, replaceFile, servicesReady, SLOW } from './page.ts'
import { expect, test } from './test.ts'

const FOLDER = '02-one-to-many/06-database'

test('[U36] in the database lesson, the learner sees their order without typing SQL', async ({ page }) => {
  test.setTimeout(180_000)
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${FOLDER}`)
  await replaceFile(page, fs.readFileSync(`lessons/${FOLDER}/solution/orders/main.py`, 'utf8'))
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run' }).click()
  const showDatabase = () => page.locator('article').getByText('Database', { exact: true }).first().click()
  await showDatabase()
  await expect(page.getByTestId('database-table')).toHaveText(['orders 0', 'items 3'], SLOW)
  await servicesReady(page, 'stock')

  await page.locator('article a[data-request]').first().click()
  await expect(page.getByTestId('response-status')).toContainText('200', SLOW)
  await showDatabase()
  await expect(page.getByTestId('database-row')).toHaveText(['newb-1teapot'])
  await expect(page.getByTestId('database-row')).toBeInViewport()
  await page.screenshot({ path: test.info().outputPath('order.png') })

  const answer = page.getByRole('region', { name: 'Answer' })
  const ask = async (text: string) => {
    await page.getByLabel('SQL', { exact: true }).fill(text)
    await page.keyboard.press('Shift+Enter')
  }
  await page.getByRole('button', { name: 'Query', exact: true }).click()
  await ask('select * from items')
  await expect(answer).toContainText('Try another database: stock.')
  await ask("\\c stock\nupdate items set pieces = 7 where name = 'cup'")
  await expect(answer).toContainText('UPDATE 1')
  await page.getByRole('button', { name: 'Rows', exact: true }).click()
  await expect(page.getByTestId('database-row').first()).toContainText('cup7')
})
