import fs from 'node:fs'
import { released, releasedJson } from '../surface/released/files.ts'
import { code, editorReady, LAPTOP, openFile, openLesson } from './page.ts'
import { backUp, button, fillStorage, restoreBackup, withoutLabs, workIn, type Backup } from './released.ts'
import { expect, test, type Page } from './test.ts'

/** Opens what the page of release 1.1.0 wrote in Faultline's own course: see tests/surface/released/README.md. */
test.describe.configure({ timeout: 900_000 })
test.use({ viewport: LAPTOP, timezoneId: 'UTC' })

const BACKUP = releasedJson<Backup>('1.1/built-in/backup.json')
/** The platform starts, and plays up to an hour of a sitting. */
const LONG = { timeout: 800_000 }

test('the certificate for the built-in exam opens from its link and its file, and is confirmed', async ({ page }) => {
  async function expectClaims(): Promise<void> {
    const claims = page.getByRole('region', { name: 'What the certificate claims' })
    await expect(claims).toContainText('Learner One')
    await expect(claims).toContainText('34 of 44')
    await expect(button(page, 'Grade the work again')).toBeVisible()
  }
  await page.goto(`./${fs.readFileSync(released('1.1/built-in/certificate-link.txt'), 'utf8').trim()}`)
  await expectClaims()

  await page.goto('./#/verify')
  await page.reload()
  await page.getByLabel('Certificate file').setInputFiles(released('1.1/built-in/certificate.html'))
  await expectClaims()
  await button(page, 'Grade the work again').click()
  const verdict = page.getByRole('heading', { level: 2, name: /^(Confirmed|Refused|Could not be repeated)$/ })
  await expect(verdict).toBeVisible(LONG)
  await expect(verdict).toHaveText('Confirmed')
})

async function expectMilestone(page: Page): Promise<void> {
  await openLesson(page, './#/lesson/01-rest-apis/20-project-1')
  await expect(code(page)).toHaveText('One service, for now.')
  await openLesson(page, './#/lesson/02-one-to-many/20-project-2')
  await expect(page.getByRole('region', { name: 'Your project’s files' })).toContainText('starting with your files')
  await openFile(page, 'README.md')
  await expect(code(page)).toHaveText('# My box office')
}

for (const [source, fill, file] of [
  ['the browser’s storage', fillStorage, '1.1/built-in/storage.json'],
  ['the backup', restoreBackup, '1.1/built-in/backup.json'],
] as const)
  test(`a milestone’s draft and a running exam come from ${source}`, async ({ page, baseURL }) => {
    await page.clock.setFixedTime(BACKUP.saved)
    await withoutLabs(page)
    await fill(page, baseURL!, file)
    expect(workIn(await backUp(page, baseURL!))).toMatchObject(workIn(BACKUP))
    await expectMilestone(page)
  })

test('a running sitting of the built-in exam continues with its email, its edits and its repair', async ({
  page,
  baseURL,
}) => {
  await page.clock.setSystemTime(BACKUP.saved)
  await fillStorage(page, baseURL!, '1.1/built-in/storage.json')
  await page.goto('./#/sitting/08-capstone/04-exam')
  await editorReady(page)
  await expect(code(page)).toHaveText('Not deployed yet.')
  await expect(button(page, 'Hand in…')).toBeEnabled(LONG)
  await expect(page.getByRole('heading', { name: 'A teapot will not take two weeks' })).toBeVisible()
  await expect(page.getByText(/^We send lists of up to 200 parcels/)).toBeVisible()
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  const result = page.getByRole('tabpanel', { name: 'Result' })
  await expect(result).toContainText(/\d+ of \d+ points/, LONG)
  await expect(result).toContainText('9 of 44 points')
})
