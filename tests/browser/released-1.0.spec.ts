import fs from 'node:fs'
import { unzipSync } from 'fflate'
import { released, releasedJson } from '../surface/released/files.ts'
import { code, editorReady, LAPTOP, openLesson, SLOW } from './page.ts'
import { button, download, fillStorage, useSite, withoutLabs } from './released.ts'
import { examRunning, readTask, repair } from './school-exam.ts'
import { expect, test, type Page } from './test.ts'

/** Opens what the page of release 1.0.0 wrote, in a site of the same course: see tests/surface/released/README.md. */
test.describe.configure({ timeout: 300_000 })
test.use({ viewport: LAPTOP, timezoneId: 'UTC' })

interface Backup extends Record<'lessons' | 'projects' | 'versions', object[]> {
  saved: string
  sittings: { draft: { edits: object } }[]
}

const BACKUP = releasedJson<Backup>('1.0/browser/backup.json')
const DAY = 86_400_000
const SHARED = 'A shared greeting'

const site = useSite('1.0/course.json')

const versions = (page: Page) => page.getByRole('listbox', { name: 'Versions' }).getByRole('option')

const fromStorage = (page: Page) => fillStorage(page, site(), '1.0/browser/storage.json')

async function restoreBackup(page: Page): Promise<void> {
  await page.goto(`${site()}#/progress`)
  await page.getByLabel('Progress file').setInputFiles(released('1.0/browser/backup.json'))
  await page.getByText(SHARED).waitFor()
  await page.reload()
}

async function expectVersions(page: Page): Promise<void> {
  await openLesson(page, `${site()}#/lesson/01-rest-apis/01-first-endpoint`)
  await page.getByRole('tab', { name: /^Check/ }).click()
  await button(page, 'Your versions…').click()
  await expect(versions(page)).toHaveText([/[2-4] of 5 passed/, /1 of 5 passed.*as now/])
  await expect(page.getByRole('dialog')).toContainText('lambda')
}

async function expectDraft(page: Page): Promise<void> {
  await page.goto(`${site()}#/write`)
  await page.getByRole('link', { name: new RegExp(`^${SHARED}`) }).click()
  await button(page, 'History of this draft').click()
  await expect(versions(page)).toHaveCount(1)
  await expect(page.getByRole('dialog')).toContainText('My first lesson')
  await page.keyboard.press('Escape')
  await button(page, 'Publish').click()
  const ofLesson = (zip: Buffer) => unzipSync(zip, { filter: ({ name }) => name.includes('/01-a-shared-greeting/') })
  const then = ofLesson(fs.readFileSync(released('1.0/browser/lesson-folder.zip')))
  expect(Object.keys(then)).toContainEqual(expect.stringMatching(/dot\.png$/))
  expect(ofLesson(await download(page, 'Download the folder'))).toEqual(then)
}

/** The learner missed a question, approved a bug, and rightly approved a correct change. */
async function expectReviews(page: Page): Promise<void> {
  await page.goto(`${site()}#/review`)
  await expect(page.getByText('3 of 3')).toBeVisible()
  await expect(page.getByText('A challenge on the code that you wrote for')).toBeVisible()
  await page.clock.setFixedTime(Date.parse(BACKUP.saved) + DAY)
  await page.reload()
  await expect(page.getByText('1 of 3')).toBeVisible()
  await expect(page.locator('.callout-title')).toHaveText('What does an unknown path return?')
  await page.locator('.choice[data-right] > summary').click()
  await button(page, 'Next').click()
  await expect(page.getByRole('heading', { name: 'Tidy the greeting' })).toBeVisible()
}

for (const [source, fill] of [
  ['the browser’s storage', fromStorage],
  ['the backup', restoreBackup],
] as const)
  test(`versions, an author’s draft and the history of reviews come from ${source}`, async ({ page }) => {
    await page.clock.setFixedTime(BACKUP.saved)
    await withoutLabs(page)
    await fill(page)
    await page.goto(`${site()}#/progress`)
    const { lessons, projects, versions: kept } = BACKUP
    // The rest of a draft says which tab saved it, and how often.
    const sittings = BACKUP.sittings.map(({ draft: { edits }, ...sitting }) => ({ ...sitting, draft: { edits } }))
    const saved: unknown = JSON.parse((await download(page, 'Download a backup')).toString())
    expect(saved).toMatchObject({ lessons, projects, versions: kept, sittings })
    await expectVersions(page)
    await expectDraft(page)
    await expectReviews(page)
  })

test('a shared lesson opens from its link and from its file, with the learner’s work, which passes', async ({
  page,
}) => {
  async function expectWhole(): Promise<void> {
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(SHARED)
    await expect(page.getByRole('img', { name: 'A dot' })).toHaveJSProperty('naturalWidth', 1)
    await editorReady(page)
    await expect(code(page)).toContainText('# In the shared lesson')
    await button(page, 'Check').first().click()
    await expect(page.getByText('All passed, 2 of 2 points')).toBeVisible(SLOW)
  }
  await page.clock.setSystemTime(BACKUP.saved)
  await fromStorage(page)
  await page.goto(site() + fs.readFileSync(released('1.0/browser/lesson-link.txt'), 'utf8').trim())
  await expectWhole()

  await page.goto(`${site()}#/shared`)
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Choose a lesson’s file').click(),
  ])
  await chooser.setFiles(released('1.0/browser/lesson-for-learners.zip'))
  await expectWhole()
})

test('a running sitting continues, and the repairs from before and after the upgrade both count', async ({ page }) => {
  await page.clock.setSystemTime(BACKUP.saved)
  await fromStorage(page)
  await page.goto(`${site()}#/sitting/09-exam/01-words`)
  await repair(page, await readTask(page, 2))
  await examRunning(page)
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  await expect(page.getByRole('tabpanel', { name: 'Result' })).toContainText('14 of 14 points', SLOW)
})
