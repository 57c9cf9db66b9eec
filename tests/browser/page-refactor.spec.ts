import fs from 'node:fs'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'
import { code, codeArea, LAPTOP, openFile, openLesson, replaceFile, SLOW } from './page.ts'

test.use({ viewport: LAPTOP })

const suggestions = (page: Page) => page.locator('.suggest-widget.visible')
const lines = (page: Page) => code(page).locator('.view-line')

/** Returns the open file. The lines on the page are in no order, and have spaces that do not break. */
async function textOf(page: Page): Promise<string> {
  const all = await lines(page).evaluateAll((found) =>
    found.map((line) => ({ top: (line as HTMLElement).offsetTop, text: line.textContent })),
  )
  return all
    .toSorted((one, other) => one.top - other.top)
    .map(({ text }) => text.replaceAll('\u00a0', ' '))
    .join('\n')
}

async function withPython(page: Page): Promise<void> {
  await allowPythonHelp(page)
  await openLesson(page)
  await codeArea(page).click()
  await expect(page.locator('[data-python="ready"]')).toBeVisible(SLOW)
}

/** Counts the requests to Pyright that are still open. */
function countRequests(): void {
  const open = new Set<number>()
  Object.assign(window, { openRequests: open })
  const post = MessagePort.prototype.postMessage
  MessagePort.prototype.postMessage = function (this: MessagePort, ...args: [{ id?: number; method?: string }]) {
    const { id, method } = args[0] ?? {}
    if (id !== undefined && method === 'textDocument/completion') {
      open.add(id)
      this.addEventListener('message', ({ data }) => data.id === id && data.method === undefined && open.delete(id))
    }
    Reflect.apply(post, this, args)
  }
}

/** Waits until any list of names that the last key has asked for is drawn. */
async function pyrightHasResponded(page: Page): Promise<void> {
  const drawn = () =>
    page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  await drawn()
  await page.waitForFunction(() => (window as unknown as { openRequests: Set<number> }).openRequests.size === 0)
  await drawn()
}

async function addFile(page: Page, path: string, text: string): Promise<void> {
  await page.keyboard.press('Alt+n')
  await page.getByRole('dialog').getByRole('textbox').fill(path)
  await page.keyboard.press('Enter')
  await replaceFile(page, text)
}

test('[U53] [U54] Enter starts a line, completion imports, and Ctrl+. fixes without stopping the lab', async ({
  page,
}) => {
  test.slow()
  await page.addInitScript(countRequests)
  await withPython(page)
  await replaceFile(page, 'from fastapi import FastAPI\n\n')
  await page.keyboard.type('HTTPExc')
  await expect(suggestions(page).getByRole('option').first()).toContainText(/HTTPException\s*fastapi/, SLOW)
  await page.keyboard.press('Enter')
  await expect.poll(() => textOf(page)).toBe('from fastapi import FastAPI, HTTPException\n\nHTTPException')

  for (const [typed, result] of [
    ['ITEMS = [', 'ITEMS = [\n'],
    ['ITEMS = ["tea"', 'ITEMS = ["tea"\n'],
    ['ITEMS = ...', 'ITEMS = ...\n'],
  ] as const) {
    await replaceFile(page, 'ITEM = 1\n')
    await page.keyboard.type(typed)
    await pyrightHasResponded(page)
    await page.keyboard.press('Enter')
    await expect.poll(() => textOf(page)).toContain(result)
  }

  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('1')
  await page.keyboard.press('Alt+r')
  const stop = page.getByRole('button', { name: 'Stop the lab' })
  await expect(stop).toBeEnabled(SLOW)
  for (const [text, fix, result] of [
    ['x = BaseModel', 'Add "from pydantic import BaseModel"', 'from pydantic import BaseModel\n\nx = BaseModel'],
    ['from fastapi import FastApi', 'Change to "FastAPI"', 'from fastapi import FastAPI'],
    ['async def f():\n    f()', 'Add await', 'async def f():\n    await f()'],
  ] as const) {
    await replaceFile(page, text)
    // Until Pyright has checked this text, there is nothing to fix.
    await expect(async () => {
      await page.keyboard.press('Escape')
      await page.keyboard.press('ControlOrMeta+.')
      await expect(page.locator('.action-widget').first()).toContainText(fix, { timeout: 2000 })
    }).toPass(SLOW)
    await page.keyboard.press('Enter')
    await expect.poll(() => textOf(page)).toBe(result)
  }
  await expect(stop).toBeEnabled()
})

test('[U55] references and renaming reach a file that is not open, and a bad name is refused', async ({ page }) => {
  test.slow()
  await withPython(page)
  await addFile(page, 'orders/report.py', 'from prices import total\n\nprint(total())\n')
  await page.keyboard.press('Alt+w')
  await addFile(page, 'orders/prices.py', 'def total():\n    return 1\n\n\nprint\ntotal')
  await page.keyboard.press('Shift+F12')
  const peek = page.locator('.reference-zone-widget')
  await expect(peek).toContainText('References (4)', SLOW)
  await expect(peek).toContainText('report.py')
  await page.keyboard.press('Escape')

  const rename = async (name: string) => {
    await page.keyboard.press('F2')
    await page.locator('.rename-box input:focus').fill(name)
    await page.keyboard.press('Enter')
  }
  await rename('class')
  await expect(page.getByText('is not a valid name in Python').first()).toBeVisible()
  await rename('amount')
  await expect.poll(() => textOf(page)).toBe('def amount():\n    return 1\n\n\nprint\namount')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('F2')
  await expect(page.getByTestId('editor').getByText('only names that are defined in your own files')).toBeVisible()
  await openFile(page, 'orders/report.py')
  await expect.poll(() => textOf(page)).toBe('from prices import amount\n\nprint(amount())\n')
  await openFile(page, 'compose.yaml')
  await codeArea(page).click()
  await page.keyboard.press('F2')
  await expect(page.getByText('Renaming a symbol works only in Python files.').first()).toBeVisible()
})

test('[U56] the contract stands beside the code, and both editors can be typed in', async ({ page }) => {
  await openLesson(page, './#/lesson/01-rest-apis/20-project-1')
  await page.keyboard.press('ControlOrMeta+Backslash')
  await openFile(page, 'services/compose.yaml')
  const second = page.getByRole('group', { name: 'Second editor' })
  await expect(second.locator('.view-lines')).toContainText('openapi:')
  await expect(code(page)).toContainText('services:')
  const [left, right] = [(await codeArea(page).boundingBox())!, (await second.boundingBox())!]
  expect(right.x).toBeGreaterThanOrEqual(left.x + left.width)

  await second.getByRole('combobox', { name: 'File' }).selectOption('services/compose.yaml')
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+2')
  await page.keyboard.type('#beside')
  await expect(lines(page).first()).toContainText('#beside')
  await page.keyboard.press('ControlOrMeta+1')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(second).not.toContainText('#beside')
  await page.keyboard.press('Alt+w')
  await expect(second).toHaveCount(0)
})

test('[U57] a milestone shows the learner’s folders, which can be duplicated and found by name', async ({ page }) => {
  await page.goto('./#/lesson/02-one-to-many/20-project-2')
  const folder = (name: string) => page.getByRole('treeitem', { name: new RegExp(`^${name}(,|$)`) })
  await expect(folder('services')).toHaveAttribute('aria-expanded', 'true')
  await folder('services').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Duplicate…' }).click()
  const name = page.getByRole('dialog').getByRole('textbox')
  await expect(name).toHaveValue('services_copy')
  await name.fill('contract')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toContainText('contract is already a folder.')
  await name.fill('sales')
  await page.keyboard.press('Enter')
  await expect(folder('sales')).toBeVisible()

  await openFile(page, 'sales/ledger.py')
  await expect(code(page)).toContainText('import')
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill('main.py')
  await expect(page.getByRole('menuitem').first()).toHaveText(/^Files\s*\S+\/main\.py$/)
  await page.getByRole('searchbox').fill('undo')
  await page.getByRole('menuitem', { name: /Undo adding \d+ files/ }).click()
  await expect(folder('sales')).toHaveCount(0)
})

test('[U57] a model from the learner’s computer is served in the lab', async ({ page }) => {
  await openLesson(page, './#/lesson/07-models/06-training')
  const link = (text: string) => page.locator('article a', { hasText: text })
  await link('the list of models').click()
  await page.getByRole('button', { name: 'Files: open, add, reset' }).click()
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('menuitem', { name: 'Add files from your computer…' }).click()
  const buffer = fs.readFileSync('lessons/07-models/06-training/start/orders/models/tensorflow.onnx')
  await (await chooser).setFiles({ name: 'mine.onnx', mimeType: 'application/octet-stream', buffer })
  await expect(page.getByText('Added orders/models/mine.onnx.').first()).toBeVisible()
  await link('Serve your model').click()
  await expect(page.getByTestId('response-status')).toHaveText('200 OK', SLOW)
  await link('ask it for a quote').click()
  await expect(page.getByTestId('response-body')).toContainText(/price.*mine/s, SLOW)
})
