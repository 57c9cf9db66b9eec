import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { linkTo, SHOP, under, zipOf } from '../page/playground/import/projects.ts'
import { violations } from './axe.ts'
import { test } from './github.ts'
import { code, editorReady, LAPTOP, SLOW } from './page.ts'
import { expect, type Page } from './test.ts'

test.use({ viewport: LAPTOP })

const HOME = './#/playground'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const dialog = (page: Page, name: string) => page.getByRole('alertdialog', { name })
const notices = (page: Page) => page.getByRole('region', { name: 'Notices' })

async function choose(page: Page, name: string, files: string | Buffer): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, name).click()])
  await chooser.setFiles(
    typeof files === 'string' ? files : { name: 'work.zip', mimeType: 'application/zip', buffer: files },
  )
}

async function paste(page: Page, address: string): Promise<void> {
  await page.getByLabel('Public GitHub repository').fill(address)
  await page.keyboard.press('Enter')
}

async function download(page: Page): Promise<{ name: string; zip: Buffer }> {
  await editorReady(page)
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()])
  return { name: saved.suggestedFilename(), zip: readFileSync(await saved.path()) }
}

test('[PG10] [PG13] a zip is imported, downloaded and imported again, and its checks pass', async ({ page }) => {
  test.slow()
  await page.goto(HOME)
  await choose(page, 'Choose a zip', Buffer.from('not a zip'))
  await expect(dialog(page, 'The project could not be imported')).toContainText('work.zip is not a zip')
  await button(page, 'Close').click()
  await expect(button(page, 'Choose a zip')).toBeFocused()
  expect(await violations(page)).toEqual([])

  const shop = { ...SHOP, 'start.sh': '#!/bin/sh\n', shared: linkTo('orders'), '.venv/bin/x': '' }
  await choose(page, 'Choose a zip', zipOf({ ...under('My Shop/', shop), ...under('other/', SHOP) }))
  await expect(dialog(page, 'Which folder do you want to import?')).toBeVisible()
  expect(await violations(page)).toEqual([])
  await button(page, 'My Shop').click()
  await expect(dialog(page, 'Before you open the project')).toContainText('shared: a symbolic link')
  expect(await violations(page)).toEqual([])
  await button(page, 'Open the project').click()

  const first = await download(page)
  expect(first.name).toBe('my-shop.zip')
  expect(Object.keys(unzipSync(first.zip))).toContain('my-shop/orders/Dockerfile')
  // A record's file mode lies 6 bytes before its name.
  expect(first.zip.readUInt16LE(first.zip.lastIndexOf('my-shop/start.sh') - 6)).toBe(0o100755)

  await page.goto(HOME)
  await choose(page, 'Choose a zip', first.zip)
  await expect(notices(page)).toContainText('Imported 4 files from work.zip')
  await button(page, 'Dismiss').click()
  const second = await download(page)
  const namesIn = (zip: Buffer) => Object.keys(unzipSync(zip)).map((name) => name.replace(/^[^/]+/, ''))
  expect([second.name, namesIn(second.zip)]).toEqual(['my-shop-2.zip', namesIn(first.zip)])
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Check result: passed 1, failed 0.')).toBeAttached(SLOW)
})

test('[PG10] a folder is chosen or dropped', async ({ page }, info) => {
  const folder = info.outputPath('shop')
  // More files than a browser lists in one batch.
  const data = Object.fromEntries(Array.from({ length: 120 }, (_, i) => [`data/${i}.txt`, '']))
  for (const [name, text] of Object.entries({ ...SHOP, ...data, 'node_modules/a/b.js': '' })) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
  const summary = 'Imported 123 files from shop. Not needed here: node_modules/.'
  await page.goto(HOME)
  await choose(page, 'Choose a folder', folder)
  await expect(notices(page)).toContainText(summary)

  await page.goto(HOME)
  await page.reload()
  await button(page, 'Choose a folder').waitFor()
  const browser = await page.context().newCDPSession(page)
  const drag = (type: 'dragEnter' | 'dragOver' | 'drop') =>
    browser.send('Input.dispatchDragEvent', {
      type,
      x: 300,
      y: 100,
      data: { items: [], files: [folder], dragOperationsMask: 1 },
    })
  await expect(async () => {
    await drag('dragEnter')
    await drag('dragOver')
    await expect(page.getByText('Drop to import.')).toBeVisible({ timeout: 1000 })
  }).toPass()
  await drag('drop')
  await expect(notices(page)).toContainText(summary)
})

test('[PG12] a link asks before it fetches, and can be cancelled', async ({ page, github, request }) => {
  expect((await request.get('./open-in-faultline.svg')).headers()['content-type']).toContain('image/svg+xml')
  github.push('school/labs', { 'week/1': under('shop/', SHOP) })
  github.renamed.set('school/old', 'school/labs')
  await page.goto(`${HOME}/github/school/old/tree/week/1/shop`)
  await expect(page.getByRole('heading', { name: 'Open school/old in the playground?' })).toBeVisible()
  expect(await violations(page)).toEqual([])
  expect(github.requests).toEqual([])

  github.onRaw = (file) => (file.endsWith('main.py') ? new Promise(() => {}) : undefined)
  await button(page, 'Import and run').click()
  await expect(dialog(page, 'Importing')).toContainText('2 of 3 files')
  await Promise.all([page.waitForEvent('requestfailed'), button(page, 'Cancel').click()])
  await expect(page.getByRole('alertdialog')).toHaveCount(0)

  github.onRaw = () => undefined
  await button(page, 'Import and run').click()
  await expect(dialog(page, 'Before you open the project')).toContainText('school/old has moved to school/labs.')
  await button(page, 'Open the project').click()
  await editorReady(page)
  await page.goto(HOME)
  await expect(page.getByRole('link', { name: /^shop/ })).toHaveCount(1)
})

test('[PG12] a pasted address meets the rate limit, and needs CORS', async ({ page, github }) => {
  github.push('school/shop', { main: SHOP })
  const failure = dialog(page, 'The project could not be imported')
  await page.goto(HOME)
  await paste(page, 'school')
  await expect(page.getByLabel('Public GitHub repository')).toHaveAccessibleDescription(
    /not the address of a repository/,
  )

  github.hasCors = false
  await paste(page, 'git@github.com:school/shop.git')
  await expect(failure).toContainText('The browser could not fetch from api.github.com')
  // The mock did respond: it was the browser that withheld the response.
  expect(github.apiRequests).toHaveLength(1)

  Object.assign(github, { hasCors: true, remaining: 0 })
  await button(page, 'Try again').click()
  await expect(failure).toContainText(/It resets at \d\d:\d\d.*Download ZIP/)
  expect(await violations(page)).toEqual([])

  github.remaining = 2
  await button(page, 'Try again').click()
  await editorReady(page)
  await expect(code(page)).toContainText('FastAPI')
})
