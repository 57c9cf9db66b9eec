import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { chromium, type Page } from 'playwright-core'
import { CHROMIUM_FLAGS, ensureChromium } from '../src/cli/browser/chromium.ts'
import { serve } from '../src/publish/site/serve.ts'
import { DIST, ROOT } from '../src/node/system/paths.ts'

/** `npx node tools/screenshot.ts [--root SITE]`: retakes the README's picture from a built site, dist/ by default. */
const PICTURE = path.join(ROOT, 'docs/images/lesson.png')
const LESSON = '#/lesson/04-resilience/01-timeouts'

/** Follows the lesson: one healthy request, then one that times out on a slow link. */
async function playLesson(page: Page): Promise<void> {
  const follow = (name: string) => page.getByText(name, { exact: true }).first().click()
  await page.locator('.monaco-editor .view-line').first().waitFor()
  await page.keyboard.press('Alt+r')
  for (const service of ['orders', 'payments'])
    await page.getByRole('button', { name: new RegExp(`^Service ${service}.*ready`) }).waitFor()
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
  await page.getByRole('heading', { name: 'Break it: slow' }).evaluate((heading) => {
    heading.style.scrollMarginTop = '16px'
    heading.scrollIntoView()
  })
  await page.mouse.move(0, 0)
}

const { values } = parseArgs({ options: { root: { type: 'string', default: DIST } } })
const server = await serve({ root: path.resolve(values.root), port: 0, base: '/' })
// Text without coloured fringes stays legible when the picture is scaled.
const args = [...CHROMIUM_FLAGS, '--disable-lcd-text']
const browser = await chromium.launch({ executablePath: ensureChromium(), args })
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(server.url + LESSON)
  await playLesson(page)
  await page.screenshot({ path: PICTURE, animations: 'disabled' })
  console.log(`${path.relative(ROOT, PICTURE)}: ${Math.round(fs.statSync(PICTURE).size / 1000)} kB`)
} finally {
  await browser.close()
  await server.close()
}
