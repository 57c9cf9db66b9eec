import fs from 'node:fs'
import path from 'node:path'
import { serve, type RunningServer } from '../../src/publish/site/serve.ts'
import { listFiles } from '../../src/node/system/files.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { foundIn, secretLines } from '../cli/solution-lines.ts'
import { editorReady, PHONE, replaceFile, SLOW } from './page.ts'
import { expect, test } from './test.ts'

/** A course of built-in lessons, built without solutions. */
test.describe.configure({ timeout: 240_000 })

const TIMEOUTS = '04-resilience/01-timeouts'
const CHOSEN = [TIMEOUTS, '04-resilience/02-retries', '08-capstone/01-incident-drill']
const COURSE = `title: Reliable services, autumn and winter term
parts:
  - title: Week 1
    lessons:
      - {lesson: faultline/timeouts, title: Give up in time}
      - faultline/incident-drill
  - part: faultline/resilience
    lessons: [retries]
`
let made: ReturnType<typeof folder>
let site: RunningServer

test.beforeAll(async () => {
  test.setTimeout(240_000)
  made = folder({ 'lessons/course.yaml': COURSE })
  const built = await faultline(made.dir, 'build', '--no-solutions', '--local')
  expect(built.code, built.stderr).toBe(0)
  expect(built.stdout).toContain('What it cannot hide')
  site = await serve({ root: path.join(made.dir, 'site'), port: 0 })
})
test.afterAll(async () => {
  await site?.close()
  made.remove()
})

test('[D8] the pages follow the order of course.yaml', async ({ page }) => {
  await page.goto(site.url)
  await expect(page.getByRole('heading', { level: 2 })).toContainText([/1\s*Week 1/, /2\s*Resilience/])
  // [U41] Neither part has the topics of a built-in one, so the overview names their lessons.
  await expect(page.getByRole('list', { name: 'The course at a glance' }).getByRole('paragraph')).toHaveText([
    'Give up in time · Incident drill',
    // The course names no edition, so it has the title of the first.
    'Retry, with backoff, jitter and a budget',
  ])
  await page.goto(`${site.url}#/lesson/${CHOSEN[1]}`)
  await expect(page.getByRole('link', { name: /^Previous.*Incident drill/ })).toBeAttached()
  await page.goto(`${site.url}#/part/week-1/review`)
  await expect(page.getByRole('heading', { name: 'Daily review' })).toBeVisible()
  await expect(page.getByRole('link', { name: 'Give up in time' })).toBeVisible()
})

test("a course's long name does not widen the first page on a phone", async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto(site.url)
  await expect(page.getByRole('link', { name: 'Glossary' })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
})

test('[D11] a learner passes a lesson, and is offered no solution', async ({ page }) => {
  await page.goto(`${site.url}#/lesson/${TIMEOUTS}`)
  await editorReady(page)
  await expect(page.locator('a[data-lesson*="blocking-the-loop"]')).toHaveCount(0)
  await page.getByRole('button', { name: 'Files: open, add, reset', exact: true }).click()
  await expect(page.getByRole('menuitem', { name: /Download the project/ })).toBeVisible()
  await expect(page.getByRole('menuitem', { name: /solution/ })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.keyboard.press('Alt+S')
  await replaceFile(page, fs.readFileSync(`lessons/${TIMEOUTS}/solution/orders/main.py`, 'utf8'))
  await expect(page.getByRole('alertdialog')).toHaveCount(0)
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(
    page
      .getByRole('link', { name: 'Next lesson' })
      .or(page.getByRole('button', { name: 'Next lesson' }))
      .first(),
  ).toBeVisible(SLOW)
})

test('[D11] no file of the site or of a SCORM package has a line of a solution', async () => {
  // It packs the whole sandbox, then unpacks and reads all of it.
  test.slow()
  const built = await faultline(made.dir, 'build', '--no-solutions', '--lms', 'scorm')
  expect(built.code, built.stderr).toBe(0)
  const lines = secretLines(CHOSEN.map((id) => `lessons/${id}`))
  expect(lines.length).toBeGreaterThan(20)
  const names = ['course.zip', ...listFiles(path.join(made.dir, 'site')).map((name) => `site/${name}`)]
  expect(names.flatMap((name) => foundIn(name, fs.readFileSync(path.join(made.dir, name)), lines))).toEqual([])
})
