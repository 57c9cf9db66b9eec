import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { savedFindingSchema, writeFindingLink } from '../../src/contract/finding-link.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { CAREFUL_ORDERS, CARELESS_SHOP } from '../runtime/careless-shop.ts'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import { code, editorReady, LAPTOP, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
const PHONE = { width: 390, height: 844 }
const SEARCH = { timeout: 2 * SLOW.timeout }
const SHOP = {
  ...CARELESS_SHOP,
  'orders/main.py': CAREFUL_ORDERS.replace('503, "stock is unavailable"', '404, "<b>no</b> such item"'),
}
const TITLE = 'POST /orders returns the client error 404 when stock is unavailable'

/** Set SCREENSHOTS to a folder to see both sizes. */
async function fitsBothSizes(page: Page, name: string, show?: (size: object) => Promise<void>) {
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size)
    await show?.(size)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width)
    const shots = process.env['SCREENSHOTS']
    if (shots) await page.screenshot({ path: path.join(shots, `${name}-${size.width}.png`) })
  }
}

test('[E40] [E41] a finding names its line and its lesson, and is saved as a check', async ({ page }) => {
  test.setTimeout(400_000)
  await withPicker(page, SHOP)
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  const section = page.getByRole('region', { name: 'Checks', exact: true })
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  const finding = section.getByRole('listitem').filter({ hasText: TITLE })
  await expect(finding).toContainText('raise HTTPException(404, "<b>no</b> such item")', SEARCH)
  await expect(finding.getByRole('link', { name: 'Call another service' })).toHaveAttribute('href', /01-http-client$/)
  await expect(section.getByRole('button', { name: 'Search longer' })).toBeVisible(SEARCH)
  expect(await violations(page)).toEqual([])
  await fitsBothSizes(page, 'page', async (size) => {
    // A phone shows one sheet at a time, and the folder's is the first.
    if (size === PHONE)
      await page.getByRole('navigation', { name: 'Lesson, code, lab' }).getByRole('button').first().click()
    await finding.scrollIntoViewIfNeeded()
  })

  await finding.getByRole('button', { name: 'Save as a check' }).click()
  await expect(section).toContainText('2 checks in test_client_error_orders_stock.py', SEARCH)
  await expect(finding).toContainText('Added the check. It fails on the code with this bug.')
  await expect(code(page)).toContainText('def test_client_error_orders_stock')
})

test('[E42] [E43] the command’s report can be read, and its finding opens in the debugger', async ({ page }) => {
  test.setTimeout(400_000)
  const { dir, remove } = folder(Object.fromEntries(Object.entries(SHOP).map(([name, text]) => [`shop/${name}`, text])))
  try {
    await faultline(dir, 'swarm', 'shop', '--out', 'found', '--html', 'report.html')
    await page.goto(pathToFileURL(path.join(dir, 'report.html')).href)
    await expect(page.getByRole('article')).toContainText('"<b>no</b> such item"')
    await fitsBothSizes(page, 'report')

    const saved = fs.readFileSync(path.join(dir, 'found/client_error_orders_stock.json'), 'utf8')
    await withPicker(page, SHOP)
    const link = writeFindingLink(savedFindingSchema.parse(JSON.parse(saved)))
    await page.evaluate((value) => history.replaceState(null, '', `?finding=${value}${location.hash}`), link)
    await page.getByRole('button', { name: 'Choose a folder' }).click()
    await expect(page.getByRole('heading', { name: TITLE })).toBeVisible(SEARCH)
    await expect(page.getByText(/^This line raises HTTPException/).first()).toBeVisible(SEARCH)
    expect(page.url()).not.toContain('finding=')
    await fitsBothSizes(page, 'debugger')
  } finally {
    remove()
  }
})
