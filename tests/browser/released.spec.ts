import fs from 'node:fs'
import path from 'node:path'
import type { BrowserContext } from '@playwright/test'
import { serve } from '../../src/publish/site/serve.ts'
import type { Project } from '../../src/page/playground/stores/types.ts'
import { folder } from '../cli/faultline.ts'
import { released, releasedJson } from '../surface/released/files.ts'
import { code, editorReady, LAPTOP, openLesson, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { buildReleased } from './released.ts'

/** Opens what the page of release 0.1.0 wrote: see tests/surface/released/README.md. */
test.describe.configure({ timeout: 300_000 })
test.use({ viewport: LAPTOP })

interface Backup extends Record<'lessons' | 'sittings' | 'answers', object[]> {
  saved: string
  drafts: Record<string, unknown>[]
  projects: Project[]
  settings: object
}
type Stored = Awaited<ReturnType<BrowserContext['storageState']>>['origins'][number]

const BACKUP = releasedJson<Backup>('browser/backup.json')
const LINKS = releasedJson<Record<'withRun' | 'filesOnly' | 'embedded' | 'copyOfLesson', string>>('browser/links.json')
const [COPY, SHOP] = BACKUP.projects as [Project, Project]

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const withoutLabs = (page: Page) => page.route(/\/sandbox\/(?!manifest\.json)/, () => {})

async function backUp(page: Page): Promise<Backup> {
  await page.goto('./#/progress')
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download a backup').click()])
  return JSON.parse(fs.readFileSync(await file.path(), 'utf8')) as Backup
}

test.describe('a learner’s work', () => {
  test.beforeEach(async ({ page }) => {
    await page.clock.setFixedTime(BACKUP.saved)
    await withoutLabs(page)
  })

  async function expectAllWork(page: Page): Promise<void> {
    const { lessons, projects, sittings, answers, settings } = BACKUP
    // These two say which tab saved a draft, and how often.
    const drafts = BACKUP.drafts.map(({ tab: _tab, version: _version, ...draft }) => draft)
    expect(await backUp(page)).toMatchObject({ lessons, drafts, projects, sittings, answers, settings })
    await page.getByText(/^Results of \d+ lesson/).click()
    await expect(page.getByText(/^Passed on .* · 11 of 11 points/)).toBeVisible()
    await openLesson(page, './#/lesson/01-rest-apis/02-errors')
    await expect(code(page)).toContainText('# In the lesson')
    await page.goto('./#/playground')
    await page.getByRole('link', { name: SHOP.name }).click()
    await editorReady(page)
    await expect(code(page)).toContainText('# In the project')
  }

  test('is restored from the backup', async ({ page }) => {
    await page.goto('./#/progress')
    await page.getByLabel('Progress file').setInputFiles(released('browser/backup.json'))
    await expect(page.getByText(/Restored your files/)).toBeVisible()
    await page.reload()
    await expectAllWork(page)
  })

  test('is found in the browser’s storage', async ({ page, context, baseURL }) => {
    const stored = { ...releasedJson<Stored>('browser/storage.json'), origin: new URL(baseURL!).origin }
    await context.setStorageState({ cookies: [], origins: [stored] })
    await expectAllWork(page)
  })
})

test.describe('a link from the playground', () => {
  async function expectForkOf(page: Page, original: Project): Promise<void> {
    await button(page, 'Fork').click()
    await button(page, 'Rename the project').waitFor()
    const contentsOf = ({ name, lesson, files }: Project) => ({ name, lesson, files })
    expect((await backUp(page)).projects.map(contentsOf)).toEqual([contentsOf(original)])
  }

  test('opens with its run, and has every file', async ({ page }) => {
    await page.goto(`./${LINKS.withRun}`)
    // The sandbox may have changed since, so the replay has to reach the shared event, but not with the same log.
    await expect(page.getByText(/This is (an exact replay, at )?event \d+/)).toBeVisible(SLOW)
    await expectForkOf(page, SHOP)
  })

  for (const [kind, link, project] of [
    ['a project without a run', LINKS.filesOnly, SHOP],
    ['a lesson’s copy', LINKS.copyOfLesson, COPY],
  ] as const)
    test(`has every file of ${kind}`, async ({ page }) => {
      await withoutLabs(page)
      await page.goto(`./${link}`)
      await expectForkOf(page, project)
    })

  test('runs in the embedded view, which leads to the whole project', async ({ page, baseURL }) => {
    await page.goto(`./${LINKS.embedded}`)
    await button(page, 'Run this lab').click()
    await button(page, 'Send').click()
    await expect(page.getByTestId('response-status')).toContainText(/20[01]/, SLOW)
    await expect(page.getByRole('link', { name: 'Open in Faultline' })).toHaveJSProperty(
      'href',
      baseURL + LINKS.filesOnly,
    )
  })
})

test('certificates of self-study are confirmed by grading them again, from a file and from a link', async ({
  page,
}) => {
  await using running = new AsyncDisposableStack()
  const course = running.adopt(folder(releasedJson('course.json')), (made) => made.remove())
  await buildReleased(course.dir)
  const site = running.adopt(await serve({ root: path.join(course.dir, 'site'), port: 0 }), (one) => one.close())

  async function expectConfirmed(points: string): Promise<void> {
    const claims = page.getByRole('region', { name: 'What the certificate claims' })
    await expect(claims).toContainText('Learner One')
    await expect(claims).toContainText(points)
    await button(page, 'Grade the work again').click()
    await expect(page.getByRole('heading', { level: 2, name: 'Confirmed', exact: true })).toBeVisible(SLOW)
  }
  await page.goto(`${site.url}#/verify`)
  await page.getByLabel('Certificate file').setInputFiles(released('browser/certificate.html'))
  await expectConfirmed('29 of 29')
  await page.goto(site.url + fs.readFileSync(released('browser/certificate-link.txt'), 'utf8').trim())
  await expectConfirmed('14 of 14')
})
