import fs from 'node:fs'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import { frozen } from './fixture-site/paths.ts'
import { code, editorReady, LAPTOP, openFile, openLesson, PHONE, replaceFile, SLOW, typeAtStart } from './page.ts'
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

test('[U80] [U82] [U104] [U105] help comes one step at a time, up to a change that passes', async ({ page }, info) => {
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

  await button(page, 'Show the line').dblclick()
  await expect(help).toContainText(`With a change to line ${LINE} of orders/main.py`, SLOW)
  await expect(page.getByRole('alertdialog')).toHaveCount(0)
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()
  await expect(help.getByText('With a change')).toBeInViewport(WHOLE)
  await expect(page.locator('.faultline-failure-text')).toContainText('Fails the check')
  await expect(page.locator('.faultline-failure-text')).toBeInViewport(WHOLE)
  await expect(card.getByText('Seeing the change counts as using the solution.')).toBeInViewport(WHOLE)
  await expect(page.locator('body')).not.toContainText('quantity > left')
  expect(await hasUsedSolution(page)).toBe(false)
  await picture('line')
  expect(await violations(page)).toEqual([])

  await button(page, 'Show the change').click()
  await expect(page.getByRole('alertdialog')).toContainText('Your record and certificate will say')
  expect(await hasUsedSolution(page)).toBe(false)
  await picture('question')
  await button(page, 'Show the solution').click()
  await expect(page.getByRole('region', { name: 'A change that passes the checks' })).toContainText('quantity > left')
  await expect(code(page).getByText('>=')).toBeInViewport()
  await expect.poll(() => hasUsedSolution(page)).toBe(true)
  await picture('change')
  await button(page, 'Apply the change').click()
  await button(page, 'Check again').click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)
  await expect(page.locator('.faultline-failure-edge')).toHaveCount(0)
})

test('[U81] [U82] [DB10] [DB13] a failure stays beside the code while it is edited and debugged', async ({
  page,
}, info) => {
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
  for (const part of [bar.getByTestId('check-message'), bar.getByText('Hint'), bar.getByText('With a change')])
    await expect(part).toBeInViewport(WHOLE)
  await picture('editing')

  await bar.getByRole('button', { name: 'Debug' }).click()
  await expect(page.getByTestId('debug-place')).toContainText(`orders/main.py:${LINE} `, SLOW)
  await expect(bar.getByTestId('check-message')).toBeInViewport(WHOLE)
  expect((await page.getByRole('region', { name: 'Debugger' }).boundingBox())!.height).toBeGreaterThan(540)
  await picture('debugger')
  await button(page, 'Show the panels').click()
  await expect(page.getByRole('tab', { name: /^Requests/ })).toBeVisible()
  await expect(button(page, 'Back to the run')).toBeVisible()
  await button(page, 'Close the debugger').click()
  await expect(page.getByRole('tab', { name: /^Checks/ })).toHaveAttribute('aria-selected', 'true')
  await expect(button(page, 'Back to the run')).toBeHidden()

  await page.setViewportSize(PHONE)
  await button(page, 'Code').click()
  await expect(bar.getByRole('button', { name: 'Show the change' })).toBeInViewport(WHOLE)
  await picture('phone')
  await bar.getByRole('button', { name: 'Show the change' }).click()
  await button(page, 'Show the solution').click()
  await expect(page.locator('.line-insert').first()).toBeVisible()
  await picture('phone-change')
  await button(page, 'Apply the change').click()
  await expect(code(page).getByText('>=')).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(code(page)).toContainText('# a')
})

test('[U80] the palette gives the next help, and a change does not replace an edit to its line', async ({ page }) => {
  await failCheck(page)
  const help = page.getByTestId('check-help').filter({ visible: true }).first()
  const ask = async (title: string) => {
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('searchbox', { name: 'Search commands, files and lessons' }).fill('next help')
    await page.getByRole('menuitem', { name: `Next help: show the ${title}` }).click()
  }
  await ask('hint')
  await expect(help).toContainText('Hint')
  await ask('function')
  await expect(help).toContainText('With a change to', SLOW)
  await ask('line')
  await expect(help).toContainText(`line ${LINE}`, SLOW)
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()
  await replaceFile(page, WRONG.replace('>= left', '== left'))
  await ask('change (counts as using the solution)')
  await button(page, 'Show the solution').click()
  await expect(page.getByText('You have edited these lines since')).toBeVisible()
  await expect(button(page, 'Apply the change')).toBeDisabled()
})

test('[U82] neither a long diff nor a long finding pushes the buttons out of view', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  const main = `from fastapi import FastAPI
app = FastAPI()
@app.get("/stock")
async def stock():
    return {item: 1 for item in "abcdefghij"}
`
  await withPicker(page, {
    'compose.yaml': 'services:\n  api: {build: api, command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}\n',
    'api/main.py': main,
    'checks/test_stock.py': `def test_stock(lab):
    body, expected = lab.get("http://api:8000/stock").json(), {item: 2 for item in "abcdefghij"}
    assert body == expected, f"the stock was {body}, expected {expected}"
`,
  })
  await button(page, 'Choose a folder').click()
  await editorReady(page)
  await openFile(page, 'api/main.py')
  const card = page.getByTestId('check-result').first()
  const check = async (text: string, details: string) => {
    await replaceFile(page, text)
    await button(page, 'Check').click()
    await expect(card.getByRole('list', { name: details })).toBeAttached(SLOW)
    for (const part of [card.locator('p').first(), button(page, 'Show the function'), button(page, 'Debug')])
      await expect(part).toBeInViewport(WHOLE)
  }
  await check(main.replace(': 1', ': 3'), 'Expected and actual')
  const crash = 'a = b = c = d = e = "long " * 40\n    return a + b + c + d + e + 1 #'
  await check(main.replace('return', crash), 'Variables')
})
