import path from 'node:path'
import { parseArgs } from 'node:util'
import { chromium, type Page } from 'playwright-core'
import { CHROMIUM_FLAGS, ensureChromium } from '../src/cli/browser/chromium.ts'
import { serve } from '../src/publish/site/serve.ts'
import { DIST, ROOT } from '../src/node/system/paths.ts'

/** `node tools/screenshot.ts [--root SITE]`: retakes the README's pictures from a built site, dist/ by default. */
const PICTURES = [
  { file: 'docs/images/lesson.png', lesson: '04-resilience/01-timeouts', play: timeOut },
  { file: 'docs/images/debugger.png', lesson: '01-rest-apis/13-debugging', play: debug },
]

async function run(page: Page, ...services: string[]): Promise<void> {
  await page.locator('.monaco-editor .view-line').first().waitFor()
  await page.keyboard.press('Alt+r')
  for (const service of services)
    await page.getByRole('button', { name: new RegExp(`^Service ${service}.*ready`) }).waitFor()
}

async function scrollTo(page: Page, name: string): Promise<void> {
  await page.getByRole('heading', { name }).evaluate((heading) => {
    heading.style.scrollMarginTop = '16px'
    heading.scrollIntoView()
  })
}

/** Follows the lesson: one healthy request, then one that times out on a slow link. */
async function timeOut(page: Page): Promise<void> {
  const follow = (name: string) => page.getByText(name, { exact: true }).first().click()
  await run(page, 'orders', 'payments')
  await follow('show an order')
  await page.getByText('200 OK').first().waitFor()
  // Let the idle connection to payments expire. Otherwise it may close under the slow request, with another error.
  await page.waitForTimeout(7000)
  await follow('Slow down the link to payments')
  await follow('show the order')
  await page.getByText('500 Internal Server Error').first().waitFor()
  await page.keyboard.press('F8')
  await page
    .getByText(/^orders\/main\.py, line \d+$/)
    .first()
    .click()
  await scrollTo(page, 'Break it: a slow dependency')
}

/** Opens the debugger on a request that has failed. */
async function debug(page: Page): Promise<void> {
  await run(page, 'orders')
  await page.getByText(/^Send Mia.s order$/).click()
  await page.getByText('500 Internal Server Error').first().waitFor()
  await page.getByRole('button', { name: 'Debug', exact: true }).first().click()
  await page.getByTestId('debug-code').getByText('TypeError').first().waitFor()
  await scrollTo(page, 'From an exception to its cause')
}

const { values } = parseArgs({ options: { root: { type: 'string', default: DIST } } })
const server = await serve({ root: path.resolve(values.root), port: 0, base: '/' })
// Text without coloured fringes stays legible when the picture is scaled.
const args = [...CHROMIUM_FLAGS, '--disable-lcd-text']
const browser = await chromium.launch({ executablePath: ensureChromium(), args })
try {
  for (const { file, lesson, play } of PICTURES) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
    page.setDefaultTimeout(60_000)
    await page.goto(`${server.url}#/lesson/${lesson}`)
    await play(page)
    await page.mouse.move(0, 0)
    const picture = await page.screenshot({ path: path.join(ROOT, file), animations: 'disabled' })
    console.log(`${file}: ${Math.round(picture.length / 1000)} kB`)
    await page.close()
  }
} finally {
  await browser.close()
  await server.close()
}
