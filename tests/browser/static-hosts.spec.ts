import fs from 'node:fs'
import path from 'node:path'
import type { RunningServer } from '../../src/publish/site/serve.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { editorReady, LAPTOP, openLesson, servicesReady, SLOW } from './page.ts'
import { mockHost, unpublished, upload, type SiteFiles } from './static-hosts/mock-host.ts'
import { CLOUDFLARE_PAGES, GITHUB_PAGES, HOSTS } from './static-hosts/rules.ts'
import { expect, test, type Page } from './test.ts'

/** A site from `faultline build`, under the rules of each host that docs/teaching/DEPLOY.md names. */
test.use({ serviceWorkers: 'allow', viewport: LAPTOP })
test.describe.configure({ timeout: 180_000 })

const LESSON = '#/lesson/01-rest-apis/01-hello'

let work: ReturnType<typeof folder>
let site: string
let host: RunningServer | undefined

test.beforeAll(async () => {
  test.setTimeout(300_000)
  work = folder({})
  site = path.join(work.dir, 'site')
  expect((await faultline(work.dir, 'new', 'course', 'mine', 'REST APIs')).code).toBe(0)
  const options = ['--local', '--out', site, '--allow-platform', 'https://lms.example']
  const built = await faultline(work.dir, 'build', 'mine', ...options)
  expect(built.code, built.stderr).toBe(0)
})
test.afterEach(() => host?.close())
test.afterAll(() => work.remove())

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const step = (page: Page, name: string) =>
  page.getByRole('listitem').filter({ has: page.getByRole('heading', { name, exact: true }) })
const textAt = (page: Page, name: string) => page.evaluate(async (url) => (await fetch(url)).text(), name)

/** Opens an address, and waits until the service worker has stored the page. */
async function visit(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, SLOW)
}

/** Stops the host. The browser's own cache is emptied too, because it would hide what the service worker lacks. */
async function goOffline(page: Page): Promise<void> {
  await host!.close()
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
}

/** Returns the sandbox's files that the page has loaded, but that are not stored yet. */
const unstored = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const urls = performance.getEntriesByType('resource').map(({ name }) => name)
    const stored = await Promise.all(urls.map((url) => caches.match(url)))
    return urls.filter((url, i) => url.includes('/sandbox/') && !stored[i])
  })

function deploy(files: SiteFiles, name: string, change: (text: string) => string): void {
  const file = test.info().outputPath(path.basename(name))
  fs.writeFileSync(file, change(fs.readFileSync(files.get(name)!, 'utf8')))
  files.set(name, file)
}

for (const rules of HOSTS) {
  test(`[K21] ${rules.name} publishes every file`, () => {
    expect(unpublished(rules, site)).toEqual([])
  })

  test(`[K21] on ${rules.name}, a lesson, the playground and every page work, offline too`, async ({ page }) => {
    const { url } = (host = await mockHost(rules, upload(rules, site)))
    expect((await page.request.get(`${url}assets/missing.js`)).status()).toBe(404)
    await page.goto(`${url}isolated.html#/glossary`)
    await expect(page).toHaveTitle(/Glossary/)
    // [W17] Without a recipe, the service worker supplies the headers.
    expect(await page.evaluate(() => crossOriginIsolated)).toBe(true)
    const ofHost = (await page.request.get(`${url}isolated.html`)).headers()
    expect('cross-origin-embedder-policy' in ofHost).toBe(rules.recipe !== undefined)

    await visit(page, url + LESSON)
    await editorReady(page)
    await button(page, 'Check').click()
    await expect(page.getByText(/0 of \d checks? pass/).first()).toBeVisible(SLOW)
    await expect.poll(() => unstored(page), SLOW).toEqual([])

    await goOffline(page)
    await page.reload()
    await editorReady(page)
    await page.goto(`${url}#/playground`)
    await button(page, 'REST API').click()
    await servicesReady(page, 'api')

    for (const ending of rules.prettyUrls ? ['.html', ''] : ['.html']) {
      for (const name of ['index', 'isolated']) {
        await page.goto(`${url}${name}${ending}#/glossary`)
        await expect(page).toHaveTitle(/Glossary/)
      }
      await page.goto(`${url}platform${ending}`)
      await expect(page.getByText('This page was opened outside the platform')).toBeVisible()
    }
  })
}

test('[K21] the sites of one GitHub account keep their own offline copies, whatever their names', async ({ page }) => {
  const repositories = ['spring', 'autumn', 'assets']
  const one = [...upload(GITHUB_PAGES, site)]
  const files = new Map(repositories.flatMap((at) => one.map(([name, file]) => [`${at}/${name}`, file] as const)))
  const { url } = (host = await mockHost({ ...GITHUB_PAGES, base: '/' }, files))
  for (const at of repositories) {
    deploy(files, `${at}/service-worker.js`, (script) => script.replace('"version":"', `$&${at}`))
    await visit(page, `${url}${at}/#/glossary`)
  }
  // Only the files in the site's own assets/ never change.
  await page.reload()
  deploy(files, 'assets/index.html', (html) => html.replace('<body', '$& id="newer"'))
  await page.reload()
  await expect(page.locator('#newer')).toBeAttached()
  await goOffline(page)
  await openLesson(page, `${url}spring/${LESSON}`)
})

test('[K5] old copies of the page are deleted, but not those of another site', async ({ page }) => {
  const { url } = (host = await mockHost(GITHUB_PAGES, upload(GITHUB_PAGES, site)))
  await page.goto(`${url}404.html`)
  await page.evaluate(async () => {
    for (const [version, at] of Object.entries({ a: '/other/', b: './', c: './' }))
      await (await caches.open(`faultline-page-${version}`)).put(`${at}index.html`, new Response())
  })
  await visit(page, `${url}#/glossary`)
  const names = await page.evaluate(() => caches.keys())
  expect(names.filter((name) => name.startsWith('faultline-page-'))).toEqual(['faultline-page-a', 'faultline-page-c'])
})

test('[K21] the ten minutes of caching on GitHub Pages do not keep an old sandbox', async ({ page }) => {
  const files = upload(GITHUB_PAGES, site)
  host = await mockHost(GITHUB_PAGES, files)
  await visit(page, `${host.url}#/glossary`)
  await textAt(page, 'sandbox/worker.js')
  deploy(files, 'sandbox/worker.js', () => 'newer')
  expect((await textAt(page, 'sandbox/worker.js')).slice(0, 20)).toBe('newer')
})

for (const [rules, lost, message] of [
  [GITHUB_PAGES, /^\.nojekyll$/, /Failed.*Missing: assets\/_.*\(404\).*\.nojekyll/],
  [CLOUDFLARE_PAGES, /^(404\.html|icon-512\.png)$/, /Failed.*Missing: icon-512\.png \(an HTML page instead\).*upload/],
  [GITHUB_PAGES, /^service-worker\.js$/, /Failed.*Missing: service-worker\.js \(404\).*upload/],
] as const) {
  test(`[W11] on ${rules.name} without ${lost}, the self-test blames the missing files`, async ({ page }) => {
    const files = upload(rules, site, (name) => lost.test(name))
    host = await mockHost(rules, files)
    await page.goto(`${host.url}#/self-test`)
    for (const name of ['The site’s files', 'Service worker'])
      await expect(step(page, name)).toContainText(message, SLOW)
    await expect(step(page, 'Service worker')).not.toContainText('cookies')
  })
}
