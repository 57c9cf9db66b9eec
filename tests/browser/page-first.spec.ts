import { gzipSync } from 'node:zlib'
import { expect, test, type Page, type Request } from './test.ts'
import { DESKTOP, LESSON, openLesson, PHONE } from './page.ts'

const isScript = (url: string) => new URL(url).pathname.endsWith('.js')

test('the first screen asks for neither the sandbox nor the editor, and nothing on it moves', async ({ page }) => {
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await page.addInitScript(() => {
    const shifts: number[] = []
    Object.assign(window, { shifts })
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) shifts.push((entry as unknown as { value: number }).value)
    }).observe({ type: 'layout-shift', buffered: true })
  })
  await page.goto('./')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await page.waitForLoadState('networkidle')
  expect(asked.filter((url) => /sandbox\/|monaco|editor/.test(url))).toEqual([])
  const shifted = await page.evaluate(() =>
    (window as unknown as { shifts: number[] }).shifts.reduce((sum, one) => sum + one, 0),
  )
  expect(shifted).toBeLessThan(0.01)
})

/**
 * Scripts that load in idle time after the page is complete: the editor, the reader of compose.yaml with the sandbox,
 * the dialogs, the list of lessons below the first screen.
 */
const IN_IDLE_TIME = /\/(monaco|editor|compose|overlays|course-list)[.-]/

/**
 * Returns the gzipped size (bytes) of the JavaScript that a page loads at first. A lesson's panels always count,
 * whenever they load.
 */
async function scriptBytes(page: Page, address: string): Promise<number> {
  const asked: Request[] = []
  page.on('request', (request) => {
    if (isScript(request.url())) asked.push(request)
  })
  await page.goto(address)
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  if (address === LESSON) {
    await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
    await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible()
  }
  const border = asked.findIndex((request) => IN_IDLE_TIME.test(request.url()))
  const counted = asked.filter(
    (request, i) => border < 0 || i < border || (address === LESSON && /\/(panels|ServiceMap)-/.test(request.url())),
  )
  return gzippedBytes(counted)
}

async function gzippedBytes(requests: Request[]): Promise<number> {
  const sizes = await Promise.all(
    requests.map(async (request) => gzipSync(await (await request.response())!.body()).length),
  )
  return sizes.reduce((sum, size) => sum + size, 0)
}

test('[U18] less than 150 kB of gzipped JavaScript for the index', async ({ page }) => {
  const bytes = await scriptBytes(page, './')
  expect(bytes).toBeGreaterThan(50_000)
  expect(bytes).toBeLessThan(150_000)
})

test('[U18] less than 160 kB for the index with its recorded run and its list of lessons', async ({ page }) => {
  const asked: Request[] = []
  page.on('request', (request) => {
    if (isScript(request.url())) asked.push(request)
  })
  await page.goto('./')
  const run = page.getByRole('region', { name: 'A recorded run of a lab' })
  await expect(run.getByText('payments', { exact: true })).toBeVisible()
  await expect(page.getByRole('contentinfo')).toBeAttached()
  expect(await gzippedBytes(asked)).toBeLessThan(160_000)
})

test('the index lays out its parts as they come into view, and a click moves none of them', async ({ page }) => {
  await page.goto('./')
  const manual = page.getByRole('contentinfo').getByRole('link', { name: 'Manual' })
  await manual.waitFor()
  const lastPart = page.getByRole('main').locator('> section').last()
  await expect(lastPart).toHaveCSS('content-visibility', 'auto')
  await page.keyboard.press('Tab')
  await expect(lastPart).toHaveCSS('content-visibility', 'visible')
  await manual.click()
  await expect(page).toHaveURL(/#\/manual$/)
})

test('[U18] less than 250 kB of gzipped JavaScript for a lesson before its editor, its panels included', async ({
  page,
}) => {
  const bytes = await scriptBytes(page, LESSON)
  expect(bytes).toBeGreaterThan(150_000)
  expect(bytes).toBeLessThan(250_000)
})

test('[U18] a lesson is read after less than 30 kB of gzipped JavaScript', async ({ page }) => {
  const { promise: comes, resolve: letCome } = Promise.withResolvers<void>()
  await page.route(/\/assets\/(react|main|lesson)-.*\.js$/, async (route) => {
    await comes
    await route.continue()
  })
  const came: Request[] = []
  page.on('requestfinished', (request) => {
    if (isScript(request.url())) came.push(request)
  })
  await page.goto(LESSON, { waitUntil: 'commit' })
  await expect(page.getByRole('article').getByRole('heading', { level: 2 }).nth(1)).toBeVisible()
  const sizes = await Promise.all(
    came.map(async (request) => gzipSync(await (await request.response())!.body()).length),
  )
  expect(sizes.length).toBeGreaterThan(1)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(30_000)
  letCome()
})

test('each page has a title, a language and a description', async ({ page }) => {
  await page.goto('./')
  await expect(page).toHaveTitle('Faultline: microservices you can break')
  await expect(page.locator('html')).toHaveAttribute('lang', 'en')
  await expect(page.locator('meta[name=description]')).toHaveAttribute('content', /FastAPI/)
  await page.goto(LESSON)
  await expect(page).toHaveTitle('A timeout for every call · Faultline')
})

test('a lesson that cannot be fetched says so, and can be tried again', async ({ page }) => {
  await page.goto('./')
  await page.route(/lesson.*\.js/i, (route) => route.abort())
  await page.getByRole('link', { name: /timeout for every call/ }).click()
  await expect(page.getByRole('heading', { name: 'The lesson could not be loaded' })).toBeVisible()
  await page.unroute(/lesson.*\.js/i)
  await page.getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('article')).toBeVisible()
})

test('on a phone the prose comes first, and code, lab, Run and Check are in reach', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto(LESSON)
  await expect(page.getByRole('article')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Run' })).toBeVisible()
  await page.getByRole('button', { name: 'Code' }).click()
  await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
  const sideways = await page.evaluate(() => document.documentElement.scrollWidth > window.innerWidth)
  expect(sideways).toBe(false)
})

test('a sandbox that cannot be fetched is told with a way out, and the lesson can still be read and edited', async ({
  page,
}) => {
  await page.route('**/sandbox/**', (route) => route.fulfill({ status: 404 }))
  await page.goto(LESSON)
  const notice = page.getByRole('alert').filter({ hasText: 'The sandbox did not load.' })
  await expect(notice).toContainText('returned 404')
  await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
  await page.unroute('**/sandbox/**')
  await notice.getByRole('button', { name: 'Run again' }).click()
  await expect(notice).toHaveCount(0)
})

test('a browser of another language gets the page in its own, the names of its hidden buttons too', async ({
  browser,
}) => {
  const context = await browser.newContext({ locale: 'de-DE' })
  const page = await context.newPage()
  const broken: string[] = []
  page.on('pageerror', ({ message }) => broken.push(message))
  await openLesson(page)
  await page.getByRole('button', { name: /^Files: open/ }).click()
  await expect(page.getByRole('button', { name: 'Dismiss' }).first()).toBeAttached()
  expect(broken).toEqual([])
  await context.close()
})

for (const [name, viewport] of [
  ['1440 px', DESKTOP],
  ['390 px', PHONE],
] as const) {
  test(`a lesson is read before its page is there, and nothing of it moves when that comes, ${name}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    const { promise: comes, resolve: letCome } = Promise.withResolvers<void>()
    await page.route('**/assets/lesson-*.js', async (route) => {
      await comes
      await route.continue()
    })
    await page.goto(LESSON)
    const text = page.getByRole('article', { name: 'Lesson text' })
    await expect(text).toBeVisible()
    const title = await page.getByRole('heading', { level: 1 }).boundingBox()
    await text.getByRole('heading', { level: 2 }).last().scrollIntoViewIfNeeded()
    const section = await text.getByRole('heading', { level: 2 }).last().boundingBox()
    expect(await page.getByRole('button', { name: 'Check', exact: true }).count()).toBe(0)
    letCome()
    await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
    expect(await page.getByRole('heading', { level: 1 }).boundingBox()).toMatchObject({
      x: title!.x,
      y: title!.y,
      height: title!.height,
    })
    // Browsers scroll by whole pixels.
    const moved = (await text.getByRole('heading', { level: 2 }).last().boundingBox())!.y - section!.y
    expect(Math.abs(moved)).toBeLessThanOrEqual(1)
    expect(page.url()).toContain(LESSON.slice(2))
  })
}
