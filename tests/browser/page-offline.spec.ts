import fs from 'node:fs'
import path from 'node:path'
import { listManifestAddresses } from '../../src/page/device/offline/adapters/addresses.ts'
import type { ImageManifest } from '../../src/process/image.ts'
import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { expect, test, type Page } from './test.ts'
import { editorReady, servicesReady, SLOW } from './page.ts'

test.use({ serviceWorkers: 'allow' })
test.describe.configure({ timeout: 240_000 })

/** Returns the files of the sandbox that are wanted, but not stored yet. */
function missing(page: Page, isWanted: (address: string) => boolean): Promise<string[]> {
  const manifest = JSON.parse(fs.readFileSync(path.join(DIST, 'sandbox/manifest.json'), 'utf8')) as ImageManifest
  const names = ['worker.js', ...listManifestAddresses(manifest)].filter(isWanted).map((name) => `sandbox/${name}`)
  return page.evaluate(
    async (names) => {
      const stored = await Promise.all(names.map((name) => caches.match(new URL(name, document.baseURI))))
      return names.filter((_, i) => stored[i] === undefined)
    },
    ['index.html', ...names],
  )
}

const isRare = (address: string): boolean => /^(rare|cloud|grpc|optional)/.test(address)

test('[K5] after one visit a lesson opens and its lab runs without a network', async ({ page }) => {
  const server = await serve({ root: DIST, port: 0 })
  await page.goto(`${server.url}#/lesson/01-rest-apis/01-first-endpoint`)
  await editorReady(page)
  await expect.poll(() => missing(page, (name) => !isRare(name)), SLOW).toEqual([])
  expect(await missing(page, isRare)).toContainEqual(expect.stringContaining('postgres'))
  await server.close()
  await page.goto(`${server.url}#/lesson/04-resilience/01-timeouts`)
  await page.reload()
  await editorReady(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders', 'payments')
  await page.locator('article a[data-request="Show an order"]').first().click()
  await expect(page.getByText(/^200 OK/).first()).toBeVisible(SLOW)
})

test('[K5] after a second visit, a part that no lab has used yet works without a network', async ({ page }) => {
  const server = await serve({ root: DIST, port: 0 })
  await page.goto(server.url)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, SLOW)
  await page.goto(`${server.url}#/lesson/01-rest-apis/01-first-endpoint`)
  await page.reload()
  await editorReady(page)
  await expect.poll(() => missing(page, () => true), SLOW).toEqual([])
  await server.close()
  await page.goto(`${server.url}#/lesson/07-models/01-serving`)
  await page.reload()
  await editorReady(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
})

test('[K5] the page can be installed', async ({ page }) => {
  await page.goto('./')
  const session = await page.context().newCDPSession(page)
  const { errors, url } = await session.send('Page.getAppManifest')
  expect(url).toMatch(/app\.webmanifest$/)
  expect(errors).toEqual([])
  const { installabilityErrors } = await session.send('Page.getInstallabilityErrors')
  expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([])
})

for (const [lesson, part] of [
  ['01-rest-apis/10-postgresql', 'the database'],
  ['07-models/01-serving', 'the runtime of models'],
])
  test(`[G37] work is not marked wrong because ${part} cannot be downloaded`, async ({ page }) => {
    const server = await serve({ root: DIST, port: 0 })
    await page.goto(`${server.url}#/lesson/01-rest-apis/01-first-endpoint`)
    await editorReady(page)
    await expect.poll(() => missing(page, (name) => !isRare(name)), SLOW).toEqual([])
    await server.close()
    await page.goto(`${server.url}#/lesson/${lesson}`)
    await editorReady(page)
    await page.getByRole('button', { name: 'Check', exact: true }).click()
    await expect(page.getByText('Your work could not be checked').first()).toBeVisible(SLOW)
    await expect(page.getByRole('tabpanel').getByText(/Check the connection and try again/)).toBeVisible()
    await expect(page.locator('li[data-outcome="failed"], li[data-outcome="error"]')).toHaveCount(0)
    await expect(page.getByText(/0 of \d+ points/)).toHaveCount(0)

    await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
    await expect(page.getByRole('alert').filter({ hasText: 'This is not caused by your code.' })).toBeVisible(SLOW)

    const again = await serve({ root: DIST, port: Number(new URL(server.url).port) })
    await page.getByRole('button', { name: 'Check again' }).click()
    await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
    await again.close()
  })
