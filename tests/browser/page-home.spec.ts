import { readCourse } from '../../src/course/lesson/course.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { drawTasks } from '../../src/course/sitting/draw-tasks.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { violations } from './axe.ts'
import { chooseInMenu, codeArea, editorReady, holdSandbox, LAPTOP, SLOW } from './page.ts'
import { passedLesson, restoreResults } from './results.ts'
import { expect, test, type Page } from './test.ts'

/** The choice of a path, and the first page of a learner who returns. */
test.describe.configure({ timeout: 240_000 })
test.use({ viewport: LAPTOP, timezoneId: 'America/New_York' })

const { shortCourse } = readCourse(ROOT)
const DRILL = shortCourse.lessons.at(-1)!
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

async function start(page: Page, answer: RegExp): Promise<void> {
  await page.goto('./')
  await page.getByRole('button', { name: 'Start', exact: true }).click()
  await page.getByRole('dialog').getByRole('link', { name: answer }).click()
}

async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    expect(await violations(page, { onlyColours: colorScheme === 'dark' })).toEqual([])
  }
}

test('[D28] Start asks one question, which can be put off, and the primer is where its reader returns', async ({
  page,
}) => {
  await holdSandbox(page)
  await page.goto('./')
  await expect(page.getByText(/short course in about 5 hours/)).toBeInViewport()
  const button = page.getByRole('button', { name: 'Start', exact: true })
  await button.click()
  await expect(page.getByRole('dialog', { name: 'How would you like to start?' }).getByRole('link')).toHaveText([
    /^The short course 10 lessons, about 5 hours/,
    /^The on-call path \d+ lessons, about \d+ hours For working developers/,
    /^The core path \d+ lessons, about 29 hours/,
    /^The primer first About 40 minutes, then the core path .*HTTP/,
  ])
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(button).toBeFocused()
  await start(page, /^The primer/)
  await expect(page.getByRole('heading', { level: 1, name: 'Before you start' })).toBeVisible()
  await editorReady(page)
  await page.goto('./')
  await expect(region(page, 'Where you stopped')).toContainText(/Before you start.*Step 1 of \d+: /)
  await expect(page.getByRole('radio', { name: 'The core path' })).toBeChecked()
})

test('[D29] [D30] the next day, the first page has the next lesson, the reviews, the day and the milestone', async ({
  page,
}) => {
  // In UTC, it is already Tuesday.
  await page.clock.setFixedTime('2027-03-01T21:00:00-05:00')
  await start(page, /^The short course/)
  await expect(page.getByText('Lesson 1 of 10')).toBeVisible()
  await editorReady(page)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(region(page, 'You can now')).toBeVisible(SLOW)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Lesson 2 of 10')).toBeVisible()
  await editorReady(page)
  await page.locator('.callout-question .choice:not([data-right]) > summary').first().click()

  await page.clock.setFixedTime('2027-03-02T22:00:00-05:00')
  await page.goto('./')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Welcome back')
  await page.reload()
  await expect(region(page, 'Where you stopped')).toContainText(
    /Validation and errors.*Lesson 2 of 10.*Step 1 of \d+: /,
  )
  await expect(region(page, 'Days of study')).toContainText('1 day so far')
  await expect(page.getByRole('img', { name: 'In the last 4 weeks: 1 March 2027', exact: true })).toBeVisible()
  await expect(region(page, 'Next goal')).toContainText(/record of the short course.*9 lessons to go/)
  const reviews = region(page, 'Daily review')
  await expect(reviews).toContainText(/\d items? for today/)
  for (const name of ['Where you stopped', 'Daily review', 'Days of study', 'Next goal'])
    await expect(region(page, name)).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('slider')).toHaveCount(0)
  await expectAccessible(page)

  await page.getByRole('button', { name: 'Change your path' }).click()
  await page.getByRole('radio', { name: 'The whole course' }).check()
  await expect(page.getByText(/^1 of 92 lessons/)).toBeVisible()
  await expect(region(page, 'Next goal')).toContainText('Finish part 1')

  const [count] = /\d+/.exec(await reviews.innerText())!
  await reviews.getByRole('link').click()
  await expect(page.getByText(`1 of ${count} · `)).toBeVisible()
})

test('[D27] the short course leads across parts to a drill that it has taught, a record and the core path', async ({
  page,
}) => {
  await holdSandbox(page)
  await start(page, /^The short course/)
  await page.goto('./#/lesson/01-rest-apis/03-idempotent-methods')
  await chooseInMenu(page, 'Next: Do not block the loop')
  await expect(page.getByText('Lesson 5 of 10')).toBeVisible()
  await chooseInMenu(page, 'Previous: Idempotent methods')
  await expect(page.getByText('Lesson 4 of 10')).toBeVisible()

  await restoreResults(page, shortCourse.lessons.slice(0, -1).map(passedLesson))
  await expect(page.getByRole('heading', { name: 'Next: Incident drill' })).toBeVisible()
  await page.goto('./#/record/short-course')
  await expect(page.getByRole('heading', { name: 'The short course is not finished yet' })).toBeVisible()
  await page.goto(`./#/sitting/${DRILL}`)
  await expect(page.getByText(/The problem that you get is one that its lessons cover/)).toBeVisible()
  await page.getByRole('button', { name: 'Begin' }).click()
  const stored = await page.evaluate((id) => localStorage.getItem(`faultline:sitting:${id}`), DRILL)
  const { sitting } = (await loadLesson(`${ROOT}/lessons/${DRILL}`)).lesson
  expect(shortCourse.tasks).toContain(drawTasks(sitting!, (JSON.parse(stored!) as { seed: number }).seed)[0]!.name)

  await restoreResults(page, [passedLesson(DRILL)])
  await page.goto('./')
  await region(page, 'Finished').getByRole('link').click()
  await expect(region(page, 'You can now')).toContainText(/Write an endpoint.*blameless post-mortem/)
  await expectAccessible(page)
  await page.getByRole('link', { name: 'Your record' }).click()
  await expect(page.getByRole('main')).toContainText('passed all checks of these 10 lessons')
  await expect(page.getByRole('button', { name: 'Print' })).toBeVisible()
  await page.goBack()
  await expect(region(page, 'What comes next')).toContainText(/already passed 10 of the \d+ lessons/)
  await page.getByRole('link', { name: 'Continue with the core path' }).click()
  await expect(page).toHaveURL(/04-settings$/)
  await expect(page.getByText(/^Lesson 5 of \d+$/)).toBeVisible()
})

test('[D28] settings that have only `corePath` keep their path, and Start asks nothing', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('faultline:settings', '{"corePath":true}'))
  await page.goto('./')
  await expect(page.getByRole('radio', { name: 'The core path' })).toBeChecked()
  await expect(page.getByRole('link', { name: 'Start', exact: true })).toHaveAttribute('href', /01-first-endpoint$/)
})
