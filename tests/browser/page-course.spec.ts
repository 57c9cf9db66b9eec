import fs from 'node:fs/promises'
import { strFromU8, unzipSync } from 'fflate'
import { readCourse } from '../../src/course/lesson/course.ts'
import { FIXTURE_COURSE } from './fixture-site/paths.ts'
import { expect, test, type Page } from './test.ts'
import { code, codeArea, editorReady, openLesson, SLOW } from './page.ts'

/** Moves from lesson to lesson. */
test.describe.configure({ timeout: 240_000 })

const focused = (page: Page) => page.evaluate(() => document.activeElement?.textContent ?? '')

test('[U7] by keyboard alone: from the first page into a lesson, through its checks, to the next one', async ({
  page,
}) => {
  await page.goto('./')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  while (!(await focused(page)).startsWith('Start')) await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog').getByRole('link', { name: 'The core path' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1, name: 'Your first endpoint' })).toBeVisible()
  await editorReady(page)
  await page.keyboard.press('F6')
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('region', { name: 'You can now' })).toBeVisible(SLOW)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page).toHaveURL(/#\/lesson\/01-rest-apis\/02-/)
  const next = page.getByRole('heading', { level: 1 })
  await expect(next).not.toHaveText('Your first endpoint')
  await editorReady(page)
  await page.keyboard.press('Alt+Shift+BracketLeft')
  await expect(next).toHaveText('Your first endpoint')
  await expect(page.getByRole('region', { name: 'You have passed this lesson' })).toContainText('Validation and errors')
  await page.goto('./')
  await expect(page.getByText(/^1 of \d+ lessons, 11 of \d+ points/).first()).toBeVisible()
  await expect(page.getByRole('link', { name: 'Continue' })).toHaveAttribute('href', /#\/lesson\/01-rest-apis\/02-/)
})

test('[K1] the recorded run shows what its calls came to, can be paused, and stands still for those who want nothing to move', async ({
  page,
  browser,
}) => {
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await page.goto('./')
  const run = page.getByRole('region', { name: 'A recorded run of a lab' })
  await expect(run.getByText('payments', { exact: true })).toBeVisible()
  await run.getByRole('button', { name: 'Pause the recorded run' }).click()
  await run.getByRole('button', { name: 'Cut off' }).click()
  await expect(run).toContainText('100 % failed')
  await run.getByRole('button', { name: 'Fixed' }).click()
  await expect(run).toContainText(/you to orders[^%]* 0 % failed/)
  expect(asked.filter((url) => url.includes('sandbox/'))).toEqual([])
  const calm = await browser.newPage({ reducedMotion: 'reduce' })
  await calm.goto('./')
  await expect(calm.getByRole('button', { name: 'Play the recorded run' })).toBeVisible()
  await expect(calm.getByRole('button', { name: 'Cut off' })).toHaveAttribute('aria-current', 'step')
  await calm.close()
})

test('[K2] [K3] the first page searches the texts of all lessons, and a term explains itself where it is read', async ({
  page,
}) => {
  await page.goto('./')
  await page.getByRole('button', { name: /^Search/ }).waitFor()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('consumer group')
  await page
    .getByRole('menuitem')
    .filter({ hasText: /^Text/ })
    .filter({ hasText: 'Keys, partitions and order: ' })
    .first()
    .click()
  await expect(page).toHaveURL(/#\/lesson\/03-event-driven\/01-keys-partitions-and-order$/)
  await page.getByRole('tablist', { name: 'Panels' }).waitFor()
  const heading = page.locator('article h2:focus')
  await expect(heading).toBeInViewport()
  await expect(heading).not.toHaveText('Keys, partitions and order')
  const term = page
    .getByRole('article')
    .getByRole('button', { name: /^topic/ })
    .first()
  const meaning = page.getByText('A named stream of messages in Kafka.')
  await expect(meaning).toBeHidden()
  await term.press('Enter')
  await expect(meaning).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(meaning).toBeHidden()
  await page.goto('./#/glossary/offset')
  await expect(page.locator('dt:focus')).toHaveText('offset')
})

/** A progress file in which all lessons of the first part have passed, but none has its work. */
function firstPartPassed(): Buffer {
  const ids = readCourse(FIXTURE_COURSE).lessons.flatMap(({ id, part }) => (part.order === 1 ? id : []))
  const lessons = ids.map((lessonId) => ({ lessonId, passed: ['all'], total: 1, points: 1, pointsMax: 1 }))
  return Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
}

test('[K4] a finished part gives a record with the work, and progress goes to another browser by a file', async ({
  page,
  browser,
}) => {
  await page.goto('./#/progress')
  await page
    .getByLabel('Progress file')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer: firstPartPassed() })
  await expect(page.getByText(/^Loaded the results of/)).toBeVisible()
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('region', { name: 'You can now' })).toBeVisible(SLOW)
  await page.goto('./#/record/01-rest-apis')
  await page.getByLabel('Your name').fill('Ada')
  const [zip] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save the work as a zip' }).click(),
  ])
  const files = unzipSync(await fs.readFile(await zip.path()))
  expect(strFromU8(files['01-first-endpoint/orders/main.py']!)).toContain('app.get("/orders")(lambda')
  expect(JSON.parse(strFromU8(files['record.json']!))).toMatchObject({
    name: 'Ada',
    lessons: [{ points: 11, checks: expect.arrayContaining([expect.objectContaining({ seed: 2 })]) }],
  })
  await page.goto('./#/progress')
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download a backup' }).click(),
  ])
  const other = await browser.newPage()
  await other.goto('./#/progress')
  await other.getByLabel('Progress file').setInputFiles(await saved.path())
  await expect(other.getByText('Restored your files for “Your first endpoint”.')).toBeVisible()
  await other.reload()
  await expect(other.getByRole('link', { name: 'Your record' })).toBeVisible()
  await other.getByText(/^Results of \d+ lessons/).click()
  await other.getByRole('link', { name: 'Your first endpoint' }).click()
  await editorReady(other)
  await codeArea(other).click()
  await other.keyboard.press('ControlOrMeta+End')
  await expect(code(other)).toContainText('app.get("/orders")(lambda')
  await other.close()
})
