import { stripForLearners } from '../../src/authoring/sharing/for-learners.ts'
import { writeLessonLink } from '../../src/authoring/sharing/link.ts'
import { COMPARISON, figure, figuredLesson } from '../authoring/figured-lesson.ts'
import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, SLOW, typeAtStart, chooseLayout } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { button, shot } from './write-lesson.ts'

test.describe.configure({ timeout: 200_000 })
test.use({ viewport: LAPTOP })

const RETRIES = './#/lesson/04-resilience/02-retries'
const figureOf = (page: Page, caption: string) => page.locator('[data-figure]', { hasText: caption })
const banner = (page: Page) => page.getByRole('region', { name: 'Shared run' })

test('[D95] a shared lesson draws its figures in the page, and says which need its solution', async ({ page }) => {
  const files = figuredLesson(
    figure('In turn', 'view: calls in progress at greeter', 'do: send three-at-once'),
    COMPARISON,
  )
  const folder = stripForLearners({ id: 'own/hello', files, withheld: {} }, { hasSolution: false })
  await openLesson(page, `./#${writeLessonLink(folder)}`)
  const [own, compared] = [figureOf(page, 'In turn'), figureOf(page, 'Three greetings')]
  await own.scrollIntoViewIfNeeded()
  await expect(own.getByRole('img', { name: /^3 calls to greeter: 3 × 200\. .* at most 3/ })).toBeVisible(SLOW)
  await compared.scrollIntoViewIfNeeded()
  await expect(compared).toContainText('drawn from the solution, which was not shared')
  await shot(page, 'shared')
  const [tab] = await Promise.all([page.context().waitForEvent('page'), button(own, 'Open in the lab').click()])
  await expect(banner(tab)).toContainText(/the run of a figure.*has been replayed/, SLOW)
})

test('[D95] the editor draws a figure as it is written', async ({ page }) => {
  await page.goto('./#/write')
  await button(page, 'Start with a small example').click()
  await editorReady(page)
  await code(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText(`\n${figure('Greeting', 'view: sequence', 'code: solution', 'do: send say-hello')}`)
  await figureOf(page, 'Greeting').scrollIntoViewIfNeeded()
  await expect(figureOf(page, 'Greeting').getByRole('img', { name: /you to orders: GET .*: 200/ })).toBeVisible(SLOW)
  await shot(page, 'editor')
})

test('[D94] a figure shows without a sandbox, on a phone and in both themes, with its numbers', async ({ page }) => {
  await page.route(/\/sandbox\//, (route) => route.abort())
  await page.route(/\/figures\//, (route) => route.abort())
  await page.setViewportSize(PHONE)
  await page.goto(RETRIES)
  const waves = figureOf(page, 'four waves')
  await expect(waves).toContainText('This figure could not be loaded.')
  await page.unroute(/\/figures\//)
  await button(waves, 'Try again').click()
  const drawing = waves.getByRole('img', { name: /^Backoff: 80 calls to payments: 80 × 503.* at most 20 in/ })
  await expect(drawing).toBeVisible()
  const { x, width } = (await drawing.boundingBox())!
  expect(x + width).toBeLessThanOrEqual(PHONE.width)
  await waves.evaluate((element) => element.scrollIntoView())
  await shot(page, 'phone')
  await waves.getByText('The numbers').click()
  await expect(waves.getByRole('table', { name: /^Backoff/ }).getByRole('cell', { name: '20 × 503' })).toHaveCount(4)
  expect(await violations(page)).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await violations(page, { onlyColours: true })).toEqual([])
  await shot(page, 'phone-dark')
})

test('[D93] a click replays the run, asks before showing the solution, and keeps the learner’s files', async ({
  page,
}) => {
  await openLesson(page, RETRIES)
  await chooseLayout(page, 'Write')
  await typeAtStart(page, '# mine')
  const waves = figureOf(page, 'four waves')
  await waves.evaluate((element) => element.scrollIntoView())
  await expect(waves.getByRole('img')).toHaveCount(2)
  await shot(page, 'laptop')
  await button(waves, 'Open in the lab: Backoff').click()
  await expect(page.getByRole('alertdialog', { name: 'Open this run?' })).toContainText('with the solution')
  await button(page, 'Not yet').click()
  await waves.getByRole('img', { name: /^No waits/ }).click()
  await expect(banner(page)).toContainText(/the run of a figure.*has been replayed/, SLOW)
  await expect(page.getByRole('tab', { name: /Traces/, selected: true })).toBeVisible()
  await shot(page, 'replay')
  await button(page, 'Back to my own work').click()
  await expect(banner(page)).toBeHidden()
  await chooseLayout(page, 'Write')
  await expect(code(page)).toContainText('# mine')
  await expect(waves).toBeInViewport()

  await button(waves, 'Open in the lab: Backoff').click()
  await button(page, 'Open the run').click()
  await expect(banner(page)).toBeVisible()
  // The use of the solution has been noted, so a further one costs nothing.
  await button(waves, 'Open in the lab: Backoff').click()
  await expect(page.getByRole('alertdialog')).not.toContainText('with the solution')
})
