import fs from 'node:fs'
import path from 'node:path'
import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { codeArea, editorReady, EMPTY_PAGE, LAPTOP, openLesson, servicesReady, SLOW } from './page.ts'
import { pagesWithDouble } from './pages-with-double.ts'
import { expect, test, type Page } from './test.ts'

/** WebContainers on a host that sends no isolation headers. */
test.use({ serviceWorkers: 'allow', viewport: LAPTOP })
test.describe.configure({ timeout: 300_000 })

const FIRST = '#/lesson/01-rest-apis/01-first-endpoint'

let site: Awaited<ReturnType<typeof pagesWithDouble>>
test.afterEach(() => site.close())

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const notice = (page: Page) => page.getByRole('status').filter({ hasText: 'not in a WebContainer.' })
const isIsolated = (page: Page) => page.evaluate(() => crossOriginIsolated)
const controlled = (page: Page) => page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, SLOW)

const chooseContainer = (page: Page) =>
  page.addInitScript(() => {
    if (top === self) localStorage.setItem('faultline:settings', JSON.stringify({ runtime: 'webcontainer' }))
  })

/** Returns the names of the site's pages that the tab loads from now on. */
function recordLoads(page: Page): string[] {
  const loads: string[] = []
  page.on('request', (request) => {
    if (request.isNavigationRequest() && request.url().startsWith(site.url))
      loads.push(request.url().slice(site.url.length).split('#')[0]!)
  })
  return loads
}

async function run(page: Page): Promise<void> {
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
}

test('[W7] [W14] [W17] on a first visit, a lesson is passed in a container', async ({ page }) => {
  site = await pagesWithDouble(page)
  await chooseContainer(page)
  const loads = recordLoads(page)
  await openLesson(page, `${site.url}isolated.html${FIRST}`)
  expect([loads, await isIsolated(page)]).toEqual([['isolated.html', 'isolated.html'], true])

  await run(page)
  await button(page, 'Check').click()
  await expect(page.getByText(/of 5 checks pass/).first()).toBeVisible(SLOW)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\napp.get("/orders")(lambda: {"orders": ORDERS})')
  await button(page, 'Check').click()
  await expect(page.getByText('All checks pass').first()).toBeVisible(SLOW)

  await expect(notice(page)).toBeHidden()
  expect(site.service.commands).toEqual(['node probe.cjs', 'node faultline-host/dist/main.js --stdio --any-port'])
  expect(site.service.requests[0]).toContain('coep=require-corp')
  await expect(page.locator('iframe[title="sandbox"]')).toHaveCount(0)
  const written = site.service.requests.filter((url) => url.startsWith('/write?')).map(decodeURIComponent)
  expect(written.filter((name) => /postgres|onnx|numpy|(rare|cloud|grpc|site)\.zip/.test(name))).toEqual([])
})

test('[W2] [W15] [W17] if Python fails there, the isolated page runs the lab itself, offline too', async ({ page }) => {
  site = await pagesWithDouble(page, { fault: { inThread: "throw new Error('this Node cannot load Python')" } })
  await chooseContainer(page)
  await openLesson(page, site.url + FIRST)
  await notice(page).getByRole('button', { name: 'Open the isolated page' }).click(SLOW)
  await expect(notice(page)).toContainText(/Python did not start in the WebContainer:\s+this Node cannot load/, SLOW)
  await run(page)

  await expect
    .poll(
      () =>
        page.evaluate(async () => {
          const urls = performance.getEntriesByType('resource').map(({ name }) => name)
          const stored = await Promise.all(urls.map((url) => caches.match(url)))
          return urls.filter((url, i) => url.includes('/sandbox/') && !stored[i])
        }),
      SLOW,
    )
    .toEqual([])
  await site.close()
  await page.reload()
  await editorReady(page)
  await expect(notice(page)).toContainText('cannot be reached', SLOW)
  await run(page)

  // An isolated page refuses a worker whose script has no embedder policy.
  const script = fs.readdirSync(path.join(DIST, 'assets')).find((name) => /^search\.worker.*\.js$/.test(name))!
  const worker = page.waitForEvent('worker', (one) => one.url().endsWith(script))
  await page.evaluate(
    (url) => void Object.assign(globalThis, { kept: new Worker(url, { type: 'module' }) }),
    `assets/${script}`,
  )
  expect(await (await worker).evaluate(() => crossOriginIsolated)).toBe(true)
})

test('[W17] the ordinary page is neither reloaded nor isolated, and a frame is not reloaded', async ({ page }) => {
  site = await pagesWithDouble(page)
  const loads = recordLoads(page)
  await page.goto(`${site.url}#/glossary`)
  await controlled(page)
  expect(loads).toEqual([''])
  const response = (await page.reload())!
  expect(response.fromServiceWorker()).toBe(true)
  expect(Object.keys(response.headers()).filter((name) => name.startsWith('cross-origin'))).toEqual([])

  // Once the worker is active, the isolated page needs no reload either.
  await page.goto(`${site.url}isolated.html#/glossary`)
  await expect(page).toHaveTitle(/Glossary/)
  expect(await isIsolated(page)).toBe(true)

  // A page of another origin stands in for a learning platform.
  const platform = await serve({ root: DIST, port: 0 })
  await page.goto(platform.url + EMPTY_PAGE).finally(() => platform.close())
  const names = ['index.html', 'isolated.html']
  await page.setContent(names.map((name) => `<iframe src="${site.url}${name}#/glossary"></iframe>`).join(''))
  for (const i of names.keys())
    await expect(page.locator('iframe').nth(i).contentFrame().getByRole('heading', { name: 'Glossary' })).toBeVisible()
  expect(loads.slice(0, 3)).toEqual(['', '', 'isolated.html'])
  expect(loads.slice(3).sort()).toEqual(names)
})
