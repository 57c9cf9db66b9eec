import fs from 'node:fs'
import { expect, test } from './test.ts'
import { code, editorReady, LAPTOP, SLOW } from './page.ts'

/** The page saved these files before the lessons' starters and checks were revised. Never regenerate them. */
const LINK = fs.readFileSync('tests/browser/earlier-edition/link.txt', 'utf8').trim()
const BACKUP = 'tests/browser/earlier-edition/backup.json'

test.describe.configure({ timeout: 240_000 })
test.use({ viewport: LAPTOP })

test('[D14] a link to an earlier edition of a lesson opens at its event', async ({ page }) => {
  await page.goto(`./${LINK}`)
  await expect(page.getByRole('region', { name: 'Shared run' })).toContainText(
    /This is (an exact replay, at )?event \d+/,
    SLOW,
  )
})

test('[D14] a learner keeps the pass and the draft, even if the stricter checks now fail that work', async ({
  page,
}) => {
  const passed = page.getByText(/^Passed on .* · 18 of 18 points/)
  await page.goto('./#/progress')
  await page.getByLabel('Progress file').setInputFiles(BACKUP)
  await expect(page.getByText(/^Restored your files/)).toBeVisible()

  await page.goto('./#/lesson/07-models/01-serving')
  await editorReady(page)
  await expect(code(page)).toContainText('# My own work')
  await expect(page.getByText('Your work and your points are kept.')).toBeVisible()
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await expect(page.getByText(/\d+ failed, \d+ of 19 points/)).toBeVisible(SLOW)

  await page.goto('./#/progress')
  await page.reload()
  await page.getByText(/^Results of \d+ lesson/).click()
  await expect(passed).toBeVisible()
})
