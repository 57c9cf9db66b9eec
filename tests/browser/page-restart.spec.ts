import fs from 'node:fs'
import path from 'node:path'
import { chromium, type BrowserContext } from '@playwright/test'
import { DIST, ROOT, UNPACKED_DIST } from '../../src/node/system/paths.ts'
import { drainBattery } from './battery.ts'
import { skipCalmStart } from './calm-start.ts'
import { serveChangingSite, updatePage, updateSandbox, type ChangingSite } from './changing-site.ts'
import { downloadForOffline } from './offline.ts'
import { code, codeArea, LAPTOP, openLesson, replaceFile, SLOW } from './page.ts'
import { expect, test as base, type Page } from './test.ts'

const LESSON = '01-rest-apis/01-first-endpoint'
const SOLUTION = fs.readFileSync(path.join(ROOT, 'lessons', LESSON, 'solution/orders/main.py'), 'utf8')

interface Fixtures {
  isPacked: boolean
  site: ChangingSite
  /** Quits the browser if it runs, starts a new process with the same profile, and returns a tab. */
  startBrowser(network: 'online' | 'offline'): Promise<Page>
}

const test = base.extend<Fixtures>({
  isPacked: [true, { option: true }],
  site: async ({ isPacked }, use) => {
    const site = await serveChangingSite(isPacked ? DIST : UNPACKED_DIST)
    await use(site)
    await site.setOnline(false)
  },
  startBrowser: async ({ site, launchOptions }, use, info) => {
    const profile = info.outputPath('profile')
    let context: BrowserContext | undefined
    await use(async (network) => {
      await context?.close()
      await site.setOnline(network === 'online')
      const options = { viewport: LAPTOP, serviceWorkers: 'allow', offline: network === 'offline' } as const
      context = await chromium.launchPersistentContext(profile, { ...launchOptions, ...options })
      await Promise.all([drainBattery(context), skipCalmStart(context)])
      const page = await context.newPage()
      // The HTTP cache would hide a file that the download has left out.
      await (await context.newCDPSession(page)).send('Network.clearBrowserCache')
      return page
    })
    await context?.close()
    fs.rmSync(profile, { recursive: true, force: true })
  },
})
test.describe.configure({ timeout: 600_000 })

const firstPart = (page: Page) => page.locator('section[aria-labelledby="part-01-rest-apis"]')

async function downloadFirstPart(page: Page, { url }: ChangingSite): Promise<void> {
  await page.goto(`${url}#/offline`)
  await downloadForOffline(page, /^Part 1:/)
}

/** Solves the lesson. Only Pyright can complete the last line, because its word is nowhere in the file. */
async function solveWithCompletion(page: Page): Promise<void> {
  await replaceFile(page, `${SOLUTION}import fastapi\nrouter = fastapi.APIRout`)
  await expect(page.locator('[data-python="ready"]')).toBeVisible(SLOW)
  await page.keyboard.press('Control+Space')
  await page.locator('.suggest-widget.visible').getByText('APIRouter', { exact: true }).first().click(SLOW)
  await expect(code(page)).toContainText('fastapi.APIRouter')
}

async function pass(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)
}

/** Runs in the page. A result is stored some milliseconds after it is shown. */
async function hasStoredPass(): Promise<boolean> {
  const resultOf = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)))
  const { name } = (await indexedDB.databases()).find((one) => /^faultline(:|$)/.test(one.name!))!
  const database = await resultOf(indexedDB.open(name!))
  const results = await resultOf(database.transaction('progress').objectStore('progress').getAll())
  database.close()
  return results.some((result: { finished?: number }) => result.finished !== undefined)
}

for (const [isPacked, name] of [
  [true, 'the packed site'],
  [false, 'the site of `npm start`'],
] as const)
  test.describe(() => {
    test.use({ isPacked })

    test(`[U122] offline, after a restart of the browser, a lesson of ${name} is passed with completion`, async ({
      site,
      startBrowser,
    }) => {
      await downloadFirstPart(await startBrowser('online'), site)
      const page = await startBrowser('offline')
      await openLesson(page, `${site.url}#/lesson/${LESSON}`)
      await solveWithCompletion(page)
      await pass(page)
      await page.screenshot({ path: test.info().outputPath('passed.png') })
    })
  })

test('[U123] an update of the site while the learner is offline costs no work, and works offline in its turn', async ({
  site,
  startBrowser,
}) => {
  const lesson = `${site.url}#/lesson/${LESSON}`
  const isUpdated = async (page: Page): Promise<boolean> => (await page.locator('meta[name="updated"]').count()) === 1
  await downloadFirstPart(await startBrowser('online'), site)
  updateSandbox(site)
  updatePage(site)

  let page = await startBrowser('offline')
  await openLesson(page, lesson)
  expect(await isUpdated(page)).toBe(false)
  await replaceFile(page, `${SOLUTION}import itsdangerous  # written offline\n`)
  await pass(page)
  await expect.poll(() => page.evaluate(hasStoredPass)).toBe(true)

  await site.setOnline(true)
  await page.context().setOffline(false)
  await page.goto(site.url)
  await page.reload()
  expect(await isUpdated(page)).toBe(true)
  await expect(firstPart(page)).toContainText('Download is out of date', SLOW)
  await downloadFirstPart(page, site)

  page = await startBrowser('offline')
  await page.goto(site.url)
  expect(await isUpdated(page)).toBe(true)
  await expect(firstPart(page)).toContainText('Available offline')
  await page.goto(`${site.url}#/progress`)
  await expect(page.getByRole('main')).toContainText(/(?<!\d)1 of \d+ .*finished/)
  await openLesson(page, lesson)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await expect(code(page)).toContainText('written offline')
  await pass(page)
})
