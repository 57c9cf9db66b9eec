import fs from 'node:fs'
import path from 'node:path'
import { courseVersion, faultlineVersion } from '../../src/node/versions.ts'
import type { SittingRecord } from '../../src/contract/sitting.ts'
import { SECOND } from '../../src/lib/time.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'
import { violations } from './axe.ts'
import { FIXTURE_COURSE } from './fixture-site/paths.ts'
import { PHONE } from './page.ts'
import { expect, test, type Locator, type Page } from './test.ts'

const EXAM = '08-capstone/04-exam'
const LONG = { timeout: 120_000 }
const RELEASED_FILE = path.join(ROOT, 'tests/course/sitting/released/04-exam.json')
const RELEASED = JSON.parse(fs.readFileSync(RELEASED_FILE, 'utf8')) as SittingRecord
/** To the page, a sitting that was drawn from other files is the same as a site that has been updated. */
const OUTDATED = { ...RELEASED, edition: 'of an earlier site' }

const button = (place: Page | Locator, name: string) => place.getByRole('button', { name, exact: true })

/** Puts a sitting into the browser as Faultline 0.1.0 stored it. */
async function store(page: Page, record: SittingRecord): Promise<void> {
  await page.goto('./')
  await page.evaluate(
    ([key, text, now]) => {
      localStorage.setItem(key, text)
      localStorage.setItem(`${key}:clock`, JSON.stringify({ now, seen: 0, paused: 0, delivered: 0, draft: 'first' }))
    },
    [`faultline:sitting:${record.lesson}`, JSON.stringify(record), 42 * SECOND] as const,
  )
}

async function save(page: Page, place: Page | Locator = page): Promise<SittingRecord> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(place, 'Save the sitting').click()])
  return JSON.parse(fs.readFileSync(await download.path(), 'utf8')) as SittingRecord
}

test('[Z9] [Z12] a sitting records its versions, and can be saved even if its lab does not load', async ({ page }) => {
  test.setTimeout(300_000)
  await page.goto(`./#/sitting/${EXAM}`)
  await button(page, 'Begin').click()
  await button(page, 'Hand in…').click(LONG)
  await button(page, 'Hand in').click()
  await expect(page.getByRole('tab', { name: 'Result' })).toBeVisible(LONG)
  await page.getByRole('link', { name: 'Sit again' }).click()
  await button(page, 'Begin').click()
  const record = await save(page, page.getByRole('alertdialog', { name: 'Discard your last sitting?' }))
  expect(record.versions).toMatchObject({
    faultline: await faultlineVersion(),
    course: await courseVersion(FIXTURE_COURSE),
  })

  const file = test.info().outputPath('sitting.json')
  fs.writeFileSync(file, JSON.stringify(record))
  const { stdout } = await faultline(FIXTURE_COURSE, 'test', file, '--lesson', EXAM, '--json')
  expect(JSON.parse(stdout)).toMatchObject({ isSameLog: true, notes: [] })

  await page.route('**/sandbox/**', (route) => route.abort())
  await page.goto(`./#/sitting/${EXAM}`)
  await page.reload()
  expect(await save(page)).toEqual(record)
})

test('[Z12] after an update, a finished sitting can be saved, and Begin asks until it is', async ({ page }) => {
  await store(page, OUTDATED)
  await page.goto(`./#/sitting/${EXAM}`)
  await expect(page.getByRole('heading', { name: 'Your last sitting is handed in, but not saved' })).toBeVisible()
  expect(await violations(page)).toEqual([])
  await button(page, 'Begin').click()
  await button(page.getByRole('alertdialog'), 'Cancel').click()
  await page.reload()
  expect(await save(page)).toEqual(OUTDATED)
  await page.reload()
  await expect(page.getByRole('heading', { name: 'Your last sitting is handed in and saved' })).toBeVisible()
  await button(page, 'Begin').click()
  await expect(page.getByRole('timer')).toBeVisible()
})

test('[Z12] after an update, an unfinished sitting can be handed in as it stands, on a phone', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await store(page, { ...OUTDATED, handedIn: null, hash: '' })
  await page.goto(`./#/sitting/${EXAM}`)
  await button(page, 'Begin').click()
  await expect(page.getByRole('alertdialog')).toContainText('You have not handed it in.')
  await button(page, 'Cancel').click()
  await button(page, 'Hand in as it stands').click()
  expect(await save(page)).toEqual({ ...OUTDATED, handedIn: 42 * SECOND, hash: '' })
})

test('[Z12] a page that was opened earlier does not replace a sitting without asking', async ({ page, context }) => {
  await page.goto(`./#/sitting/${EXAM}`)
  await expect(button(page, 'Begin')).toBeVisible()
  await store(await context.newPage(), OUTDATED)
  await page.bringToFront()
  await button(page, 'Begin').click()
  await button(page, 'Discard and begin').click()
  await expect(page.getByRole('timer')).toBeVisible()
})

test('[Z12] a finished sitting can be saved when the course no longer has its lesson', async ({ page }) => {
  const record = { ...RELEASED, lesson: '08-capstone/09-removed' }
  await store(page, record)
  await page.goto(`./#/sitting/${record.lesson}`)
  expect(await save(page)).toEqual(record)
})
