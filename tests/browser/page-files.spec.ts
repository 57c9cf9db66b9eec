import { violations } from './axe.ts'
import { cutOff } from './cut-off.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

const PLATFORM = './#/lesson/08-capstone/01-incident-drill'

test.use({ viewport: LAPTOP })
// None of this needs a lab. The sandbox's download never ends, so it takes no processor time and shows no error.
test.beforeEach(({ page }) => page.route('**/sandbox/**', () => {}))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const tree = (page: Page) => page.getByRole('tree', { name: 'Files' })
const row = (page: Page, name: string) => page.getByRole('treeitem', { name, exact: true })
const tabs = (page: Page) => page.getByRole('toolbar', { name: 'Open files' })
const front = (page: Page) => tabs(page).getByRole('button', { pressed: true })
const press = async (page: Page, ...keys: string[]) => {
  for (const key of keys) await page.keyboard.press(key)
}

test('[U38] the file tree opens, marks, renames and deletes, and stays hidden once it is hidden', async ({ page }) => {
  await openLesson(page, PLATFORM)
  await expect(tree(page).getByRole('treeitem', { selected: true })).toHaveText('main.py')
  await row(page, 'shop').click()
  await press(page, 'ArrowDown', 'ArrowRight', 'ArrowRight', 'm', 'Enter')
  await expect(front(page)).toHaveAttribute('title', 'stock/main.py')
  await expect(page.locator('.monaco-editor.focused')).toBeVisible()
  await page.keyboard.type('#')
  await expect(row(page, 'stock, edited')).toBeVisible()

  await row(page, 'main.py, edited').focus()
  await press(page, 'Delete', 'F2')
  await page.getByRole('textbox', { name: 'Path in the project' }).fill('stock/app.py')
  await press(page, 'Enter')
  await expect(front(page)).toHaveAttribute('title', 'stock/app.py')
  await expect(row(page, 'app.py, edited')).toBeFocused()
  await row(page, 'stock, edited').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Delete folder' }).click()
  await expect(tree(page).getByText('stock', { exact: true })).toHaveCount(0)
  await button(page, 'Undo').click()
  await expect(row(page, 'app.py, edited')).toBeVisible()

  await row(page, 'compose.yaml').click()
  await typeAtStart(page, '[')
  await expect(page.getByRole('treeitem', { name: /^compose.yaml, edited, \d+ problem/ })).toBeVisible()
  await press(page, 'ControlOrMeta+z')
  for (const file of (await tree(page).getByRole('treeitem', { level: 2 }).all()).slice(0, 9)) await file.click()
  const shortened = await tabs(page)
    .locator('span')
    .evaluateAll((labels) => labels.filter((label) => label.scrollWidth > label.clientWidth).length)
  expect(shortened).toBe(0)
  expect([...(await cutOff(page)), ...(await violations(page))]).toEqual([])

  await button(page, 'File tree').click()
  await page.reload()
  await editorReady(page)
  await expect(button(page, 'File tree')).toHaveAttribute('aria-expanded', 'false')
  await press(page, 'ControlOrMeta+b')
  await expect(tree(page)).toBeVisible()
})

test('[U38] search leads to the match, and survives bad and catastrophic patterns', async ({ page }) => {
  await openLesson(page, PLATFORM)
  await typeAtStart(page, `#${'a'.repeat(48)}!`)
  await press(page, 'ControlOrMeta+Shift+f')
  await page.keyboard.type('aiokafkaconsumer')
  const search = page.getByRole('search', { name: 'All files' })
  const summary = search.getByRole('status')
  await expect(search.getByRole('textbox')).toHaveValue('aiokafkaconsumer')
  await expect(summary).toHaveText(/^\d+ lines in \d+ files$/)
  await press(page, 'ArrowDown', 'Enter')
  await expect(front(page)).toHaveAttribute('title', 'mails/consumer.py')
  await expect(page.locator('.monaco-editor.focused')).toBeVisible()
  expect([...(await cutOff(page)), ...(await violations(page))]).toEqual([])
  // The match is selected, and so becomes the next query.
  await press(page, 'ControlOrMeta+Shift+f')
  await expect(search.getByRole('textbox')).toHaveValue('AIOKafkaConsumer')

  await button(page, 'Match case').click()
  await search.getByRole('textbox').fill('aiokafkaconsumer')
  await expect(summary).toHaveText('No results')
  await button(page, 'Use a regular expression').click()
  await search.getByRole('textbox').fill('(a+')
  await expect(summary).toContainText('not a valid regular expression')
  await search.getByRole('textbox').fill('(a+)+$')
  await expect(summary).toContainText('The search was stopped after 3 s')
  await search.getByRole('textbox').fill('a{48}!')
  await expect(summary).toHaveText('1 line in 1 file')
  await press(page, 'Escape')
  await expect(tree(page)).toBeVisible()
})

test('[U38] on a phone the tree covers the editor until a file is chosen', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto(PLATFORM)
  await button(page, 'Code').click()
  await editorReady(page)
  await expect(tree(page)).toBeHidden()
  await button(page, 'File tree').click()
  expect((await tree(page).boundingBox())!.width).toBe(PHONE.width)
  await row(page, 'compose.yaml').click()
  await expect(tree(page)).toBeHidden()
  await expect(code(page)).toContainText('uvicorn')
})

test('[U40] a button leads to the solution, whose sides have labels, and answers are remembered', async ({ page }) => {
  await openLesson(page, './#/lesson/01-rest-apis/02-errors')
  await expect(button(page, 'File tree')).toHaveAttribute('aria-expanded', 'false')
  await button(page, 'Solution').click()
  await button(page, 'Show the solution').click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.locator('.editor.modified .view-line').first()).toBeVisible()
  const left = async (label: string) => (await dialog.getByText(label).last().boundingBox())!.x
  expect((await left('The solution’s file')) - (await left('− Your file'))).toBeGreaterThan(400)
  await press(page, 'Escape')

  const answer = page.locator('details.choice').nth(1)
  await answer.locator('summary').click()
  await page.reload()
  await expect(answer.locator('.why')).toBeVisible()
  await expect(page.locator('details.choice[open]')).toHaveCount(1)
})
