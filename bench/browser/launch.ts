import { chromium, type Browser, type BrowserContext, type BrowserContextOptions, type Page } from 'playwright-core'
import { CHROMIUM_FLAGS, ensureChromium } from '../../src/cli/browser/chromium.ts'
import { PATIENCE_MS } from '../kit/patience.ts'

/** Every benchmark gets its browser and pages here, because Playwright's own time limits are too short for them. */
const optionsWith = (flags: string[]) => ({
  executablePath: ensureChromium(),
  args: [...CHROMIUM_FLAGS, ...flags],
  timeout: PATIENCE_MS,
})

export const launch = (...flags: string[]): Promise<Browser> => chromium.launch(optionsWith(flags))

/** Starts a browser that keeps its cache and storage in the folder `profile`. */
export async function launchWithProfile(
  profile: string,
  options: BrowserContextOptions,
  ...flags: string[]
): Promise<BrowserContext> {
  const context = await chromium.launchPersistentContext(profile, { ...optionsWith(flags), ...options })
  context.setDefaultTimeout(PATIENCE_MS)
  return context
}

/** Opens a page with an empty cache and empty storage. Closing the page discards both. */
export async function openPage(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, ...options })
  page.setDefaultTimeout(PATIENCE_MS)
  return page
}
