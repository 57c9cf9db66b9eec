import fs from 'node:fs'
import { violations } from './axe.ts'
import { frozen } from './fixture-site/paths.ts'
import { code, LAPTOP, openFile, openLesson, PHONE, replaceFile, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })
const LESSON = '01-rest-apis/02-errors'
const SOLUTION = fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8')
const WRONG = SOLUTION.replace('new.quantity > left', 'new.quantity >= left')
const LINE = WRONG.split('\n').findIndex((line) => line.includes('>= left')) + 1
const WHOLE = { ratio: 1 }

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).filter({ visible: true }).first()

async function failCheck(page: Page): Promise<void> {
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${LESSON}`)
  await openFile(page, 'orders/main.py')
  await replaceFile(page, WRONG)
  await button(page, 'Check').click()
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
}

const hasUsedSolution = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const database = await done(indexedDB.open('faultline'))
    const all = await done(database.transaction('progress').objectStore('progress').getAll())
    database.close()
    return all.some((one: { usedSolution?: true }) => one.usedSolution)
  })

test('[U80] [U82] help comes one step at a time, up to a change that passes', async ({ page }, info) => {
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) })
  await failCheck(page)
  const card = page.getByTestId('check-result').first()
  const help = card.getByTestId('check-help')
  await expect(page.getByRole('button', { name: /^Service orders/ })).toBeHidden()
  for (const part of [card.getByTestId('check-message'), button(page, 'Show the hint'), button(page, 'Debug')])
    await expect(part).toBeInViewport(WHOLE)
  await expect(help).toBeEmpty()
  await picture('failure')

  await button(page, 'Show the hint').click()
  await expect(help).toContainText('Hint')
  await page.keyboard.press('Enter')
  await expect(help).toContainText(/With a change to \w+ in orders\/main\.py, th(is|ese) checks? pass/, SLOW)
  await expect(page.locator('.faultline-failure-edge').first()).toBeInViewport()
  await expect(page.locator('.faultline-failure-line')).toHaveCount(0)
  await picture('function')

  await button(page, 'Show the line').click()
  await expect(help).toContainText(`With a change to line ${LINE} of orders/main.py`, SLOW)
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()
  await expect(help.getByText('With a change')).toBeInViewport(WHOLE)
  await expect(page.locator('body')).not.toContainText('quantity > left')
  expect(await hasUsedSolution(page)).toBe(false)
  await picture('line')
  expect(await violations(page)).toEqual([])

  await button(page, 'Show the change').click()
  await expect(page.getByRole('region', { name: 'A change that passes the checks' })).toContainText('quantity > left')
  await expect(code(page).getByText('>=')).toBeInViewport()
  await expect.poll(() => hasUsedSolution(page)).toBe(true)
  await picture('change')
  await button(page, 'Apply the change').click()
  await button(page, 'Check again').click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)
  await expect(page.locator('.faultline-failure-edge')).toHaveCount(0)
})

test('[U81] [U82] a failure stays beside the code while it is edited and debugged', async ({ page }, info) => {
  const picture = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) })
  await failCheck(page)
  const message = await page.getByTestId('check-message').first().innerText()
  await typeAtStart(page, '# a\n# b\n')
  const bar = page.getByRole('region', { name: 'Last failure' })
  await expect(bar.getByTestId('check-message')).toHaveText(message)
  await expect(bar).toBeInViewport(WHOLE)
  for (const step of ['hint', 'function', 'line'])
    await bar.getByRole('button', { name: `Show the ${step}` }).click(SLOW)
  await expect(bar).toContainText(`With a change to line ${LINE + 2} of`, SLOW)
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()
  await picture('editing')

  await bar.getByRole('button', { name: 'Debug' }).click()
  await expect(page.getByTestId('debug-place')).toBeVisible(SLOW)
  await expect(bar.getByTestId('check-message')).toBeInViewport(WHOLE)
  expect((await page.getByRole('region', { name: 'Debugger' }).boundingBox())!.height).toBeGreaterThan(540)
  await picture('debugger')
  await button(page, 'Show the panels').click()
  await expect(page.getByRole('tab', { name: /^Requests/ })).toBeVisible()
  await button(page, 'Close the debugger').click()

  await page.setViewportSize(PHONE)
  await button(page, 'Code').click()
  await expect(bar.getByRole('button', { name: 'Show the change' })).toBeInViewport(WHOLE)
  await picture('phone')
  await bar.getByRole('button', { name: 'Show the change' }).click()
  // The change was made for the files as they were checked.
  await expect(button(page, 'Apply the change')).toBeDisabled()
  await expect(page.locator('.line-insert').first()).toBeVisible()
  await picture('phone-change')
})
