import fs from 'node:fs'
import { devices } from '@playwright/test'
import { serve } from '../../src/publish/site/serve.ts'
import { readProgress } from '../../src/page/device/backup/stores/progress-file.ts'
import { isDeclared } from '../page/device/backup/inventory.ts'
import { violations } from './axe.ts'
import { cutOff } from './cut-off.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Locator, type Page } from './test.ts'

/** This lesson has a question. */
const LESSON = './#/lesson/01-rest-apis/02-errors'
const EXAM = '08-capstone/04-exam'
const QUESTION = 'details.choice'

/** No test here needs a lab. `asked` counts the requests for persistent storage, which the browser refuses. */
async function prepare(page: Page): Promise<void> {
  await page.route(/\/sandbox\/(?!manifest\.json)/, () => {})
  await page.addInitScript(() => {
    const counted = Object.assign(window, { asked: 0 })
    navigator.storage.persist = async () => ++counted.asked < 0
  })
}
test.use({ viewport: LAPTOP, actionTimeout: SLOW.timeout / 2 })
test.beforeEach(({ page }) => prepare(page))

const asked = (page: Page) => page.evaluate('asked')
const reminder = (within: Pick<Page, 'getByRole'>) => within.getByRole('region', { name: 'Backup', exact: true })
const section = (page: Page) => page.getByRole('region', { name: 'Back up your work' })

async function download(page: Page, within: Locator): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    within.getByRole('button', { name: 'Download a backup' }).click(),
  ])
  expect(file.suggestedFilename()).toMatch(/^faultline-backup-\d{4}-\d\d-\d\d\.json$/)
  return fs.readFileSync(await file.path(), 'utf8')
}

const restore = (page: Page, text: string) =>
  page
    .getByLabel('Progress file')
    .setInputFiles({ name: 'backup.json', mimeType: 'application/json', buffer: Buffer.from(text) })

async function expectSound(page: Page, name: string): Promise<void> {
  for (const size of [LAPTOP, PHONE]) {
    await page.setViewportSize(size)
    await expect.poll(() => cutOff(page)).toEqual([])
    await page.screenshot({ path: test.info().outputPath(`${name}-${size.width}.png`), fullPage: true })
  }
  await page.setViewportSize(LAPTOP)
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    expect(await violations(page, { onlyColours: colorScheme === 'dark' })).toEqual([])
  }
}

test('[K16] [K18] [K19] a backup takes a lesson, a project and a running exam to another browser', async ({
  page,
  browser,
}) => {
  test.setTimeout(240_000)
  await openLesson(page, LESSON)
  expect(await asked(page)).toBe(0)
  await typeAtStart(page, '# in the lesson\n')
  await expect.poll(() => asked(page)).toBe(1)
  await expect(reminder(page)).toBeHidden()
  await page.locator(`${QUESTION} summary`).first().click()
  await page.goto('./#/playground')
  await expect(page.getByText('This browser has not promised to keep your work.')).toBeVisible()
  await page
    .getByRole('button', { name: /REST API/ })
    .first()
    .click()
  await expect(page).toHaveURL(/playground\/\w+/)
  const project = new URL(page.url()).hash
  await editorReady(page)
  await typeAtStart(page, '# in the project\n')
  await page.goto(`./#/sitting/${EXAM}`)
  await page.getByRole('button', { name: 'Begin', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Begin', exact: true })).toBeHidden()
  await page.goto('./#/progress')
  await expect(section(page)).toContainText('No backup has been made')
  const backup = await download(page, section(page))
  await expect(section(page)).toContainText('Last backup:')
  const stored = await page.evaluate(async () => [
    ...Object.keys(localStorage).map((key) => key.split(':', 2).join(':')),
    ...(await indexedDB.databases()).map(({ name }) => name!),
  ])
  expect(stored.filter((name) => !isDeclared(name))).toEqual([])

  const other = await browser.newPage()
  await prepare(other)
  await other.goto('./#/progress')
  const said = section(other).getByRole('status')
  await restore(other, backup.slice(0, backup.length / 2))
  await expect(said).toContainText('backup.json: This backup is incomplete or damaged.')
  await restore(other, backup)
  await expect(said).toContainText(/Restored your files.*Restored 1 project.*unfinished sitting.*your answers/)
  await expectSound(other, 'restored')
  await restore(other, backup)
  await expect(said).toHaveText('This browser already has everything in this backup.')
  const [there, here] = [readProgress(await download(other, section(other))), readProgress(backup)]
  expect(there.sittings.map(({ record, clock }) => [record, clock])).toEqual(
    here.sittings.map(({ record, clock }) => [record, clock]),
  )
  await openLesson(other, LESSON)
  await expect(code(other)).toContainText('# in the lesson')
  await expect(other.locator(`${QUESTION}[open]`)).toHaveCount(1)
  await other.goto(`./${project}`)
  await expect(other.locator(QUESTION)).toHaveCount(0)
  await editorReady(other)
  await expect(code(other)).toContainText('# in the project')
  await other.goto('./#/playground')
  await expect(other.getByRole('button', { name: 'Download a backup' })).toBeVisible()
  await expectSound(other, 'playground')
  await other.close()
})

test('[K17] an answer that does not fit into the storage gets a warning, and is in the backup', async ({ page }) => {
  await openLesson(page, LESSON)
  await page.evaluate(() => {
    let filler = ''
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(size))
        filler += 'x'.repeat(size)
      } catch {
        // Half as much may still fit.
      }
    }
  })
  await page.locator(`${QUESTION} summary`).first().click()
  await expect(page.getByText('Your progress is not stored')).toBeVisible()
  await page.getByRole('link', { name: 'Back up your work' }).click()
  await expect(section(page)).toContainText('full or blocked')
  expect(readProgress(await download(page, section(page))).answers).toHaveLength(1)
  await page.evaluate(() => localStorage.removeItem('filler'))
  await expect(page.getByText('Your progress is not stored')).toBeHidden({ timeout: 15_000 })
  await page.reload()
  await openLesson(page, LESSON)
  await expect(page.locator(`${QUESTION}[open]`)).toHaveCount(1)
})

test('[K17] in a frame of another site, a bar offers a backup once there is work', async ({ page, baseURL }) => {
  const html = `<iframe src="${baseURL}${LESSON}" width="1200" height="680"></iframe>`
  const blog = await serve({
    root: [],
    port: 0,
    before: (_request, response) => Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end(html)),
  })
  await page.goto(blog.url).finally(() => blog.close())
  const frame = page.frameLocator('iframe').first()
  await frame.getByTestId('editor').locator('.view-line').first().click()
  await expect(reminder(frame)).toBeHidden()
  await page.keyboard.type('# framed')
  await expect(reminder(frame)).toContainText('may be deleted when you quit the browser')
  await reminder(frame).getByRole('button', { name: 'Not now' }).click()
  await expect(reminder(frame)).toBeHidden()
})

test.describe(() => {
  test.use({ userAgent: devices['Desktop Safari'].userAgent })

  test('[K17] in Safari, a bar offers a backup until one is made, but not in the embedded view', async ({ page }) => {
    test.setTimeout(150_000)
    await openLesson(page, LESSON)
    await expect(reminder(page)).toBeHidden()
    await page.getByTestId('editor').locator('.view-line').first().click()
    await page.keyboard.insertText('# in Safari')
    await expect(reminder(page)).toContainText('after seven days without a visit')
    await expectSound(page, 'safari')
    await page.goto('./#/embed/nothing')
    await expect(reminder(page)).toBeHidden()
    await page.goto('./#/glossary')
    await page.reload()
    expect(await download(page, reminder(page))).toContain('# in Safari')
    await expect(reminder(page)).toBeHidden()
  })
})
