import { gzipSync } from 'node:zlib'
import { DIST } from '../../src/node/system/paths.ts'
import { violations } from './axe.ts'
import { serveChangingSite, updatePage, updateSandbox, type ChangingSite } from './changing-site.ts'
import { downloadForOffline, offlineRow } from './offline.ts'
import { editorReady, LAPTOP, PHONE, replaceFile, SLOW } from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test as base, type Page } from './test.ts'

const test = base.extend<{ site: ChangingSite }>({
  site: async ({ context }, use) => {
    const site = await serveChangingSite(DIST)
    await use({ ...site, setOnline: (isOnline) => site.setOnline(isOnline).then(() => context.setOffline(!isOnline)) })
    await site.setOnline(false)
  },
})
test.use({ serviceWorkers: 'allow', viewport: LAPTOP })
test.describe.configure({ timeout: 600_000 })

const COURSE = 'The whole course'
const FIRST = /^Part 1:/
const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
const press = (page: Page, row: string | RegExp, name: string) =>
  offlineRow(page, row)
    .getByRole('button', { name: new RegExp(`^${name}`) })
    .click()
const onIndex = (page: Page, part: string) => page.locator(`section[aria-labelledby="part-${part}"]`)
const megabytesOf = async (page: Page, row: string | RegExp): Promise<number> =>
  parseInt(
    await offlineRow(page, row)
      .getByText(/^\d+ MB$/)
      .innerText(),
  )

/** Loads the page anew, so that it has nothing from before in its memory. */
async function open(page: Page, address: string): Promise<void> {
  await page.goto('about:blank')
  await page.goto(address)
}

async function check(page: Page, site: ChangingSite, lesson: string): Promise<void> {
  await open(page, `${site.url}#/lesson/${lesson}`)
  await editorReady(page)
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
}

test('[K25] a downloaded part runs, debugs, completes and checks without a network, and another only once it is downloaded too', async ({
  page,
  site,
}) => {
  await allowPythonHelp(page)
  await page.addInitScript(() => {
    navigator.storage.persist = async () => (sessionStorage.setItem('asked', 'yes'), false)
  })
  await page.goto(site.url)
  await page.getByRole('link', { name: 'Download for offline use' }).click()
  expect(await megabytesOf(page, FIRST)).toBeLessThan(await megabytesOf(page, COURSE))
  await shot(page, 'before')
  await downloadForOffline(page, FIRST)
  expect(await page.evaluate(() => sessionStorage.getItem('asked'))).toBe('yes')
  expect(site.asked.filter((name) => name.includes('onnxruntime'))).toEqual([])
  await shot(page, 'after')

  await site.setOnline(false)
  await open(page, site.url)
  await expect(onIndex(page, '01-rest-apis')).toContainText('Available offline')
  await expect(onIndex(page, '07-models')).toContainText('Not downloaded')
  await page.getByRole('heading', { name: 'Your path' }).evaluate((heading) => heading.scrollIntoView())
  await shot(page, 'index')

  await open(page, `${site.url}#/lesson/01-rest-apis/01-first-endpoint`)
  await editorReady(page)
  await page.locator('article a[data-request]').first().click()
  await page.getByRole('button', { name: 'Debug', exact: true }).first().click(SLOW)
  await expect(page.getByTestId('debug-place')).toContainText('orders/main.py', SLOW)

  await check(page, site, '01-rest-apis/10-postgresql')
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
  await replaceFile(page, 'import fastapi\nfastapi.APIRo')
  await expect(page.locator('[data-python="ready"]')).toBeVisible(SLOW)
  await page.keyboard.press('Control+Space')
  await expect(page.locator('.suggest-widget.visible')).toContainText('APIRouter', SLOW)

  await check(page, site, '07-models/01-serving')
  await expect(page.getByText('Your work could not be checked').first()).toBeVisible(SLOW)
  await expect(page.getByRole('tabpanel').getByText(/not stored for offline use/)).toBeVisible()

  await site.setOnline(true)
  await open(page, `${site.url}#/offline`)
  await downloadForOffline(page, COURSE)
  await expect(page.getByRole('button', { name: /^Download/ })).toHaveCount(0)
  await site.setOnline(false)
  for (const lesson of ['07-models/01-serving', '09-ship-it/02-pods']) {
    await check(page, site, lesson)
    await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
  }
})

test('[K25] [G37] without any download, Check says that it could not check', async ({ page, site }) => {
  await page.goto(site.url)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, SLOW)
  await site.setOnline(false)
  await check(page, site, '01-rest-apis/01-first-endpoint')
  await expect(page.getByText('Your work could not be checked').first()).toBeVisible()
  await expect(page.getByRole('tabpanel').getByText(/not stored for offline use/)).toBeVisible()
  await shot(page, 'not-stored')
  await page.goto(`${site.url}#/offline`)
  await expect(page.getByRole('main')).toContainText('no part is available offline')
})

test('[K25] a download resumes after every kind of interruption, and can be removed', async ({ page, site }) => {
  const row = offlineRow(page, COURSE)
  await page.goto(`${site.url}#/offline`)
  const whole = await megabytesOf(page, COURSE)
  site.instead['sandbox/pieces/site/common.bin.gz'] = (response) => response.write(Buffer.alloc(3e6))
  await press(page, COURSE, 'Download')
  await expect.poll(() => site.asked, SLOW).toContain('sandbox/pieces/site/common.bin.gz')
  await expect(row.getByRole('progressbar')).toHaveAttribute('value', /^\d{7,}$/)
  await shot(page, 'progress')
  await press(page, COURSE, 'Cancel')
  await expect(row).toContainText('You cancelled the download')
  expect(await megabytesOf(page, COURSE)).toBeLessThan(whole)

  site.instead['sandbox/pieces/site/common.bin.gz'] = (response) => response.write('part', () => response.destroy())
  await press(page, COURSE, 'Resume')
  await expect(row).toContainText('The connection failed')

  site.instead['sandbox/pieces/site/common.bin.gz'] = (response) => response.end(gzipSync('another file'))
  await press(page, COURSE, 'Resume')
  await expect(row).toContainText('sandbox/pieces/site/common.bin.gz arrived damaged')

  delete site.instead['sandbox/pieces/site/common.bin.gz']
  const session = await page.context().newCDPSession(page)
  const { origin } = new URL(site.url)
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1e6 })
  await press(page, COURSE, 'Resume')
  await expect(row).toContainText('storage is full', SLOW)
  await page.setViewportSize(PHONE)
  expect(await violations(page)).toEqual([])
  await shot(page, 'full-phone')

  await session.send('Storage.overrideQuotaForOrigin', { origin })
  await press(page, COURSE, 'Resume')
  await expect(row).toContainText('Available offline', SLOW)
  expect(site.asked.filter((name) => name === 'sandbox/pieces/stdlib/common.bin.gz')).toHaveLength(1)

  const ofOtherSite = `${origin}/other/sandbox/site.zip`
  await page.evaluate(async (url) => (await caches.open('faultline-labs')).put(url, new Response()), ofOtherSite)
  await page.getByRole('button', { name: 'Remove the downloads' }).click()
  await expect(page.getByText('The downloads have been removed')).toBeVisible()
  expect(await megabytesOf(page, COURSE)).toBe(whole)
  const left = await page.evaluate(async () =>
    (await (await caches.open('faultline-labs')).keys()).map(({ url }) => url),
  )
  expect(left.filter((url) => /sandbox|editor/.test(url))).toEqual([ofOtherSite])
})

test('[K25] the index follows the cache, and updates of the site', async ({ page, site }) => {
  const part = onIndex(page, '01-rest-apis')
  async function update(): Promise<number> {
    await open(page, site.url)
    await expect(part).toContainText('Download is out of date', SLOW)
    await page.getByRole('link', { name: 'Download for offline use' }).click()
    const size = await megabytesOf(page, FIRST)
    await downloadForOffline(page, FIRST)
    await page.goBack()
    await expect(part).toContainText('Available offline')
    return size
  }
  await page.goto(`${site.url}#/offline`)
  await downloadForOffline(page, FIRST)

  updateSandbox(site)
  expect(await update()).toBeLessThan(10)

  // A new page needs the scripts that were made with it.
  updatePage(site)
  await page.evaluate(async () => {
    const changed = new Promise((resolve) => {
      navigator.serviceWorker.addEventListener('controllerchange', resolve)
    })
    await (await navigator.serviceWorker.ready).update()
    await changed
  })
  expect(await update()).toBeLessThan(3)

  await page.evaluate(async () => {
    for (const name of await caches.keys()) if (name.startsWith('faultline-page')) await caches.delete(name)
  })
  await open(page, site.url)
  await expect(part).toContainText('Download is out of date')
  await page.goto(`${site.url}#/offline`)
  await downloadForOffline(page, FIRST)
  await site.setOnline(false)
  await open(page, site.url)
  await expect(part).toContainText('Available offline')
})
