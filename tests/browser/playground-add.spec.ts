import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openFile, PHONE, replaceFile, servicesReady, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
const addSection = (page: Page) => page.getByRole('region', { name: 'Add', exact: true })

async function startFrom(page: Page, template: string): Promise<void> {
  await page.goto('./#/playground')
  await page.getByRole('button', { name: template, exact: true }).click()
}

async function openDialog(page: Page, name: string) {
  await addSection(page).getByRole('button', { name: 'Add a service, database or broker' }).click()
  await page.getByRole('menuitem', { name: name.replace(/^Add (a )?/, '') }).click()
  return page.getByRole('dialog', { name })
}

test('[PG7, PG8] with no typing, a request stores a row and reaches a Kafka consumer', async ({ page }) => {
  test.setTimeout(300_000)
  await page.setViewportSize(LAPTOP)
  await page.goto('./#/playground')
  await expect(page.getByRole('button', { name: 'Serverless function' })).toBeInViewport()
  expect(await violations(page)).toEqual([])
  await shot(page, 'templates')
  await startFrom(page, 'REST API')
  await editorReady(page)
  await page.getByRole('link', { name: 'Create an item' }).click()
  await expect(page.getByTestId('response-status')).toContainText('201', SLOW)
  await shot(page, 'project')

  const database = await openDialog(page, 'Add PostgreSQL')
  await expect(database.getByLabel('Name')).toBeFocused()
  await page.keyboard.press('Enter')
  const broker = await openDialog(page, 'Add Kafka')
  await broker.getByText('api/main.py').click()
  await expect(broker).toContainText('+    await kafka_producer.publish(item)')
  expect(await violations(page)).toEqual([])
  await shot(page, 'dialog')
  await broker.getByRole('button', { name: 'Add', exact: true }).click()

  const add = addSection(page)
  await servicesReady(page, 'api', 'worker')
  await add.getByRole('button', { name: 'Create an item' }).click()
  await expect(page.getByTestId('response-status')).toContainText('201', SLOW)
  await add.getByRole('button', { name: 'Show the messages' }).click()
  await expect(page.getByRole('tabpanel', { name: /^Bus/ })).toContainText('items', SLOW)
  await shot(page, 'added')
  await page.keyboard.press('Alt+2')
  await expect(page.getByText(/handled item \w+: teapot/)).toBeVisible(SLOW)
  await page.keyboard.press('Alt+q')
  await expect(page.getByTestId('database-row')).toHaveText([/teapot/], SLOW)

  await add.getByRole('button', { name: 'Undo' }).click()
  await expect(add).toContainText('Added PostgreSQL.')
  await expect(code(page)).toContainText('import database')
  await expect(code(page)).not.toContainText('kafka')
  await expect(page.getByRole('button', { name: /^Service worker/ })).toHaveCount(0, SLOW)
})

test('[PG7] the links of a README send a request and open the dashboard', async ({ page }) => {
  test.setTimeout(240_000)
  await page.setViewportSize(LAPTOP)
  await startFrom(page, 'Observed system')
  await editorReady(page)
  await page.getByRole('link', { name: 'Create an item' }).click()
  await expect(page.getByTestId('response-status')).toContainText('201', SLOW)
  await page.getByRole('link', { name: 'dashboard' }).click()
  await expect(page.getByText('api 201').first()).toBeVisible(SLOW)
  await shot(page, 'dashboard')
})

test('[PG9] a name that is taken, and a broken Compose file, get a message', async ({ page }) => {
  test.setTimeout(180_000)
  await page.setViewportSize(LAPTOP)
  await page.emulateMedia({ colorScheme: 'dark' })
  await startFrom(page, 'REST API')
  await editorReady(page)
  const service = await openDialog(page, 'Add a service')
  await service.getByLabel('Name').fill('api')
  await expect(service.getByRole('alert')).toHaveText('There is already a service named api.')
  await expect(service.getByRole('button', { name: 'Add', exact: true })).toBeDisabled()
  expect(await violations(page)).toEqual([])
  await service.getByRole('button', { name: 'Cancel' }).click()

  await openFile(page, 'compose.yaml')
  await replaceFile(page, 'services:\n  api:\n    build: ./nowhere\n')
  const redis = await openDialog(page, 'Add Redis')
  await expect(redis.getByRole('alert')).toContainText('compose.yaml:3: there is no folder ./nowhere')
  await shot(page, 'broken')
  await redis.getByRole('button', { name: 'Go to line' }).click()
  await expect(redis).toBeHidden()
})

test('[PG8] templates and Add fit on a phone', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto('./#/playground')
  await expect(page.getByRole('button', { name: 'REST API' })).toBeInViewport({ ratio: 1 })
  await shot(page, 'templates')
  await startFrom(page, 'REST API')
  const dialog = await openDialog(page, 'Add RabbitMQ')
  const add = dialog.getByRole('button', { name: 'Add', exact: true })
  await expect(add).toBeInViewport({ ratio: 1 })
  await shot(page, 'dialog')
  await add.click()
  await expect(addSection(page).getByRole('button', { name: 'Create an item' })).toBeInViewport()
  expect(await violations(page)).toEqual([])
  await shot(page, 'added')
})
