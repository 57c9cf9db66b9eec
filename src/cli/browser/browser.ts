import puppeteer, { type Browser, type Page } from 'puppeteer-core'
import * as z from 'zod/mini'
import { CHROMIUM_FLAGS, findChromium } from './chromium.ts'
import { findFirefox } from './firefox.ts'
import { labEventSchema } from '../../contract/events.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { BrowserReplayRequest, BrowserReplayResult } from './page.ts'
import { serveSandbox } from './site.ts'

const BROWSERS = ['chromium', 'firefox'] as const
export type BrowserName = (typeof BROWSERS)[number]

/** Milliseconds that one run may take before the browser counts as hung. */
const TIMEOUT_MS = 180_000

type Site = Awaited<ReturnType<typeof serveSandbox>>

const playedSchema = z.object({ hash: z.string(), events: z.nullable(z.array(labEventSchema)) })

/** A browser that replays runs in the page's sandbox, which is an opaque frame and a worker, as for learners. */
export class BrowserSandboxes {
  readonly #browser: Browser
  readonly #site: Site
  readonly #pages: Page[]

  private constructor(browser: Browser, site: Site, pages: Page[]) {
    this.#browser = browser
    this.#site = site
    this.#pages = pages
  }

  /** Opens `count` pages, each with its own sandbox. */
  static async open(name: BrowserName, count: number): Promise<BrowserSandboxes> {
    const executablePath = programOf(name)
    const site = await serveSandbox()
    const browser = await puppeteer
      .launch({
        browser: name === 'chromium' ? 'chrome' : 'firefox',
        executablePath,
        headless: true,
        protocolTimeout: TIMEOUT_MS,
        args: name === 'chromium' ? CHROMIUM_FLAGS : [],
      })
      .catch(async (error: unknown) => {
        await site.close()
        throw error
      })
    const pages: Page[] = []
    for (let i = 0; i < count; i++) {
      const page = await browser.newPage()
      await page.goto(site.url)
      pages.push(page)
    }
    return new BrowserSandboxes(browser, site, pages)
  }

  /** Replays all runs, one on each page at a time, and reports each result as it comes. */
  async playAll<T>(
    plays: Iterable<[T, BrowserReplayRequest]>,
    tell: (key: T, played: BrowserReplayResult) => void,
  ): Promise<void> {
    const left = [...plays]
    await Promise.all(
      this.#pages.map(async (page) => {
        for (let next = left.shift(); next !== undefined; next = left.shift()) {
          const text = await page
            .evaluate(
              (play) => (globalThis as unknown as { playAgain(text: string): Promise<string> }).playAgain(play),
              JSON.stringify(next[1]),
            )
            .catch((error: Error) => {
              throw new Error(`the browser could not replay a run: ${error.message.split('\n')[0]}`)
            })
          tell(next[0], playedSchema.parse(JSON.parse(text)) as BrowserReplayResult)
        }
      }),
    )
  }

  async close(): Promise<void> {
    await this.#browser.close()
    await this.#site.close()
  }
}

function programOf(name: BrowserName): string {
  const found = name === 'chromium' ? findChromium() : findFirefox()
  if (found !== null) return found
  throw new UsageError(
    name === 'chromium'
      ? '--in chromium: Chromium was not found. Install it (Debian: sudo apt install chromium), or set CHROMIUM_PATH=/path/to/chromium'
      : '--in firefox: Firefox was not found. Install it (Debian: sudo apt install firefox-esr), or set FIREFOX_PATH=/path/to/firefox',
  )
}
