import { violations } from './axe.ts'
import { look } from './look.ts'
import { editorReady, holdSandbox, LAPTOP, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

const DRILL = '08-capstone/01-incident-drill'
const EXAM = '08-capstone/04-exam'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

test.describe.configure({ timeout: 240_000 })
test.use({ viewport: LAPTOP, timezoneId: 'UTC' })

test('[U114] the first page and Progress show edited lessons and a running exam, whose lesson offers Continue', async ({
  page,
}) => {
  await holdSandbox(page)
  await page.clock.setFixedTime('2027-03-01T23:40:00Z')
  for (const id of ['01-rest-apis/02-errors', '04-resilience/01-timeouts']) {
    await page.goto(`./#/lesson/${id}`)
    await page.reload()
    await editorReady(page)
    await typeAtStart(page, '# Mine\n')
  }
  await page.goto(`./#/sitting/${EXAM}`)
  await button(page, 'Begin').click()
  await expect(page.getByRole('timer')).toBeVisible()

  await page.goto('./#/')
  const rows = region(page, 'Unfinished').getByRole('listitem')
  await expect(rows).toHaveText([
    /Paused, with 2:00:00 left.*automatically in 10:00/,
    /Validation and errors.*not checked/,
  ])
  await expect(region(page, 'Where you stopped')).toContainText('A timeout for every call')
  await expect(page.getByRole('link', { name: /^Started: A timeout for every call/ })).toBeAttached()
  await look(page, 'home')

  await page.clock.setFixedTime('2027-03-02T00:10:00Z')
  await expect(rows.first()).toContainText('The clock is running, with 1:40:00 left.')
  await expect(region(page, 'Days of study').getByTitle('2 March 2027')).toBeVisible()
  await page.goto('./#/progress')
  await expect(rows).toHaveText([/The clock is running/, /Validation and errors/])
  await look(page, 'progress')

  await page.goto(`./#/lesson/${EXAM}`)
  await expect(button(page, 'Continue the exam')).toBeVisible()
  await look(page, 'lesson')
})

test('[Z20] [Z21] a drill stays paused after a reload, and its report names short lines and closes', async ({
  page,
}) => {
  await page.goto(`./#/sitting/${DRILL}`)
  await page.getByLabel(/^Seed/).fill('7')
  await button(page, 'Begin').click()
  await button(page, 'Pause').click(SLOW)
  await page.reload()
  await page.getByRole('alertdialog', { name: 'Paused' }).getByRole('button', { name: 'Resume' }).click(SLOW)

  await page.getByRole('tab', { name: 'Report' }).click()
  const report = page.getByRole('tabpanel', { name: 'Report' })
  await report.getByRole('textbox').first().fill('It was slow.')
  await expect(report.getByText('This answer needs at least 4 words to count.')).toBeVisible()
  expect(await violations(page)).toEqual([])
  await page.screenshot({ path: test.info().outputPath('report.png') })
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  await expect(report.getByRole('combobox')).toBeDisabled()
})
