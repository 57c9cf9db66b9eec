import { CAREFUL_ORDERS, CARELESS_SHOP } from '../runtime/careless-shop.ts'
import { templateOf } from '../lab/scaffold/projects.ts'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import { code, editorReady, LAPTOP, openFile, replaceFile, SLOW } from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
/** A whole search takes at most a minute after the lab has started, and the start may be slow. */
const SEARCH = { timeout: 2 * SLOW.timeout }

async function openShop(page: Page) {
  await withPicker(page, { ...CARELESS_SHOP, 'swarm.yaml': 'general: true\nunhandled: true\n' })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  return page.getByRole('region', { name: 'Checks', exact: true })
}

test('[PG19] [PG20] a planted bug is found, opened, fixed, and then not found', async ({ page }) => {
  test.setTimeout(600_000)
  const section = await openShop(page)
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  const failure = section.getByRole('list', { name: 'Failures' }).getByRole('listitem').first()
  await expect(failure.getByRole('heading')).toHaveText('POST /orders got 500 Internal Server Error', SEARCH)
  await expect(page.getByText('orders raised an exception')).toBeVisible(SEARCH)
  await expect(failure).toContainText(/stock.* POST \/orders was sent/)
  expect(await violations(page)).toEqual([])

  await openFile(page, 'orders/main.py')
  await replaceFile(page, CAREFUL_ORDERS)
  await failure.getByRole('button', { name: 'Try it again' }).click()
  await expect(failure).toContainText('Fixed: the same faults no longer cause this failure.', SEARCH)
  await expect(page.getByRole('tabpanel').getByText('stock is unavailable')).toBeVisible(SLOW)

  await section.getByRole('button', { name: 'Find what breaks' }).click()
  await expect(section.getByText(/^Nothing broke in \d+ runs/)).toBeVisible(SEARCH)
  await expect(section).toContainText('OpenAPI descriptions: POST http://orders:8001/orders')
  await section.getByRole('button', { name: 'Search longer' }).click()
  await section.getByRole('button', { name: 'Stop searching' }).click()
  await expect(section.getByRole('button', { name: 'Search longer' })).toBeVisible()
})

test('[E45] [DB10] the crash of a dual write names its lines, and Debug opens there', async ({ page }) => {
  test.setTimeout(600_000)
  await withPicker(page, templateOf('dual-write'))
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  const section = page.getByRole('region', { name: 'Checks', exact: true })
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  const failure = section.getByRole('listitem').filter({ hasText: 'after line 24, before line 25 of api/main.py' })
  await expect(failure).toContainText('Lesson: The transactional outbox', SEARCH)
  await section.getByRole('button', { name: 'Stop searching' }).click()
  await expect(failure.getByRole('button', { name: 'Save as a check' })).toBeVisible()
  await failure.getByRole('button', { name: 'Debug it' }).click()
  await expect(page.getByTestId('debug-place')).toContainText('api/main.py:25', SEARCH)
  await page.screenshot({ path: test.info().outputPath('dual-write.png') })
})

test('[PG21] [E21] a search says what the requests get without faults, and takes a set-up', async ({ page }) => {
  test.setTimeout(400_000)
  await withPicker(page, {
    'compose.yaml':
      'services:\n  api:\n    build: api\n    command: uvicorn main:app --host 0.0.0.0\n    ports: ["8000:8000"]\n',
    'api/seed.py': 'open("cups.txt", "w").write("3")\n',
    'api/main.py':
      'from fastapi import FastAPI\napp = FastAPI()\n@app.get("/cups")\nasync def cups():\n    return open("cups.txt").read()\n',
  })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  const section = page.getByRole('region', { name: 'Checks', exact: true })
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  await expect(section.getByRole('list', { name: 'Endpoints' })).toContainText(/FileNotFoundError.*main.py:5/, SEARCH)
  await expect(section.getByText('Your project fails even when no fault is injected.')).toBeVisible(SEARCH)

  await section.getByText('Set-up for the search').click()
  await section.getByLabel('Commands before start-up').fill('api python seed.py')
  await section.getByRole('button', { name: 'Save as swarm.yaml' }).click()
  await expect(section.getByText('Saved. The next search uses this set-up.')).toBeVisible(SLOW)
  expect(await violations(page)).toEqual([])
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  await expect(section.getByText('Without faults, 1 of 1 endpoint succeeded')).toBeVisible(SEARCH)
})

test('[U62] a link to a failure opens at it, and says what broke', async ({ page, context }) => {
  test.setTimeout(400_000)
  const section = await openShop(page)
  await section.getByRole('button', { name: 'Find what breaks' }).click()
  await expect(page.getByText('orders raised an exception')).toBeVisible(SEARCH)
  // However far down the list a failure is, it must not make the whole page scroll.
  await page.setViewportSize({ width: 1280, height: 500 })
  await section.evaluate((element) => element.style.setProperty('padding-top', '1000px'))
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(500)
  await page.setViewportSize(LAPTOP)

  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.keyboard.press('Alt+l')
  await expect(page.getByText(/^Link copied/)).toBeVisible()
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  const banner = page.getByRole('region', { name: 'Shared run' })
  await expect(banner).toContainText('What broke, according to the link: “POST /orders got 500 Internal Server Error.')
  await expect(banner).toContainText('This is an exact replay', SLOW)
})

test('[PG18] a new check passes without points, and mistakes in it are explained', async ({ page }) => {
  test.setTimeout(400_000)
  await allowPythonHelp(page)
  const section = await openShop(page)
  const check = page.getByRole('button', { name: 'Check', exact: true }).first()
  const panel = page.getByRole('tabpanel', { name: /^Check/ })
  const checkWith = async (text: string) => {
    await openFile(page, 'checks/test_project.py')
    await replaceFile(page, text)
    await check.click()
  }
  await section.getByRole('button', { name: 'New check' }).click()
  await expect(section).toContainText('2 checks in test_project.py', SLOW)
  await expect(section).toContainText('Added checks that your code passes.')
  await check.click()
  await expect(panel).toContainText('All checks pass', SLOW)
  await expect(page.locator('body')).not.toContainText(/\d points?\b|instructor/)

  await checkWith('def test_broken(lab:\n    pass\n')
  await expect(panel).toContainText('SyntaxError', SLOW)
  await checkWith('from orders.main import app\n\ndef test_app():\n    assert app\n')
  await expect(panel).toContainText('cannot import their code', SLOW)
  await checkWith('def test_sum():\n    assert 1 + 1 == 3\n')
  await expect(panel).toContainText('0 of 1 check pass', SLOW)

  await openFile(page, 'checks/test_project.py')
  await replaceFile(page, 'from faultline.lab import Lab\n\ndef test_it(lab: Lab):\n    lab.wait_')
  await expect(code(page)).toContainText('lab.wait_')
  await expect(async () => {
    await page.keyboard.press('Escape')
    await page.keyboard.press('Control+Space')
    await expect(page.locator('.suggest-widget')).toContainText('wait_ready')
  }).toPass(SLOW)
})
