import path from 'node:path'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { axeOn } from './axe.ts'
import { holdSandbox, LESSON, openLesson, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** Tests the features of a lesson's text. A lesson made for these tests replaces a real one. */
const FOLDER = path.join(import.meta.dirname, 'text', '04-resilience', '01-timeouts')

test.use({ serviceWorkers: 'block', permissions: ['clipboard-read', 'clipboard-write'] })
test.beforeEach(async ({ page }) => {
  const { lesson, problems } = await loadLesson(FOLDER)
  expect(problems).toEqual([])
  await page.route(/\/assets\/01-timeouts-.*\.js$/, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: `export default ${JSON.stringify(lesson)}` }),
  )
  await page.route(/\/lessons\/04-resilience\/01-timeouts\/images\/dot\.png$/, (route) =>
    route.fulfill({ path: path.join(FOLDER, 'images', 'dot.png') }),
  )
})

const text = (page: Page) => page.getByRole('article', { name: 'Lesson text' })
const exercise = (page: Page, title: string) => text(page).getByRole('note').filter({ hasText: title })

test('[D1] an exercise ticks itself, says so, and stays ticked', async ({ page }) => {
  await openLesson(page)
  await page.getByRole('button', { name: 'Run', exact: true }).first().click()
  await text(page).getByRole('link', { name: 'show an order' }).click()
  await expect(exercise(page, 'Run it').getByRole('img', { name: 'Done' })).toBeVisible(SLOW)
  await expect(page.getByRole('status').filter({ hasText: 'Done: Run it' })).toHaveCount(1)
  await expect(exercise(page, 'Slow it down').getByRole('img', { name: 'To do' })).toBeVisible()
  await page.reload()
  await expect(exercise(page, 'Run it').getByRole('img', { name: 'Done' })).toBeVisible()
  await expect(exercise(page, 'Slow it down').getByRole('img', { name: 'To do' })).toBeVisible()
  await exercise(page, 'Slow it down').getByRole('link', { name: 'Slow payments down' }).click()
  await expect(exercise(page, 'Slow it down').getByRole('img', { name: 'Done' })).toBeVisible(SLOW)
  await page.getByRole('button', { name: 'Contents' }).click()
  await expect(page.getByRole('menuitem', { name: /^Done: A text with everything.*you are here/ })).toBeVisible()
})

test("[D3] a prediction is compared with what the learner's own files do", async ({ page }) => {
  await openLesson(page)
  const prediction = text(page).getByRole('group').filter({ hasText: 'Payments takes 3 s' })
  await prediction.getByRole('link', { name: 'The order, late' }).focus()
  await page.keyboard.press('Enter')
  await expect(prediction.getByRole('status')).toContainText('Not what you expected. orders returned 500', SLOW)
  await expect(prediction.getByText('Nothing caught the exception.')).toBeVisible()
  await expect(prediction.getByText('It waited.')).toBeHidden()
  await prediction.getByRole('button', { name: /^Show the moment/ }).click()
  await expect(page.getByRole('tab', { name: 'Events', selected: true })).toBeVisible()
})

test('[D5] reading place and tabs are as they were left', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await text(page).getByRole('radio', { name: 'uv' }).focus()
  await page.keyboard.press('Space')
  await expect(text(page).getByText('uv add')).toBeVisible()
  const image = text(page).getByRole('img', { name: 'A dot' })
  await image.evaluate((element) => element.scrollIntoView({ block: 'start' }))
  const top = await image.evaluate((element) => element.getBoundingClientRect().top)
  await page.reload()
  await expect
    .poll(async () => Math.abs(top - (await image.evaluate((element) => element.getBoundingClientRect().top))))
    .toBeLessThan(3)
  await expect(text(page).getByText('uv add')).toBeVisible()
  await page.setViewportSize(PHONE)
  await expect(text(page).getByRole('link', { name: 'the source' })).toBeInViewport()
})

test('[D4] code can be copied', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await text(page).locator('figure', { hasText: 'python -m pip' }).getByRole('button', { name: 'Copy' }).press('Enter')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('python -m pip install httpx2')
})

test('[D6] on paper the text stands alone, whole and unfolded', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await page.emulateMedia({ media: 'print' })
  for (const shown of [
    'It waited.',
    'It limits each read.',
    'python -m pip',
    'uv add',
    'It is read on paper, too.',
    'At the end.',
  ])
    await expect(text(page).getByText(shown)).toBeVisible()
  for (const gone of [
    page.getByTestId('editor'),
    page.getByRole('button', { name: 'Check', exact: true }),
    page.getByRole('banner'),
  ])
    await expect(gone).toBeHidden()
  const address = await text(page)
    .getByRole('link', { name: 'the source' })
    .evaluate((link) => getComputedStyle(link, '::after').content)
  expect(address).toContain('https://www.rfc-editor.org/rfc/rfc9110')
})

test('[D7] a failed check can be copied for an assistant, and a report shows all that it holds', async ({ page }) => {
  await openLesson(page)
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await page.getByRole('button', { name: 'Other help' }).click(SLOW)
  await page.getByRole('menuitem', { name: 'Copy a question for an AI assistant' }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('orders took 5 s, expected at most 1 s')
  const copied = await page.evaluate(() => navigator.clipboard.readText())
  expect(copied).toContain('Press Run, then show an order.')
  expect(copied).not.toContain('It is read on paper')

  await page.getByRole('button', { name: 'Prepare a report' }).click()
  const dialog = page.getByRole('dialog', { name: 'This step is wrong or unclear' })
  await dialog.getByRole('textbox').fill('Which payments?')
  await dialog.getByText('The whole report').click()
  await expect(dialog.locator('pre')).toContainText('Which payments?')
  await expect(dialog.getByRole('button', { name: 'Open the form on tracker.example' })).toBeEnabled()
  const download = page.waitForEvent('download')
  await dialog.getByRole('button', { name: 'Save as a file' }).click()
  expect((await download).suggestedFilename()).toBe('report.txt')
})

for (const colorScheme of ['light', 'dark'] as const) {
  test(`axe finds nothing in any part of a text, ${colorScheme}`, async ({ page }) => {
    await holdSandbox(page)
    await page.emulateMedia({ colorScheme })
    await openLesson(page, LESSON)
    await text(page).getByText('timeout=0.8', { exact: true }).click()
    const { violations } = await (await axeOn(page)).include('article').analyze()
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([])
  })
}
