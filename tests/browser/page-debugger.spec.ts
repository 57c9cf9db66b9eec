import fs from 'node:fs'
import { SHOP } from '../runtime/debug/shop.ts'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import {
  codeArea,
  editorReady,
  LAPTOP,
  openFile,
  openLesson,
  openPanel,
  PHONE,
  replaceFile,
  servicesReady,
  SLOW,
} from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const place = (page: Page) => page.getByTestId('debug-place')
const debug = (page: Page) => page.getByRole('button', { name: 'Debug', exact: true }).first()
const variable = (page: Page, name: string | RegExp) => page.getByRole('treeitem', { name })
const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

async function press(page: Page, key: string, where: string): Promise<void> {
  await page.keyboard.press(key)
  await expect(place(page)).toContainText(where)
}

async function openShop(page: Page): Promise<void> {
  await withPicker(page, SHOP)
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders', 'stock')
}

async function order(page: Page, button: string | RegExp = 'Send'): Promise<void> {
  await openPanel(page, 'Requests')
  const form = page.getByRole('form', { name: 'Request' })
  await form.getByLabel('Method').selectOption('POST')
  await form.getByLabel('Address').fill('http://orders:8000/orders/tea')
  await form.getByRole('button', { name: button, exact: true }).click()
}

test('[DB2] [DB3] [DB5] follows an order through three services and a broker, and back again', async ({ page }) => {
  await openShop(page)
  await order(page)
  await openPanel(page, 'Logs')
  await expect(page.getByText('Thank you for buying tea')).toBeVisible(SLOW)
  await openPanel(page, 'Requests')
  await debug(page).click()
  await expect(place(page)).toContainText('orders orders/main.py:28', SLOW)

  await press(page, 'F10', 'orders/main.py:29')
  await expect(variable(page, 'total = 4, changed')).toBeVisible()
  await press(page, 'F11', 'stock stock/main.py:11')
  // The panels show that moment, at which the order has no response yet.
  await page.getByRole('button', { name: 'Show the panels' }).click()
  await expect(page.getByText('Waiting for a response')).toBeVisible()
  await press(page, 'F10', 'stock/main.py:12')
  await variable(page, /^STOCK/).click()
  await expect(variable(page, "'tea' = 9")).toBeVisible()
  await page.getByRole('textbox', { name: 'Expression' }).fill('left * 2')
  await page.keyboard.press('Enter')
  await expect(variable(page, 'left * 2 = 18')).toBeVisible(SLOW)
  await shot(page, 'stock')
  await press(page, 'Shift+F11', 'orders/main.py:30')
  await press(page, 'F10', 'orders/main.py:31')
  await press(page, 'F11', 'mails mails/main.py:13')
  await expect(page.getByRole('list', { name: 'Call stack' })).toContainText(
    /main.*message from orders.*order.*POST \/orders\/tea/,
  )
  await expect(page.getByTestId('debug-code')).toContainText(/event\s=\s\{'item':\s'tea'/)
  await shot(page, 'mails')
  expect(await violations(page)).toEqual([])

  await press(page, 'Shift+F10', 'orders/main.py:31')
  await press(page, 'Shift+F10', 'orders/main.py:30')
  await press(page, 'Alt+F11', 'stock/main.py:14')
  for (const line of [14, 13, 12, 11]) await press(page, 'Shift+F10', `stock/main.py:${line}`)
  await press(page, 'Shift+F10', 'orders/main.py:29')
  await press(page, 'Shift+F10', 'orders/main.py:28')
  await page.keyboard.press('Shift+F5')
  await expect(codeArea(page)).toBeVisible()
  await expect(page.getByTestId('response-status')).toHaveText('200 OK')
})

test('[DB4] [DB5] shows a lost update side by side, and in a log line', async ({ page }) => {
  await openShop(page)
  await order(page, /^Send \d+ times/)
  await openPanel(page, 'Requests')
  await expect(page.getByTestId('response-status')).toHaveText('200 OK', SLOW)
  await debug(page).click()
  await expect(place(page)).toContainText('orders/main.py:28', SLOW)
  await page.keyboard.press('F10')
  await press(page, 'F11', 'stock/main.py:11')
  await page.getByRole('button', { name: 'Two requests side by side' }).click()
  const rows = page
    .getByRole('table', { name: 'Two requests side by side' })
    .getByRole('row')
    .filter({ hasText: /left = STOCK|STOCK\[item\] =/ })
  await expect(rows).toHaveText([/left = 9/, /left = 9/, /left - 1/, /left - 1/])
  await shot(page, 'side-by-side')
  expect(await violations(page)).toEqual([])
  await rows.nth(2).getByRole('button').click()
  await page.getByRole('textbox', { name: 'Expression' }).fill('left, STOCK[item]')
  await page.getByRole('button', { name: 'Log at line 13' }).click()
  await expect(page.getByRole('list', { name: 'Log line' })).toContainText(/\(9, 9\).*\(9, 8\)/, SLOW)
  await page.emulateMedia({ colorScheme: 'dark' })
  await shot(page, 'log-line')
})

const BREAKER = `from fastapi import FastAPI

app = FastAPI()
LIMIT = 3


class Breaker:
    def __init__(self):
        self.state, self.failures = "open", 3


@app.post("/orders/tea")
async def order():
    breaker = Breaker()
    note = "a long note, " * 20 + "and its end"
    if breaker.state == "closed":
        return "sent"
    elif (
        breaker.failures >= LIMIT
        and note
    ):
        return "rejected"
`

test('[DB12] shows a condition’s values and outcome, and keeps each line to one row', async ({ page }) => {
  await withPicker(page, {
    'compose.yaml': 'services:\n  orders:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n',
    'main.py': BREAKER,
  })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await order(page)
  await expect(page.getByTestId('response-status')).toHaveText('200 OK', SLOW)
  await debug(page).click()
  await expect(place(page)).toContainText('main.py:14', SLOW)
  await press(page, 'F10', 'main.py:15')
  await press(page, 'F10', 'main.py:16')
  const row = (text: RegExp) => page.getByTestId('debug-code').locator('.view-line').filter({ hasText: text })
  await expect(row(/"closed"/)).toHaveText(/:\s+False\s+breaker\.state\s=\s'open'$/)
  await expect(page.getByRole('heading', { name: 'The condition is False' })).toBeVisible()
  await expect(page.getByRole('tree', { name: 'Condition' })).toHaveText("breaker.state = 'open'")
  await expect(row(/\*\s20/)).toContainText(/and\sits\send'$/)
  await press(page, 'F10', 'main.py:19')
  await expect(row(/elif/)).toHaveText(/True$/)
  await expect(row(/>=/)).toHaveText(/breaker\.failures\s=\s3,\sLIMIT\s=\s3$/)
  await shot(page, 'condition')

  await row(/and\snote/).hover({ position: { x: 250, y: 9 } })
  const hover = page.locator('.monaco-hover').getByText(/and its end'/)
  await expect(hover).toBeInViewport({ ratio: 1 })
  await shot(page, 'hover')
  await page.mouse.move(0, 0)
  await page.setViewportSize(PHONE)
  // The phone's layout opens the debugger afresh.
  await expect(place(page)).toContainText('main.py:14', SLOW)
  for (const line of [15, 16, 19]) await press(page, 'F10', `main.py:${line}`)
  await expect(variable(page, 'breaker.failures = 3')).toBeInViewport()
  await shot(page, 'condition-phone')
})

test('[DB6] a breakpoint stops the whole lab, so no timeout fires', async ({ page }) => {
  await openShop(page)
  await openFile(page, 'stock/main.py')
  await page.getByTestId('editor').locator('.line-numbers').filter({ hasText: /^12$/ }).click()
  await order(page)
  await expect(place(page)).toContainText('stock stock/main.py:12', SLOW)
  await expect(variable(page, /^left = 9/)).toBeVisible()
  await expect(page.getByText('The lab is paused at a breakpoint.')).toBeVisible()
  await press(page, 'F10', 'stock/main.py:13')
  await expect(page.getByText('The lab is paused before this step.')).toBeVisible()
  await shot(page, 'breakpoint')
  await page.keyboard.press('F5')
  await openPanel(page, 'Requests')
  await expect(page.getByTestId('response-status')).toHaveText('200 OK', SLOW)

  // An edit at a breakpoint restarts the service, which a paused lab could not do.
  await page.getByRole('button', { name: 'Send again' }).click()
  await expect(place(page)).toContainText('stock/main.py:12', SLOW)
  await page.getByRole('button', { name: 'Edit this line' }).click()
  await page.keyboard.press('End')
  await page.keyboard.insertText('  # slow')
  await page.keyboard.press('ControlOrMeta+s')
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible(SLOW)
  await servicesReady(page, 'stock')
})

test('[DB1] opens a failed check at its exception, and loads nothing for that until then', async ({ page }) => {
  const lesson = '02-one-to-many/06-database'
  const solution = fs.readFileSync(`lessons/${lesson}/solution/orders/main.py`, 'utf8')
  const loaded: string[] = []
  page.on('request', (request) => void loaded.push(request.url()))
  await openLesson(page, `./#/lesson/${lesson}`)
  await openFile(page, 'orders/main.py')
  await replaceFile(page, solution.replace('except httpx2.HTTPError', 'except httpx2.HTTPStatusError'))
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText('4 of 5 checks pass').first()).toBeVisible(SLOW)
  expect(loaded.filter((url) => /Debugger/.test(url))).toEqual([])
  await debug(page).click()
  await expect(place(page)).toContainText('orders/main.py:36', SLOW)
  await expect(page.getByText(/^This line raises ConnectError/)).toBeInViewport()
  expect(loaded.filter((url) => /Debugger/.test(url))).not.toEqual([])
  await shot(page, 'check')
  await page.setViewportSize(PHONE)
  await expect(place(page)).toContainText('orders/main.py:36', SLOW)
  await shot(page, 'phone')
  await page.getByRole('button', { name: 'Edit this line' }).click()
  await expect(codeArea(page)).toBeVisible()
})

test('[DB8] in a drill, a customer’s request leads into the platform, and never into the witness', async ({ page }) => {
  await page.goto('./#/lesson/08-capstone/01-incident-drill')
  await page.getByRole('button', { name: 'Start the drill…' }).click()
  await page.getByRole('button', { name: 'Begin', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Hand in…' })).toBeEnabled({ timeout: 200_000 })
  await openPanel(page, 'Traces')
  await page.getByTestId('trace').filter({ hasText: 'POST /orders' }).first().click(SLOW)
  await debug(page).click()
  await expect(place(page)).toContainText(/\.py:\d+/, SLOW)
  await expect(page.getByRole('list', { name: 'Call stack' })).toContainText('POST /orders')
  await expect(page.getByRole('list', { name: 'Call stack' })).not.toContainText('outside')
  await shot(page, 'drill')
})
