import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { expect, test, type Page } from './test.ts'
import { withPicker } from './folder-picker.ts'
import {
  editorReady,
  LAPTOP,
  openFile,
  openLesson,
  openPanel,
  replaceFile,
  servicesReady,
  SLOW,
  showMap,
} from './page.ts'

test.describe.configure({ timeout: 240_000 })
const LESSON = '01-rest-apis/02-errors'
const SOLUTION = fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8')
const WHOLE = { ratio: 1 }

async function openWith(page: Page, right: string, wrong: string): Promise<void> {
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${LESSON}`)
  await openFile(page, 'orders/main.py')
  await replaceFile(page, SOLUTION.replace(right, wrong))
}

test('[U47] [U48] a mistake leads one card for all its checks, and the logs open at its frame', async ({ page }) => {
  await openWith(page, 'left = STOCK[new.item]', 'left = STOCK.get("item")')
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
  const card = page.getByTestId('check-result').first()
  await expect(card).toContainText(/\d checks failed for the same reason/)
  const finding = card.getByTestId('check-finding')
  await expect(finding).toContainText("orders raised an exception at orders/main.py:56: TypeError: '>' not supported")
  await expect(finding.getByRole('list', { name: 'Variables' })).toContainText('left = None')
  await expect(finding).toBeInViewport(WHOLE)
  await expect(card.getByText('500 means that the function raised an exception')).toBeHidden()
  await expect(card.getByRole('button', { name: 'Show the hint' })).toHaveCount(0)
  await finding.getByRole('link', { name: 'orders/main.py:56' }).click()
  await expect(page.locator('.faultline-failure-line')).toBeInViewport()

  await card.getByRole('button', { name: /^Show the moment/ }).click()
  await page.getByRole('button', { name: 'Open the logs' }).click()
  const traceback = page.getByTestId('log-entry').filter({ hasText: 'Traceback' })
  await expect(traceback).toContainText(/\.\.\. \d+ library frames/)
  await expect(traceback).not.toContainText('starlette')
  await expect(traceback.getByRole('link', { name: /main\.py", line 56/ })).toBeInViewport(WHOLE)
  await traceback.getByText(/library frames/).click()
  await expect(page.getByRole('region', { name: 'The selected entry' })).toContainText('starlette')
})

test('[DB10] Debug opens at the request that changed the state, not at the one that noticed it', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  const code = `from fastapi import FastAPI
app, cups = FastAPI(), []
@app.post("/cups")
async def add():
    cups.append(1)
@app.get("/cups")
async def count():
    return len(cups)
`
  await withPicker(page, {
    'compose.yaml': 'services:\n  api: {build: api, command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}\n',
    'api/main.py': code,
    'checks/test_cups.py': `def test_cups(lab):
    lab.post("http://api:8000/cups")
    assert lab.get("http://api:8000/cups").json() == 1, "GET /cups counted two cups"
`,
  })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  await openFile(page, 'api/main.py')
  await replaceFile(page, code.replace('append(1)', 'extend([1, 1])'))
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await page.getByTestId('check-result').getByRole('button', { name: 'Debug', exact: true }).click(SLOW)
  await expect(page.getByTestId('debug-place')).toContainText('api/main.py:5', SLOW)
})

test('[U49] a request to a service that crashed on an import shows the error and its line', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${LESSON}`)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await openFile(page, 'orders/main.py')
  await replaceFile(page, SOLUTION.replace('import BaseModel', 'import Basemodel'))
  await page.keyboard.press('ControlOrMeta+s')
  await showMap(page)
  await expect(page.getByRole('button', { name: /^Service orders.*crashed/ })).toBeVisible(SLOW)
  await openPanel(page, 'Requests')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  const response = page.getByRole('region', { name: 'Response' })
  await expect(response).toContainText("ImportError: cannot import name 'Basemodel' from 'pydantic'")
  await expect(response.getByRole('link', { name: /^orders\/main\.py, line \d+$/ })).toBeVisible()
  await expect(response).not.toContainText('Restart it')
})
