import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { look } from './look.ts'
import { holdSandbox, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

const LESSON = '04-resilience/01-timeouts'
const DAY = 86_400_000
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Restores a backup in which the lesson is passed, and only these of its pull requests are due, in this order. */
async function withDue(page: Page, ...due: string[]): Promise<void> {
  const reviewed = fs.readdirSync(frozen(LESSON, 'reviews')).map((name) => {
    const days = due.includes(name) ? 9 - due.indexOf(name) : 1.5
    return `${Date.now() - days * DAY} ${due.includes(name) ? 'again' : 'easy'} pull ${name}`
  })
  await restore(page, LESSON, reviewed)
}

async function restoreProgress(page: Page, lessonId: string, reviewed: string[]): Promise<void> {
  const lessons = [{ lessonId, passed: ['a'], total: 1, points: 1, pointsMax: 1, reviewed }]
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.goto('./#/progress')
  await page.locator('input[type=file]').setInputFiles({ name: 'backup.json', mimeType: 'application/json', buffer })
  await expect(page.getByText(/^1 of \d+ lessons finished/)).toBeVisible()
}

async function restore(page: Page, lessonId: string, reviewed: string[]): Promise<void> {
  await restoreProgress(page, lessonId, reviewed)
  await page.getByRole('link', { name: 'Start today’s review' }).click()
}

test('[RV4] [RV13] a learner points to a bug and proves it, approves another and sees its proof, by keyboard', async ({
  page,
}) => {
  test.slow()
  await withDue(
    page,
    'narrow-the-try-block-to-the-call',
    'use-the-clients-own-timeout',
    'parse-the-payment-outside-the-timeout',
  )
  await expect(page.getByRole('heading', { name: 'Narrow the try block to the call' })).toBeVisible()
  await expect(page.getByText('1 of 3 · about 9 minutes left')).toBeVisible()
  await button(page, 'Request changes').press('Enter')
  await expect(page.getByText('First choose the line')).toBeVisible()
  await page.getByRole('radio').first().press('ArrowDown')
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('radio', { name: /^Added.*raise_for_status/ })).toBeChecked()
  await look(page, 'diff')
  await button(page, 'Request changes').press('Enter')
  await expect(page.getByRole('region', { name: 'Prove it' })).toBeFocused()

  await button(page, 'Show an order').press('Enter')
  await expect(page.getByText(/^No difference/)).toBeVisible(SLOW)
  await page.getByText('Write your own request').press('Enter')
  await page.getByRole('textbox', { name: 'URL' }).fill('orders')
  await page.keyboard.press('Enter')
  await expect(page.getByText('is not a valid URL')).toBeVisible()
  await page.getByRole('textbox', { name: 'URL' }).fill('http://orders:8001/nothing')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('row', { name: /^Response 404.* 404/ })).toBeVisible(SLOW)
  await button(page, 'Payments returns 503').press('Enter')
  await button(page, 'Show an order').press('Enter')
  const verdict = page.getByRole('region', { name: 'You found the bug, and proved it' })
  await expect(verdict).toBeFocused(SLOW)
  await expect(page.getByRole('row', { name: /^Response differs 200.*unknown.* 500/ })).toBeVisible()
  await expect(verdict.getByRole('link')).toHaveAttribute('href', new RegExp(`#/lesson/${LESSON}$`))
  await look(page, 'proved')

  await button(page, 'Next').press('Enter')
  await button(page, 'Approve').press('Enter')
  await expect(page.getByRole('region', { name: 'You approved a bug' })).toContainText('limits each read')
  await button(page, 'Show a proof').press('Enter')
  await expect(page.getByText('Proved: the outcomes differ.')).toBeVisible(SLOW)

  await page.reload()
  await expect(page.getByText('3 of 3')).toBeVisible()
  await button(page, 'Approve').press('Enter')
  await expect(page.getByRole('region', { name: 'Right: the change is correct' })).toBeFocused()
  await button(page, 'Finish').press('Enter')
  const ending = page.getByRole('region', { name: 'That is all for today' })
  await expect(ending).toContainText('You have reviewed 3 items. You got 2 of 3 right.')
  await expect(ending.getByRole('list', { name: 'Worth another look' })).toHaveText(
    /^“Use the client.s own timeout”, from \w/,
  )
  await expect(ending.getByRole('list', { name: 'What comes next' })).toContainText(/due on \w+.*: 1 item from \w/)
  await look(page, 'done')
})

test('[RV8] a proof says when a service has not recovered, and succeeds once it has', async ({ page }) => {
  test.slow()
  await restore(page, '03-event-driven/04-outbox', [
    '1 again pull take-entries-out-of-the-outbox-in-one-query',
    `${10 * DAY} again pull let-store-take-any-rows`,
    `${20 * DAY} again pull build-the-outbox-entry-in-store`,
  ])
  await page.getByRole('radio', { name: /^Added.*session\.delete/ }).check()
  await button(page, 'Request changes').click()
  const cut = 'Cut the link to Kafka'
  for (const name of [cut, 'Place o-1', 'Wait 1 s', 'Crash and restart orders', cut, 'All parcels'])
    await button(page, name).click()
  await expect(page.getByText(/^No difference/)).toBeVisible(SLOW)
  await expect(page.getByText(/^orders has not recovered in either lab.*KafkaConnectionError/)).toBeVisible()
  await expect(page.getByRole('group', { name: 'orders', exact: true })).toContainText('down')
  await look(page, 'down')

  for (const name of ['Crash and restart orders', 'Wait 5 s']) await button(page, name).click()
  await expect(page.getByRole('region', { name: 'You found the bug, and proved it' })).toBeVisible(SLOW)
  await expect(page.getByText('has not recovered')).toBeHidden()
})

test('[RV5] a question comes back the next day if its first answer was wrong', async ({ page }) => {
  await holdSandbox(page)
  const [right, wrong] = ['.choice[data-right] > summary', '.choice:not([data-right]) > summary']
  const answer = async (lesson: string, ...choices: string[]): Promise<string> => {
    await page.goto(`./#/lesson/${lesson}`)
    await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible()
    const question = page.locator('.callout-question').first()
    for (const choice of choices) await question.locator(choice).first().press('Enter')
    const title = await question.locator('.callout-title').innerText()
    await page.goto('./#/review')
    return title
  }
  await answer('01-rest-apis/02-errors', right, wrong)
  await expect(page.getByRole('heading', { name: 'Nothing to review yet' })).toBeVisible()
  const title = await answer('01-rest-apis/03-idempotent-methods', wrong, right)
  await expect(page.getByText('The next review is due on')).toBeVisible()

  await page.clock.setFixedTime(Date.now() + DAY)
  await page.reload()
  await expect(page.getByText('1 of 1')).toBeVisible()
  await expect(page.locator('.callout-title')).toHaveText(title)
  await page.locator(right).press('Enter')
  await expect(page.getByText('Correct. You will be asked again')).toBeVisible()
  await expect(page.locator('.choice[open]')).toHaveCount(1)
  await look(page, 'question')
})

test('[RV5] a wrong answer without a network is noted when the network returns', async ({ page, context }) => {
  await holdSandbox(page)
  await page.goto('./#/lesson/01-rest-apis/03-idempotent-methods')
  await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible()
  await context.setOffline(true)
  await page.locator('.callout-question .choice:not([data-right]) > summary').first().press('Enter')
  await expect(page.getByText('This could not be loaded.')).toBeVisible()
  await context.setOffline(false)
  await page.goto('./#/review')
  await expect(page.getByText('The next review is due on')).toBeVisible()
})

test('[RV15] a review that stays open gets the new day’s items at midnight', async ({ page }) => {
  const evening = new Date(2027, 0, 4, 23, 58).getTime()
  await page.clock.install({ time: evening })
  const reviewed = fs.readdirSync(frozen(LESSON, 'reviews')).map((name) => `${evening - 60_000} again pull ${name}`)
  await restoreProgress(page, LESSON, reviewed)
  await page.goto('./#/review')
  await expect(page.getByText('That is all for today')).toBeVisible()
  await page.clock.fastForward('03:00')
  await expect(button(page, 'Request changes')).toBeVisible()
})
