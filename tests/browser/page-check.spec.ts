import fs from 'node:fs'
import { expect, test, type Locator, type Page } from './test.ts'
import { codeArea, LAPTOP, PHONE, openFile, openLesson, openPanel, replaceFile, SLOW, typeAtStart } from './page.ts'

/** Runs checks in the page, with the real pytest in the real sandbox. */
test.describe.configure({ timeout: 240_000 })
const check = (page: Page) => page.getByRole('button', { name: 'Check', exact: true })

test('[D1] an exercise says what it waits for, and what its request got instead', async ({ page }, info) => {
  await page.setViewportSize(LAPTOP)
  await openLesson(page, './#/lesson/01-rest-apis/02-errors')
  await openFile(page, 'orders/main.py')
  await replaceFile(page, 'from fastapi import FastAPI\n\napp = FastAPI()\n')
  const exercise = page.locator('[data-step=run-it]')
  await exercise.getByRole('link', { name: 'order two cups' }).click()
  await expect(exercise).toContainText('This step is waiting for “Order two cups” to get 201, but it got 404.', SLOW)
  await page.screenshot({ path: info.outputPath('waiting.png') })
})

test('a check that fails leads to the moment in its own world', async ({ page }) => {
  await openLesson(page)
  await page.keyboard.press('ControlOrMeta+Enter')
  const moment = page.getByRole('button', { name: /^Show the moment/ }).first()
  await expect(moment).toBeVisible(SLOW)
  await moment.click()
  await expect(page.getByText('Back to the run')).toBeVisible()
  await expect(page.getByTestId('response-status')).toHaveText('500 Internal Server Error')
  // [G23] The three checks that the starter passes earn nothing.
  await expect(page.getByText('7 failed, 0 of 20 points')).toBeVisible(SLOW)
  await openPanel(page, 'Checks')
  await expect(page.locator('li[data-outcome="passed"]').getByText('guard', { exact: true })).toHaveCount(3)
  await expect(page.getByText('A guard checks something that already worked.')).toBeVisible()
  // Checking again discards the failed check's world, so the panels return to the run instead of showing an empty log.
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Back to the run')).toHaveCount(0, SLOW)
})

test('[U30] a failed check opens the request that it names, with its message and the exception', async ({ page }) => {
  const lesson = '02-one-to-many/06-database'
  const solution = fs.readFileSync(`lessons/${lesson}/solution/orders/main.py`, 'utf8')
  await page.setViewportSize({ width: 1280, height: 720 })
  await openLesson(page, `./#/lesson/${lesson}`)
  await openFile(page, 'orders/main.py')
  // Two correct 409s for the same path come before the request that fails.
  await replaceFile(page, solution.replace('except httpx2.HTTPError', 'except httpx2.HTTPStatusError'))
  await check(page).click()
  await expect(page.getByText('4 of 5 checks pass').first()).toBeVisible(SLOW)
  const shown = (locator: Locator) => expect(locator.filter({ visible: true })).toBeInViewport({ ratio: 1 })
  const message = page.getByText('PUT /orders/b-5 got 500 Internal Server Error, expected 503').and(page.locator('p'))
  const exception = page.getByText(/^httpx2\.ConnectError/)
  await shown(message)
  await shown(exception)
  await page.getByRole('button', { name: /^Show the moment/ }).click()
  await expect(page.getByTestId('request-line')).toContainText(/PUT \/orders\/b-5.*teapot/)
  await shown(page.getByTestId('response-status').filter({ hasText: '500' }))
  await shown(message)
  await shown(exception)
  await shown(page.getByRole('link', { name: 'orders/main.py, line 36' }))
  await page.getByRole('button', { name: 'Open the logs' }).click()
  await expect(page.getByRole('tab', { name: /^Logs/, selected: true })).toBeVisible()
  await shown(message)
  await page.getByRole('button', { name: 'Close and return to the checks' }).click()
  await expect(page.getByRole('region', { name: 'Failed check' })).toHaveCount(0)
})

test('[G3] every check has its line from the start, and none moves while results come in', async ({ page }) => {
  await openLesson(page)
  await page.evaluate(() => {
    const places = new Map<number, Set<number>>()
    new MutationObserver(() => {
      const rows = [...document.querySelectorAll('li[data-outcome]')]
      if (!rows.some((row) => row.getAttribute('data-outcome') === 'waiting')) return
      rows.forEach((row, i) => {
        places.set(i, (places.get(i) ?? new Set()).add(Math.round(row.getBoundingClientRect().top)))
      })
    }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true })
    Object.assign(globalThis, {
      moved: () => [...places.values()].map((tops) => Math.max(...tops) - Math.min(...tops)),
    })
  })
  await check(page).click()
  await expect(page.getByText(/7 failed, \d+ of \d+ points/)).toBeVisible(SLOW)
  const moved = await page.evaluate(() => (globalThis as unknown as { moved(): number[] }).moved())
  expect(moved).toEqual(Array.from({ length: 10 }, () => 0))
})

for (const [mistake, yaml, said] of [
  ['a missing port', 'services: {orders: {build: orders, command: "uvicorn main:app", ports: ["8001:"]}}', /port/],
  [
    'two services on one port',
    'services: {a: {build: orders, command: "uvicorn main:app", ports: ["8001:8001"]}, b: {build: orders, command: "uvicorn main:app", ports: ["8001:8001"]}}',
    /8001/,
  ],
] as const) {
  test(`${mistake} in compose.yaml is told with its line and a way out`, async ({ page }) => {
    await openLesson(page)
    await openFile(page, 'compose.yaml')
    await typeAtStart(page, '')
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(yaml)
    const notice = page.getByRole('alert').filter({ hasText: 'compose.yaml cannot be run yet.' })
    await expect(notice).toContainText(/line \d+/)
    await expect(notice).toContainText(said)
  })
}

test('[U70] [U71] [U72] a learner checks one step, takes its solution, and goes on', async ({ page }, info) => {
  await page.setViewportSize(LAPTOP)
  await openLesson(page, './#/lesson/07-models/01-serving')
  const step = page.getByRole('group', { name: 'Step: Load the model at start-up' })
  const results = page.getByTestId('check-result').filter({ visible: true })
  const solution = page.getByRole('region', { name: 'Solution: Load the model at start-up' })
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) })
  await step.getByRole('button', { name: 'Check this step' }).click()
  await expect(step).toContainText('Not yet', SLOW)
  await expect(results).toHaveCount(1)
  await picture('not-yet')

  await step.getByRole('button', { name: 'Show me how' }).click()
  await page.getByRole('button', { name: 'Show the solution' }).click()
  await expect(solution).toContainText('InferenceSession', SLOW)
  await expect(solution).not.toContainText('BaseModel')
  await expect(page.locator('.line-insert').first()).toBeVisible()
  await expect(codeArea(page)).toBeInViewport({ ratio: 1 })
  await picture('solution')
  await page.getByRole('button', { name: 'Use this solution' }).click()
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible()
  await step.getByRole('button', { name: 'Check this step' }).click()
  await expect(page.getByText('This step is done')).toBeVisible(SLOW)
  await expect(page.locator('[data-step=load-the-model-at-the-start]')).toHaveAttribute('data-done')
  await expect(page.getByRole('banner')).toContainText('1 of 6')
  await expect(page.getByText(/All passed|All checks pass/)).toHaveCount(0)

  await check(page).click()
  await expect(page.getByText('1 of 4 steps done. The next is “Keep inference off the event loop”.')).toBeVisible(SLOW)
  await expect(results.and(page.locator('[data-outcome="failed"]'))).toHaveCount(1)
  await expect(page.getByText('3 checks for later')).toBeAttached()
  await picture('next')
  await page.setViewportSize(PHONE)
  await page
    .getByRole('tab', { name: 'Lesson' })
    .or(page.getByRole('button', { name: 'Lesson', exact: true }))
    .click()
  await step.getByRole('button', { name: 'Show me how' }).scrollIntoViewIfNeeded()
  await picture('phone')
  await step.getByRole('button', { name: 'Show me how' }).click()
  await expect(solution).toContainText('InferenceSession', SLOW)
  await expect(page.getByRole('button', { name: 'Use this solution' })).toBeInViewport()
  await picture('phone-solution')
})
