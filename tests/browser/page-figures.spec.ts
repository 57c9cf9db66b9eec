import { stripForLearners } from '../../src/authoring/sharing/for-learners.ts'
import { writeLessonLink } from '../../src/authoring/sharing/link.ts'
import { COMPARISON, figure, figuredLesson } from '../authoring/figured-lesson.ts'
import { code, editorReady, LAPTOP, openLesson, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { button, shot } from './write-lesson.ts'

test.describe.configure({ timeout: 200_000 })
test.use({ viewport: LAPTOP })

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
