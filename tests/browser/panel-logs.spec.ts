import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { expect, test, type Page } from './test.ts'

/** The panel Logs with a generated log, to which the tests add entries of their own. */
let harness: Awaited<ReturnType<typeof serveHarness>>

test.beforeAll(async () => {
  harness = await serveHarness()
})
test.afterAll(() => harness.close())

const log = (page: Page) => page.getByRole('log', { name: 'Logs' })
const field = (page: Page) => page.getByRole('searchbox', { name: 'Filter the logs' })
const details = (page: Page) => page.getByRole('region', { name: 'The selected entry' })

const LINES = [
  { level: 'INFO', message: 'new order', request_id: 'r-1', item: 'cup' },
  { level: 'ERROR', message: 'payment failed', request_id: 'r-1', ms: 1200 },
  { level: 'INFO', message: 'new order', request_id: 'r-2', item: 'kettle' },
].map((fields) => JSON.stringify(fields))

async function open(page: Page, query = ''): Promise<void> {
  await page.goto(`${harness.base}?panel=logs&events=900&atonce=300&pace=paused${query}`)
  await expect(log(page)).toBeVisible()
  await page.evaluate((lines) => {
    const { run } = window.stores
    const events = run.getState().events as unknown as object[]
    for (const line of lines)
      events.push({
        seq: events.length,
        t: run.getState().clock.now,
        process: 'orders',
        kind: 'stdout',
        text: `${line}\n`,
      })
    run.setState({ version: run.getState().version + 1 })
  }, LINES)
  await expect(log(page)).toContainText('new order request_id=r-2 item=kettle')
}

test('[U21] a click on a value filters by it, and the filter is still there after a look at another panel', async ({
  page,
}) => {
  await open(page)
  await log(page).getByText('request_id=r-1').first().click()
  await expect(field(page)).toHaveValue('request_id=r-1')
  await expect(log(page).getByRole('time')).toHaveCount(2)
  await page.getByRole('tab', { name: 'Traces' }).click()
  await page.getByRole('tab', { name: 'Logs' }).click()
  await expect(field(page)).toHaveValue('request_id=r-1')
  await page.getByRole('group', { name: 'Levels' }).getByRole('button', { name: 'Errors' }).click()
  await expect(log(page).getByRole('time')).toHaveCount(1)
  await field(page).fill('ms>1,000 or item=kettle')
  await expect(log(page).getByRole('time')).toHaveCount(2)
})

test('[U37] a panel of 610 by 228 px shows at least six whole entries, and a taller one the histogram', async ({
  page,
}) => {
  await open(page, '&pane=610px')
  const histogram = page.getByRole('img', { name: /entries over time/ })
  await expect(histogram).toBeVisible()
  await page.addStyleTag({ content: '[role=tabpanel] { flex: none !important; height: 228px !important }' })
  await expect(histogram).toBeHidden()
  await expect(page.getByTestId('log-entry').last()).toBeInViewport({ ratio: 0.95 })
  await expect(page.getByTestId('log-entry').nth(-6)).toBeInViewport({ ratio: 0.95 })
  await page.getByRole('combobox', { name: 'Entries of' }).selectOption('payments')
  await expect(log(page)).not.toContainText('new order')
})

test('[U21] by keyboard: an entry, its fields, and the line as it was written', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page)
  await log(page).focus()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await expect(details(page)).toContainText(LINES[1]!)
  const { violations } = await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([])
  await details(page).getByRole('button', { name: 'Copy' }).press('Enter')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(LINES[1])
  await details(page).getByRole('button', { name: 'Exclude entries with this request_id' }).press('Enter')
  await expect(field(page)).toHaveValue('-request_id=r-1')
  await expect(details(page)).toHaveCount(0)
})

test('[U21] whole entries are copied as they were written, a word as it is', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page)
  await field(page).fill('new')
  await expect(log(page).getByRole('time')).toHaveCount(2)
  await log(page).evaluate((element) => document.getSelection()!.selectAllChildren(element))
  await page.keyboard.press('ControlOrMeta+c')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(`${LINES[0]}\n${LINES[2]}`)
  await log(page)
    .getByText('new order')
    .first()
    .dblclick({ position: { x: 70, y: 8 } })
  await page.keyboard.press('ControlOrMeta+c')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).not.toContain('{')
})

test('[U21] the table of entries over time leads back to a moment', async ({ page }) => {
  await open(page)
  await page.getByRole('button', { name: 'Entries over time as a table' }).press('Enter')
  const table = page.getByRole('region', { name: 'Entries over time' })
  await expect(table.getByRole('columnheader', { name: 'Errors' })).toBeVisible()
  await table.getByRole('button').first().press('Enter')
  await expect.poll(() => page.evaluate(() => window.stores.ui.getState().cursor)).toBeGreaterThan(0)
  await expect.poll(() => page.evaluate(() => window.stores.ui.getState().cursor)).toBeLessThan(1e9)
})

test('[U22] an entry leads to its request in the traces, and the request to its entries', async ({ page }) => {
  await open(page)
  await field(page).fill('"POST /charges"')
  await log(page).getByText('POST /charges').first().click()
  await details(page).getByRole('button', { name: 'POST /charges' }).click()
  const chosen = page.getByRole('tree').getByRole('treeitem', { selected: true })
  await expect(chosen).toContainText('payments')
  await page.keyboard.press('Tab')
  await page.getByRole('region', { name: 'The selected request' }).getByRole('button', { name: 'Logs' }).click()
  await expect(page.getByRole('button', { name: /^POST \/charges at/ })).toBeVisible()
  await expect(field(page)).toHaveValue('')
  await expect(log(page).getByRole('time')).toHaveCount(1)
  await page.getByRole('button', { name: /^POST \/charges at/ }).click()
  await expect.poll(() => log(page).getByRole('time').count()).toBeGreaterThan(5)
})
