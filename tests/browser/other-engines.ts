import fs from 'node:fs'
import puppeteer from 'puppeteer-core'
import { findFirefox } from '../../src/cli/browser/firefox.ts'
import { PATIENCE_MS } from './simulation/rest.ts'
import { expect, test } from './test.ts'
import { inWebKit } from './webkit.ts'

/** What a test can do in a browser that Playwright cannot drive. */
interface Engine {
  /** How long to wait for an element or a text. */
  patience: { timeout: number }
  evaluate<T>(this: void, script: (argument: string) => T, argument?: string): Promise<T>
  /** Waits for an element that matches the XPath, and clicks it. */
  click(this: void, xpath: string): Promise<void>
  /** Presses Ctrl+A. */
  selectAll(this: void): Promise<void>
  reload(): Promise<void>
  /** Further calls go to the new tab. */
  openTab(url: string): Promise<void>
}

/** Opens `url`, or skips the test if this machine lacks the browser. */
type Run = (url: string, use: (engine: Engine) => Promise<void>) => Promise<void>

const LONG = { timeout: PATIENCE_MS }
/** WebDriver's code for the key. */
const CONTROL = '\uE009'

export const runInWebKit = (
  url: string,
  use: (engine: Engine) => Promise<void>,
  { args = [] as string[], patience = LONG } = {},
): Promise<void> =>
  inWebKit(
    url,
    async ({ send, evaluate }) => {
      await send('timeouts', { implicit: patience.timeout })
      await use({
        patience,
        evaluate,
        async click(xpath) {
          const [element] = Object.values((await send('element', { using: 'xpath', value: xpath })) as object)
          await send(`element/${element}/click`, {})
        },
        async selectAll() {
          const actions = ['keyDown', 'keyUp'].flatMap((type) => [CONTROL, 'a'].map((value) => ({ type, value })))
          await send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] })
        },
        reload: async () => void (await send('refresh', {})),
        async openTab(address) {
          // A new tab would stay in the background, where nothing is drawn.
          await send('window', (await send('window/new', { type: 'window' })) as object)
          await send('url', { url: address })
        },
      })
    },
    args,
  )

const runInFirefox: Run = async (url, use) => {
  const executablePath = findFirefox()
  test.skip(executablePath === null, 'no Firefox on this machine (Debian: apt-get install firefox-esr)')
  const defaultViewport = { width: 1440, height: 900 }
  await using browser = await puppeteer.launch({ browser: 'firefox', executablePath: executablePath!, defaultViewport })
  let page = await browser.newPage()
  await page.goto(url, LONG)
  await use({
    patience: LONG,
    evaluate: (script, argument = '') => page.evaluate(script, argument) as Promise<ReturnType<typeof script>>,
    click: (xpath) => page.locator(`xpath/${xpath}`).setTimeout(LONG.timeout).click(),
    async selectAll() {
      await page.keyboard.down('Control')
      await page.keyboard.press('a')
      await page.keyboard.up('Control')
    },
    reload: async () => void (await page.reload(LONG)),
    async openTab(address) {
      page = await browser.newPage()
      await page.goto(address, LONG)
    },
  }).finally(async () => fs.writeFileSync(test.info().outputPath('last.png'), await page.screenshot()))
}

export const ENGINES: Record<string, Run> = { Firefox: runInFirefox, WebKit: runInWebKit }

function paste(text: string): void {
  const event = new ClipboardEvent('paste', { clipboardData: new DataTransfer(), bubbles: true, cancelable: true })
  event.clipboardData!.setData('text/plain', text)
  document.activeElement!.dispatchEvent(event)
}

export const shows = ({ evaluate, patience }: Engine, text: RegExp): Promise<void> =>
  expect.poll(() => evaluate(() => document.body.innerText), patience).toMatch(text)

export const press = ({ click }: Engine, name: string): Promise<void> =>
  click(`//*[self::button or self::a][normalize-space()="${name}" or @aria-label="${name}"][not(@disabled)]`)

/** Replaces the file in the editor. */
export async function write({ click, selectAll, evaluate }: Engine, text: string): Promise<void> {
  await click('//*[@data-testid="editor"]//*[contains(@class, "editor-scrollable")][.//*[@class="view-line"]]')
  await selectAll()
  await evaluate(paste, text)
}
