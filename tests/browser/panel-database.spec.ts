import type { LessonStores } from '../../src/page/lab/stores/lesson-stores.ts'
import { serveHarness } from '../page/panels/harness/built.ts'
import { axeOn } from './axe.ts'
import { DESKTOP, PHONE } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** The panel Database over a made-up log: a service holds a row, and another one waits for it. */
declare global {
  interface Window {
    stores: LessonStores
    inspections: number
  }
}

let harness: Awaited<ReturnType<typeof serveHarness>>
test.beforeAll(async () => {
  harness = await serveHarness()
})
test.afterAll(() => harness.close())

async function open(page: Page, query = ''): Promise<void> {
  await page.goto(`${harness.base}?panel=database&map=database&pace=paused&${query}`)
  await expect(page.getByRole('button', { name: 'Waiting 1' })).toBeVisible()
}

async function ask(page: Page, sql: string): Promise<void> {
  await page.getByRole('button', { name: 'Query', exact: true }).click()
  await page.getByLabel('SQL').fill(sql)
  await page.getByLabel('SQL').press('Shift+Enter')
}

for (const theme of ['light', 'dark']) {
  for (const size of [DESKTOP, PHONE]) {
    test(`axe finds nothing in the database, ${theme}, ${size.width} px`, async ({ page }) => {
      await page.setViewportSize(size)
      await open(page, `theme=${theme}`)
      const wrong = async (where: string) => {
        await page.screenshot({ path: test.info().outputPath(`${where}.png`) })
        const { violations } = await (await axeOn(page)).disableRules(['page-has-heading-one']).analyze()
        expect(
          violations.map(
            (v) =>
              `${where}: ${v.id}: ${v.nodes
                .map((n) => n.html)
                .join(' | ')
                .slice(0, 300)}`,
          ),
        ).toEqual([])
      }
      await expect(page.getByRole('columnheader', { name: 'note' })).toBeVisible()
      await wrong('rows')
      await ask(page, 'select *\nfrom nothing')
      await expect(page.getByRole('alert')).toContainText('relation "nothing" does not exist')
      await wrong('error')
      await page.getByRole('button', { name: 'Waiting 1' }).click()
      await wrong('locks')
      await page.getByRole('button', { name: 'Slowest' }).click()
      await wrong('statements')
    })
  }
}

test('[U36] by keyboard: the tree is open, and a table shows its rows as text', async ({ page }) => {
  await open(page)
  const rows = page.getByTestId('database-row')
  await expect(page.getByTestId('database-table')).toHaveText(['orders 1,234', 'old.Mixed Case 0', 'items 3'])
  await expect(rows.first()).toHaveText('orders-0<img src=x onerror=alert(1)>')
  await expect(page.getByText('The latest 100 of 1,234 rows.')).toBeAttached()
  await page.getByRole('treeitem', { selected: true }).focus()
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key)
  await expect(page.getByTestId('database-table')).toHaveText(['items 3'])
  await expect(rows).toHaveCount(3)
})

test('[U36] tables are read after a write, and neither after a read, nor while hidden, nor for the past', async ({
  page,
}) => {
  await page.clock.install()
  await open(page)
  await expect(page.getByTestId('database-row').first()).toBeVisible()
  const inspectionsAfter = async (text: string): Promise<number> => {
    await page.evaluate((text) => {
      const { run } = window.stores
      const { events, clock, version } = run.getState()
      const statement = { session: 20, client: 'orders', database: 'shop', text, rows: 1, durationMs: 0 }
      const log = events as unknown as object[]
      log.push({ seq: log.length, t: clock.now, process: 'db', kind: 'db.statement', ...statement })
      run.setState({ version: version + 1 })
    }, text)
    for (let i = 0; i < 3; i++) await page.clock.runFor(2000)
    return page.evaluate(() => window.inspections)
  }
  expect(await inspectionsAfter('SELECT count(*) FROM orders')).toBe(1)
  expect(await inspectionsAfter('DELETE FROM orders')).toBe(2)
  await page.evaluate(() => window.stores.ui.getState().setCursor(50e6))
  await expect(page.getByText('These are the rows as they are now, not as they were at 00:00.050.')).toBeVisible()
  expect(await inspectionsAfter('SELECT 1')).toBe(2)
  await page.getByRole('tab', { name: 'Requests' }).click()
  expect(await inspectionsAfter('DELETE FROM orders')).toBe(2)
})

test('[J42] what a query returns stays text', async ({ page }) => {
  await open(page)
  await ask(page, 'select * from orders')
  const answer = page.getByRole('region', { name: 'Answer' })
  await expect(answer).toContainText('<img src=x onerror=alert(1)> 7')
  await expect(answer).toContainText('1,234 rows, showing the first 200')
  await expect(answer.locator('img')).toHaveCount(0)
})

test('[J42] a query that waits says for whom, and can be cancelled', async ({ page }) => {
  await open(page)
  await ask(page, 'update stock set n = 1')
  await page.getByRole('button', { name: 'Who holds the lock?' }).click()
  const waits = page.getByRole('list', { name: 'Waiting for a lock' })
  await expect(waits.getByRole('listitem').first()).toContainText(
    /stock has waited .* for a row of stock.*behind orders, whose last statement was:UPDATE stock SET n = n - \$1/,
  )
  await expect(waits.getByRole('listitem').nth(1)).toContainText('your session has waited')
  await page.getByRole('button', { name: 'Query', exact: true }).click()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('alert')).toContainText('canceling statement due to user request57014')
})

test('[J42] the panel shows the moment in view: neither the wait nor the query existed before', async ({ page }) => {
  await open(page)
  await ask(page, 'select * from orders')
  await expect(page.getByRole('region', { name: 'Answer' })).toBeVisible()
  await page.evaluate(() => window.stores.ui.getState().setCursor(50e6))
  await expect(page.getByRole('button', { name: 'Waiting 0' })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Answer' })).toHaveCount(0)
  await page.getByRole('button', { name: 'Slowest' }).click()
  await expect(page.getByRole('row', { name: /INSERT INTO orders/ })).toContainText('VALUES (?, \u2026)1 failed31')
})

test('[J42] a database looks like one on the map, and opens its panel; a lab without one has no panel', async ({
  page,
}) => {
  await open(page, 'panel=requests')
  await page.getByRole('button', { name: /^PostgreSQL db/ }).click()
  await page.getByRole('button', { name: 'Database', exact: true }).click()
  await expect(page.getByRole('tab', { name: /^Database/, selected: true })).toBeVisible()
  await page.goto(`${harness.base}?map=two&pace=paused`)
  await expect(page.getByRole('tab', { name: 'Requests' })).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Database' })).toHaveCount(0)
})
