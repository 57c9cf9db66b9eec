import { violations } from './axe.ts'
import { code, codeArea, editorReady, LAPTOP, openLesson, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const FIRST = './#/lesson/01-rest-apis/01-first-endpoint'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function palette(page: Page, title: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill(title)
  await page.getByRole('menuitem', { name: title }).click()
}

test('[U58] [U59] after a reset and a reload, the passing version is compared, restored and undone', async ({
  page,
}) => {
  await openLesson(page, FIRST)
  await button(page, 'Check').first().click()
  await expect(page.getByText(/of 5 checks pass/).first()).toBeVisible(SLOW)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await button(page, 'Check').first().click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)
  const score = page.getByRole('banner').locator('p', { hasText: '5 of 5 checks' })
  await expect(score).toHaveText('5 of 5 checks')

  await palette(page, 'Reset all files')
  await button(page, 'Reset').click()
  await expect(score).toContainText('earlier version')
  await palette(page, 'Compare with an earlier version')
  const versions = page.getByRole('listbox', { name: 'Versions' }).getByRole('option')
  await expect(versions).toHaveCount(2)
  await page.reload()
  await editorReady(page)
  await expect(score).toContainText('earlier version')

  await page.getByRole('tab', { name: /^Check/ }).click()
  await button(page, 'Your versions…').click()
  await expect(versions).toHaveText([/5 of 5 passed.*last passing/, /[0-4] of 5 passed.*as now/])
  await expect(page.getByRole('dialog')).toContainText('lambda')
  await expect(page.getByRole('dialog')).toContainText('keeps the latest 30')
  expect(await violations(page)).toEqual([])
  await versions.last().click()
  await expect(button(page, 'Restore this version')).toBeDisabled()
  await versions.first().click()
  await button(page, 'Restore this version').click()
  await expect(score).toHaveText('5 of 5 checks')
  await button(page, 'Undo').click()
  await expect(score).toContainText('earlier version')

  await button(page, 'Back to my last passing version').click()
  await expect(score).toHaveText('5 of 5 checks')
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await expect(code(page)).toContainText('lambda')
})

test('[U60] the palette runs a new test file with pytest in the terminal', async ({ page }) => {
  await openLesson(page, FIRST)
  await page.keyboard.press('Alt+n')
  await page.getByRole('textbox', { name: 'Path in the project' }).fill('orders/test_main.py')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: /test_main\.py/, pressed: true })).toBeVisible()
  await replaceFile(
    page,
    `from fastapi.testclient import TestClient
from main import app

def test_in_process():
    assert TestClient(app).get("/nothing").status_code == 200

def test_in_the_lab(lab):
    assert lab.get("http://orders:8001/nothing").status_code == 404
`,
  )
  await expect(code(page)).toContainText('test_in_the_lab')
  await palette(page, 'Run my tests with pytest')
  const log = page.getByRole('log', { name: 'Terminal' })
  await expect(log).toContainText('1 failed, 1 passed', SLOW)
  await expect(log).toContainText('assert 404 == 200')
})
