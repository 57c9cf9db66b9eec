import { released, releasedJson } from '../surface/released/files.ts'
import { LAPTOP, SLOW } from './page.ts'
import { backUp, button, fillStorage, restoreBackup, useSite, withoutLabs, workIn, type Backup } from './released.ts'
import { expect, test } from './test.ts'

/** Opens what the page of release 1.1.0 wrote, in a site of the same course: see tests/surface/released/README.md. */
test.describe.configure({ timeout: 300_000 })
test.use({ viewport: LAPTOP, timezoneId: 'UTC' })

const BACKUP = releasedJson<Backup>('1.1/browser/backup.json')
const DEFENCE = '#/defend/01-rest-apis/02-errors'

const site = useSite('1.1/course.json')

test('a certificate for a whole course is confirmed, although one of its lessons has changed', async ({ page }) => {
  await page.goto(`${site()}#/verify`)
  await page.getByLabel('Certificate file').setInputFiles(released('1.1/browser/certificate.html'))
  const claims = page.getByRole('region', { name: 'What the certificate claims' })
  await expect(claims).toContainText('Learner One')
  await expect(claims).toContainText('36 of 36')
  await button(page, 'Grade the work again').click()
  const verdict = page.getByRole('heading', { level: 2, name: /^(Confirmed|Refused|Could not be repeated)$/ })
  await expect(verdict).toBeVisible({ timeout: 2 * SLOW.timeout })
  await expect(verdict).toHaveText('Confirmed')
})

for (const [source, fill, file] of [
  ['the browser’s storage', fillStorage, '1.1/browser/storage.json'],
  ['the backup', restoreBackup, '1.1/browser/backup.json'],
] as const)
  test(`passes, a defence’s score and the days of study come from ${source}`, async ({ page }) => {
    await page.clock.setFixedTime(BACKUP.saved)
    await withoutLabs(page)
    await fill(page, site(), file)
    expect(workIn(await backUp(page, site()))).toMatchObject(workIn(BACKUP))
    await page.goto(`${site()}#/certificate`)
    await expect(page.getByRole('img', { name: /3 lessons, 36 of 36 points/ })).toBeVisible()
    await expect(page.getByRole('main')).toContainText(/Not supervised: “[^”]+”, 4 of 5/)
  })

test('an unfinished defence continues with its second challenge, which has the same bug', async ({ page }) => {
  await page.clock.setSystemTime(BACKUP.saved)
  await fillStorage(page, site(), '1.1/browser/storage.json')
  await page.goto(site() + DEFENCE)
  await expect(page.getByText('Challenge 2 of 5')).toBeVisible()
  await expect(page.getByRole('main')).toContainText('UNPROCESSABLE_CONTENT = 422', SLOW)
  await page.getByRole('radio', { name: /^No difference/ }).press('Space')
  await button(page, 'Approve').click()
  const mark = page.getByRole('region', { name: 'This costs a point' })
  await expect(mark).toContainText('You approved a bug: POST /orders on orders gets 201 instead of 409.', SLOW)
})
