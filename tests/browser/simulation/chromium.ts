import type { Browser as Chromium, BrowserContext, Page } from '@playwright/test'
import type { Browser, Stored, Tab, Trouble } from '../../page/simulation/browser.ts'
import { LAPTOP } from '../page.ts'
import { test } from '../test.ts'
import { installEyes } from './eyes.ts'
import { BLANK_PAGE, openFront, type Front } from './front.ts'
import { installHooks } from './hooks.ts'
import { despiteRestart, PATIENCE_MS } from './rest.ts'
import { ADDRESSES, LESSON_IDS, type Site } from './sites.ts'
import { fillStorage, readStorage } from './storage.ts'
import { ChromiumTab } from './tab.ts'

/** What starts Python takes seconds. What only then becomes possible is done more often, to make use of it. */
const WEIGHTS: Browser['weights'] = { check: 1.5, solve: 0.5, run: 0.4, drill: 0.5, exam: 0.5, help: 4, pause: 4 }

/** Returns a profile of its own in this Chromium. */
export async function launch(chromium: Chromium, site: Site, seed: number): Promise<Browser> {
  const front = await openFront(site.origin, site.assets)
  const context = await chromium.newContext({
    viewport: LAPTOP,
    reducedMotion: 'reduce',
    // A tab that opens in the instant in which Chromium replaces the service worker never loads. Installing each
    // version also takes as long as a dozen steps.
    serviceWorkers: 'block',
  })
  const blank = await context.newPage()
  await blank.goto(front.url + BLANK_PAGE)
  await context.addInitScript(installHooks)
  await context.addInitScript(installEyes, ADDRESSES)
  return new Profile(site, front, context, blank, test.info().outputPath(`seed-${seed}.png`))
}

class Profile implements Browser {
  readonly lessonIds = LESSON_IDS
  readonly weights = WEIGHTS!
  /** The first page loads its list in several stages, and Playwright hears of each request a moment late. */
  readonly patience = 40
  readonly isSchool: boolean
  readonly accountIds: Browser['accountIds']
  readonly #site: Site
  readonly #front: Front
  readonly #context: BrowserContext
  readonly #blank: Page
  /** The file for a picture of the last screen. */
  readonly #picture: string
  readonly #tabs = new Set<ChromiumTab>()
  readonly #errors: string[] = []
  /** Some of Playwright's calls have no time limit. They fail when their context closes. */
  readonly #watchdog = setTimeout(() => void this.#context.close({ reason: 'A step hangs.' }), PATIENCE_MS)
  #inFront: ChromiumTab | null = null
  #days = 0
  #drops = 0
  #freeStorage = async (): Promise<void> => {}

  constructor(site: Site, front: Front, context: BrowserContext, blank: Page, picture: string) {
    this.#picture = picture
    this.accountIds = Object.fromEntries(Object.entries(site.accounts).map(([name, { id }]) => [name, id]))
    this.isSchool = Object.keys(site.accounts).length > 0
    this.#site = site
    this.#front = front
    this.#context = context
    this.#blank = blank
    context.setDefaultTimeout(60_000)
    context.setDefaultNavigationTimeout(60_000)
    context.on('weberror', (event) => this.#errors.push(event.error().stack || String(event.error())))
  }

  async openTab(): Promise<Tab> {
    const page = await this.#context.newPage()
    const bringToFront = (tab: ChromiumTab) => this.#bringToFront(tab)
    const onProgress = () => void this.#watchdog.refresh()
    const tab = new ChromiumTab(page, { site: this.#site, url: this.#front.url, bringToFront, onProgress })
    this.#tabs.add(tab)
    page.on('close', () => this.#tabs.delete(tab))
    await tab.enterAddress('/')
    return tab
  }

  async cause(trouble: Trouble): Promise<void> {
    switch (trouble) {
      case 'go offline':
      case 'go online':
        return this.#context.setOffline((this.#front.isOffline = trouble === 'go offline'))
      case 'pass midnight': {
        const setDays = (days: number): void => void ('hooks' in window && (hooks.days = Math.max(hooks.days, days)))
        await this.#context.addInitScript(setDays, ++this.#days)
        return void (await this.#inTabs(setDays, this.#days))
      }
      case 'update the site':
        return void this.#front.version++
      case 'fill the storage':
        return void (this.#freeStorage = await fillStorage(this.#blank))
      case 'free the storage':
        return this.#freeStorage()
      case 'drop the database':
        return void (await this.#inTabs((count) => hooks.dropConnections(count % 2 === 0), this.#drops++))
      case 'kill the sandbox':
        // Playwright gives up a page if the process of one of its frames dies. This ends the frame as silently.
        await this.#inTabs(() => {
          for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[title=sandbox]')) frame.srcdoc = ''
        }, 0)
    }
  }

  async rest(): Promise<void> {
    const behind = [...this.#tabs].filter((tab) => tab !== this.#inFront && tab.page.url().startsWith('http'))
    await Promise.all(behind.map(({ page }) => despiteRestart(page, () => page.evaluate(() => hooks.finishWork()))))
    await this.#inFront!.rest()
  }

  async stored(): Promise<Stored> {
    this.#watchdog.refresh()
    const ofTabs = this.#inTabs((): Stored => Object.entries(sessionStorage), 0)
    return (await Promise.all([readStorage(this.#blank), ofTabs.then((all) => all.flat())])).flat()
  }

  takeErrors(): string[] {
    return this.#errors.splice(0)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearTimeout(this.#watchdog)
    await this.#inFront?.page.screenshot({ path: this.#picture, timeout: 10_000 }).catch(() => {})
    await this.#context.close()
    await this.#front.close()
  }

  /** Leaves out the tabs that show the browser's own error. */
  #inTabs<T>(work: (given: number) => T, given: number, tabs = [...this.#tabs]): Promise<T[]> {
    const pages = tabs.map(({ page }) => page).filter((page) => page.url().startsWith('http'))
    return Promise.all(pages.map((page) => despiteRestart(page, () => page.evaluate(work, given))))
  }

  async #bringToFront(tab: ChromiumTab): Promise<void> {
    if (tab === this.#inFront) return
    this.#inFront = tab
    const setHidden = (isHidden: number) => hooks.setHidden(Boolean(isHidden))
    await this.#inTabs(
      setHidden,
      1,
      [...this.#tabs].filter((other) => other !== tab),
    )
    await this.#inTabs(setHidden, 0, [tab])
  }
}
