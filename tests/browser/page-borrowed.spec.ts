import { violations } from './axe.ts'
import { LAPTOP, openLesson, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

test('[A21] [A22] [D26] a borrowed solution tests out of nothing, as the page says before and after', async ({
  page,
}) => {
  await openLesson(page, './#/lesson/01-rest-apis/20-project-1')
  const question = page.getByRole('alertdialog').filter({ hasNotText: 'Your files now contain the solution' })
  await button(page, 'Show me how').last().click()
  await button(page, 'Not yet').click()
  await button(page, 'Show me how').last().click()
  await expect(question).toContainText('it will not let you skip this part')
  await button(page, 'Show the solution').click()
  await button(page, 'Use this solution').click()
  await page.getByText('Your files now contain the solution').waitFor()
  await button(page, 'Check').click()
  await expect(page.getByText('The lesson is finished, but you cannot skip')).toBeVisible({
    timeout: 3 * SLOW.timeout,
  })
  await button(page, 'Start over without it…').click()
  await expect(question).toContainText('If you then pass without viewing the solution')
  await button(page, 'Reset').click()
  await button(page, 'Show me how').last().click()
  await button(page, 'Not yet').click()
  await page.goto('./#/')
  await expect(page.getByText('You used the solution to pass the test.')).toBeVisible()
  await expect(page.getByText(/tested out/i)).toHaveCount(0)
})

test('[A23] a record and a certificate name solutions and defences', async ({ page }) => {
  const work = { edits: {}, version: '', sandbox: '', checks: [] }
  const passed = { passed: ['all'], total: 1, points: 10, pointsMax: 10, finished: Date.UTC(2027, 0, 4), work }
  const defences = [2, 4].map((score) => ({ at: score, score, challenges: 5 }))
  const lessons = [
    { ...passed, lessonId: '04-resilience/01-timeouts' },
    { ...passed, lessonId: '04-resilience/02-retries', aid: 'solution' },
    { ...passed, lessonId: '04-resilience/20-project-4', aid: 'none', defences },
  ]
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.goto('./#/progress')
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await page.goto('./#/record/04-resilience')
  await expect(page.locator('tbody tr')).toHaveText([
    /Not recorded$/,
    /Used$/,
    /Defence, not supervised: 4 of 5 \(best of 2\).*Not used$/,
  ])
  await expect(page.getByText('An unsupervised defence can be done with help.')).toBeVisible()
  expect(await violations(page)).toEqual([])
  await page.goto('./#/certificate/course')
  const says = /or part of it: “[^”]+”\. .*Not recorded: 1 lesson\. .*Not supervised: “[^”]+”, 4 of 5 \(best of 2\)/
  await expect(page.getByRole('img', { name: says })).toBeVisible()
})
