import type { Browser } from '@playwright/test'
import { violations } from './axe.ts'
import { crash } from './kill-tabs.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const LESSON = './#/lesson/01-rest-apis/01-first-endpoint'
const bar = (page: Page) => page.getByRole('region', { name: 'Memory' })
const shortage = (page: Page) => page.evaluate(() => localStorage.getItem('faultline:out-of-memory'))
const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()

/** Resolves once the tab has a sandbox. By then it has looked for a killed tab, and marked itself. */
const sandboxOpen = (page: Page) => page.locator('iframe[title=sandbox]').first().waitFor({ state: 'attached' })

test('[K26] after a crash, a new tab has the last key, says what happened, and offers the way back', async ({
  page,
  context,
}) => {
  await openLesson(page, LESSON)
  await sandboxOpen(page)
  await typeAtStart(page, '# just_before_the_crash')
  await crash(page)

  const next = await context.newPage()
  await openLesson(next, LESSON)
  await expect(bar(next)).toContainText('This page crashed')
  await expect(code(next)).toContainText('just_before_the_crash')
  expect(await violations(next)).toEqual([])
  await shot(next, 'crashed')
  await next.setViewportSize(PHONE)
  await shot(next, 'crashed-phone')
  await button(next, 'OK').click()
  await expect(bar(next)).toBeHidden()

  await next.goto('./#/progress')
  await next.reload()
  await expect(bar(next)).toContainText('has run out of memory before')
  await button(next, 'Use the normal settings').click()
  await expect(bar(next)).toContainText('normal settings again')
  expect(await shortage(next)).toBeNull()
})

test('[K26] a tab that crashed long ago, or out of view, knows it once it is reloaded', async ({
  page,
  context,
  browser,
}) => {
  await page.goto(LESSON)
  await sandboxOpen(page)
  const { targetInfo } = await (await context.newCDPSession(page)).send('Target.getTargetInfo')
  await crash(page)
  const witness = await context.newPage()
  await witness.goto('icon.svg')
  await witness.evaluate(() => localStorage.removeItem('faultline:running-tab'))
  // Playwright gives up a page that has crashed.
  const session = await browser.newBrowserCDPSession()
  const { sessionId } = await session.send('Target.attachToTarget', { targetId: targetInfo.targetId })
  await session.send('Target.sendMessageToTarget', { sessionId, message: '{"id":1,"method":"Page.reload"}' })
  await expect.poll(() => shortage(witness)).toBe('tab')
})

test('[K26] a discarded tab says so', async ({ page }) => {
  await page.goto(LESSON)
  await sandboxOpen(page)
  // The browser tells a discarded page nothing, and the next one that it was discarded.
  await page.addInitScript(() => Object.defineProperty(document, 'wasDiscarded', { value: true }))
  await page.evaluate(() => (Storage.prototype.removeItem = () => {}))
  await page.evaluate(() => localStorage.clear())
  await page.reload()
  await expect(bar(page)).toContainText('unloaded this tab')
  await button(page, 'Use the normal settings').click()
  await expect(bar(page)).toBeHidden()
  expect(await shortage(page)).toBeNull()
})

test('[K26] reloading, leaving, copying and closing a tab are no crash', async ({ page, context }) => {
  async function expectNone(tab: Page): Promise<void> {
    await sandboxOpen(tab)
    expect(await shortage(tab)).toBeNull()
  }
  await page.goto(LESSON)
  await expectNone(page)
  await page.reload()
  await expectNone(page)
  await page.goto('icon.svg')
  await page.goBack()
  await expectNone(page)

  // A copy inherits sessionStorage.
  const [copy] = await Promise.all([context.waitForEvent('page'), page.evaluate(() => void open(location.href))])
  await expectNone(copy)
  await copy.close()
  const second = await context.newPage()
  await second.goto(LESSON)
  await expectNone(second)
  await page.close()
  await second.close()
  const later = await context.newPage()
  await later.goto(LESSON)
  await expectNone(later)
})

/** Kills the process of the sandbox while a lab runs. Playwright then gives up the whole page, so this drives it. */
async function killSandbox(page: Page, deviceMemory: number) {
  await page.addInitScript((value) => Object.defineProperty(navigator, 'deviceMemory', { value }), deviceMemory)
  await openLesson(page, LESSON)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  const session = await page.context().newCDPSession(page)
  const evaluate = async (expression: string): Promise<unknown> =>
    (await session.send('Runtime.evaluate', { expression })).result.value
  await crash(page, page.mainFrame().childFrames()[0]!)
  return {
    text: () => evaluate('document.body.innerText'),
    map: () =>
      evaluate(`[...document.querySelectorAll('[data-testid=map-node][title]')].map((one) => one.title).join()`),
    check: () => evaluate(`[...document.querySelectorAll('button')].find((one) => one.innerText === 'Check').click()`),
  }
}

test('[K26] [K42] a killed sandbox is reported, and a new one takes its place', async ({ page }) => {
  const { text, map, check } = await killSandbox(page, 8)
  await expect.poll(text).toContain('The browser stopped the sandbox, probably')
  await expect.poll(text).toContain('The lab stopped: This is not caused by your code.')
  await expect.poll(map).toBe('orders: not started')
  expect(await text()).toContain('The lab is not running.')
  await check()
  await expect.poll(text, SLOW).toMatch(/of \d+ checks pass/)
})

/** A trace names the process of each mark. */
async function findSandboxProcess(page: Page, browser: Browser): Promise<number> {
  await browser.startTracing(page, { categories: ['blink.user_timing'] })
  await page
    .mainFrame()
    .childFrames()[0]!
    .evaluate(() => void performance.mark('in the sandbox'))
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    traceEvents: { name: string; pid: number }[]
  }
  return traceEvents.find(({ name }) => name === 'in the sandbox')!.pid
}

test('[K32] a sandbox whose process gets no time is waited for, and the page says so', async ({ page, browser }) => {
  test.skip(process.platform === 'win32', 'Windows has no SIGSTOP')
  await openLesson(page, LESSON)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  const id = await findSandboxProcess(page, browser)
  const session = await page.context().newCDPSession(page)
  const text = async (): Promise<unknown> =>
    (await session.send('Runtime.evaluate', { expression: 'document.body.innerText' })).result.value
  process.kill(id, 'SIGSTOP')
  try {
    await expect.poll(text, SLOW).toContain('This computer is busy.')
  } finally {
    process.kill(id, 'SIGCONT')
  }
  await expect(page.getByRole('region', { name: 'Busy' })).toBeHidden(SLOW)
  expect(await shortage(page)).toBeNull()
  await expect(page.getByRole('button', { name: 'Stop the lab' })).toBeVisible()
})

test('[K26] [G37] a check in a killed sandbox costs nothing', async ({ page }) => {
  const { text, check } = await killSandbox(page, 2)
  await check()
  await expect.poll(text).toContain('Your work could not be checked')
})

test('[K26] a sandbox that is refused memory says so', async ({ page }) => {
  const refusal = `{
    const { instantiate } = WebAssembly
    WebAssembly.instantiate = async (code, imports) => {
      if (!imports?.wasi_snapshot_preview1) return instantiate(code, imports)
      throw new RangeError('WebAssembly.instantiate(): Out of memory: Cannot allocate Wasm memory for new instance')
    }
  };`
  await page.route('**/sandbox/worker.js', async (route) =>
    route.fulfill({ body: refusal + (await (await route.fetch()).text()) }),
  )
  await page.goto(LESSON)
  await editorReady(page)
  await expect(bar(page)).toContainText('no memory left for the lab', SLOW)
})
