import type { ElementHandle, JSHandle, Page } from '@playwright/test'
import { LINK_PATH, readLink } from '../../../src/contract/link-encoding.ts'
import { Missed, type Button, type Learner, type Place, type Screen, type Tab } from '../../page/simulation/browser.ts'
import { crash } from '../kill-tabs.ts'
import { code, codeArea, openPanel, replaceFile } from '../page.ts'
import { despiteRestart, watchWork } from './rest.ts'
import { ADDRESSES, PASSWORD, readSolution, type Site } from './sites.ts'

/** The time between the clicks of a person's double click. */
const DOUBLE_CLICK_MS = 150

/** No colleague in this sitting deploys the file that is open, which would replace what the person has typed. */
const SITTING_SEED = '7'

/** Where projects and drafts are listed, and the button that creates the smallest. */
const LISTS = {
  project: { address: '/playground', create: 'REST API' },
  draft: { address: '/write', create: 'Start with a small example' },
}

/** What a tab shows without the page, such as the browser's own message that it is offline. */
const NO_PAGE: Omit<Screen, 'person'> = {
  ...{ place: null, text: null, lock: 'editing', save: 'saved', buttons: [], isLabUp: false, question: null },
  ...{ hasPassed: false, clock: null, unfinished: null, isBroken: false, hasFocus: true },
}

export interface Surroundings {
  site: Site
  url: string
  bringToFront(tab: ChromiumTab): Promise<void>
  /** A long wait is no hang. */
  onProgress(this: void): void
}

/** Lets a navigation fail, as it does without a network. */
const ifOnline = (navigation: Promise<unknown>): Promise<unknown> =>
  navigation.catch((error: unknown) => {
    if (!/net::ERR_|interrupted by another navigation/.test(String(error))) throw error
  })

export class ChromiumTab implements Tab {
  readonly page: Page
  readonly rest: () => Promise<void>
  readonly #around: Surroundings
  #person: Screen['person'] = 'guest'

  constructor(page: Page, around: Surroundings) {
    this.page = page
    this.rest = watchWork(page, around.onProgress)
    this.#around = around
  }

  async enterAddress(address: string): Promise<void> {
    await ifOnline(this.page.goto(`${this.#around.url}#${address}`, { waitUntil: 'domcontentloaded' }))
  }

  async visit(place: Place): Promise<void> {
    await this.#evaluate(() => void (window.name = ''))
    if (place !== 'project' && place !== 'draft') return this.#goTo(ADDRESSES[place])
    const { address, create } = LISTS[place]
    await this.#goTo(address)
    await this.rest()
    const list = this.page.locator('[aria-labelledby=projects]')
    if ((await list.getByRole('link').count()) > 0) await list.getByRole('link').first().click()
    else if (await list.getByText('None yet').isVisible()) await this.#button(create).click()
  }

  back(): Promise<void> {
    return this.#evaluate(() => void (navigation.canGoBack && history.back()))
  }

  async reload(): Promise<void> {
    await ifOnline(this.page.reload({ waitUntil: 'domcontentloaded' }))
  }

  async close(isCrash: boolean): Promise<void> {
    const { page } = this
    // All of Chromium's own error pages share one process.
    if (isCrash && page.url().startsWith('http')) await Promise.race([page.waitForEvent('crash'), crash(page)])
    const closed = page.waitForEvent('close')
    await Promise.race([closed, page.close({ runBeforeUnload: !isCrash }).then(() => closed)])
  }

  async type(words: string): Promise<void> {
    await this.#expectEditor()
    const { page } = this
    await codeArea(page).click()
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.insertText(`\n# ${words}`)
    const { text, lock } = await this.#read()
    if (!text?.includes(words) && lock === 'reading') throw new Missed()
    await code(page).getByText(words).waitFor()
  }

  async press(button: Button, clicks: 1 | 2): Promise<void> {
    const { page } = this
    await this.#prepare(button)
    const control = await this.#find(await page.evaluateHandle((name) => eyes.find(name), button))
    // A project and a sitting need their labs, and go on needing them after a reload.
    if (['check', 'solve', 'run'].includes(button)) await page.evaluate(() => hooks.admitSandbox())
    if (button === 'run' && page.url().includes('#/sitting/'))
      await page.evaluate(() => void (window.name = location.hash))
    else if (button === 'rewind') await this.#rewind()
    else if ((await control.evaluate(({ tagName }) => tagName)) !== 'H1') await this.#click(control, clicks)
  }

  async send(words: string, token: string): Promise<void> {
    const { page } = this
    if (!(await this.#read()).isLabUp) throw new Missed()
    await this.#showRequests()
    const form = page.getByRole('form', { name: 'Request' })
    if (!(await form.isVisible())) await this.#button('Edit the request').click()
    await form.getByLabel('Method').selectOption('POST')
    await form.getByLabel('Body').fill(JSON.stringify({ name: words }))
    const headers = form.getByLabel('One per line')
    if (!(await headers.isVisible())) await form.locator('summary').click()
    await headers.fill(`Authorization: Bearer ${token}`)
    const send = form.getByRole('button', { name: 'Send', exact: true })
    if (await send.isDisabled()) throw new Missed()
    await send.click()
  }

  async share(): Promise<string> {
    const { page } = this
    await this.#button('Share').click()
    // Without a network, the dialog may not load.
    const dialog = page.locator('[data-modal]:focus-within')
    await dialog.or(page.getByText('The dialog did not load')).first().waitFor()
    await this.rest()
    const field = page.getByRole('textbox', { name: 'Link', exact: true })
    const link = (await field.isVisible()) ? await field.inputValue() : ''
    await page.keyboard.press('Escape')
    await page.locator('[data-modal]').waitFor({ state: 'hidden' })
    return link && JSON.stringify(readLink(link.split(`#${LINK_PATH}`)[1]!))
  }

  async signIn(learner: Learner, isShared: boolean): Promise<void> {
    const { page } = this
    await this.visit('account')
    await this.rest()
    // After an update of the site, the page asks for a reload.
    if (!(await page.getByLabel('Username').isVisible())) await this.reload()
    await this.rest()
    // Another tab has signed in meanwhile.
    if (!(await page.getByLabel('Username').isVisible())) throw new Missed()
    await page.getByLabel('This is a shared computer').setChecked(isShared)
    await page.getByLabel('Username').fill(this.#around.site.accounts[learner]!.username)
    await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
    await Promise.all([page.waitForEvent('domcontentloaded'), page.keyboard.press('Enter')])
    await this.rest()
  }

  async look(): Promise<Screen> {
    await this.#around.bringToFront(this)
    return this.#read()
  }

  /** Runs in the page, unless the browser shows its own error instead. */
  async #evaluate(work: () => void): Promise<void> {
    if (this.page.url().startsWith('http')) await despiteRestart(this.page, () => this.page.evaluate(work))
  }

  async #read(): Promise<Screen> {
    const screen = await despiteRestart(this.page, () =>
      this.page.evaluate(async () => {
        // A person sees only what has been drawn.
        await new Promise(requestAnimationFrame)
        if (!('eyes' in window)) return null
        // The page takes two frames to replace a focus that it has lost.
        for (let left = 3; left > 0 && eyes.read()?.hasFocus === false; left--) await new Promise(requestAnimationFrame)
        return eyes.read()
      }),
    )
    this.#person = screen?.person ?? this.#person
    return screen ?? { ...NO_PAGE, person: this.#person }
  }

  #button(name: string) {
    return this.page.getByRole('button', { name, exact: true })
  }

  async #find(handle: JSHandle<HTMLElement | undefined>): Promise<ElementHandle<HTMLElement>> {
    const element = handle.asElement()
    if (element === null) throw new Missed()
    return element as ElementHandle<HTMLElement>
  }

  /** Follows a link if the page has one, and otherwise uses the address, as with a bookmark. */
  async #goTo(address: string): Promise<void> {
    const link = await despiteRestart(this.page, () =>
      this.page.evaluateHandle((to) => ('eyes' in window ? eyes.findLink(to) : undefined), address),
    )
    try {
      await this.#click(await this.#find(link), 1)
    } catch (error) {
      if (!(error instanceof Missed)) throw error
      await this.enterAddress(address)
    }
  }

  async #click(control: ElementHandle<HTMLElement>, clicks: 1 | 2): Promise<void> {
    const { mouse } = this.page
    const spot = await control.evaluate((element) => {
      element.scrollIntoView({ block: 'nearest', behavior: 'instant' })
      const { left, top, width, height } = element.getClientRects()[0] ?? new DOMRect()
      return { x: left + width / 2, y: top + height / 2 }
    })
    await mouse.move(spot.x, spot.y)
    // The page may have moved it, or covered it.
    if (!(await control.evaluate((element, { x, y }) => element.contains(document.elementFromPoint(x, y)), spot)))
      throw new Missed()
    await this.#clickHere(1)
    if (clicks === 1) return
    await this.page.waitForTimeout(DOUBLE_CLICK_MS)
    await this.#clickHere(2)
  }

  async #clickHere(clickCount: number): Promise<void> {
    await Promise.all([this.page.mouse.down({ clickCount }), this.page.mouse.up({ clickCount })])
  }

  async #expectEditor(): Promise<string> {
    const write = this.page.locator('[aria-label=Layout] [aria-pressed=false]', { hasText: 'Write' })
    if (await write.isVisible()) await write.click().then(this.rest)
    const { text, lock } = await this.#read()
    if (text === null || lock === 'reading') throw new Missed()
    return text
  }

  async #prepare(button: Button): Promise<void> {
    const { page } = this
    if (button === 'sign out' || button === 'sign out and erase')
      await page.getByLabel('Erase my work from this browser').setChecked(button !== 'sign out')
    if (button === 'begin' && (await page.getByLabel(/^Seed/).isVisible()))
      await page.getByLabel(/^Seed/).fill(SITTING_SEED)
    if (button !== 'solve') return
    const typed = (await this.#expectEditor()).match(/^# typed.*/gm) ?? []
    const solution = readSolution(this.#around.site, page.url().split('#/lesson/')[1]!)
    await replaceFile(page, [solution, ...typed].join('\n'))
  }

  async #showRequests(): Promise<void> {
    const isShown = await this.page.getByRole('tabpanel', { name: /^Requests/ }).isVisible()
    if (!isShown) await this.page.keyboard.press('Alt+1')
    await openPanel(this.page, 'Requests')
  }

  /** Goes to the start, and from there through the events up to the first request. */
  async #rewind(): Promise<void> {
    const { page } = this
    await page.getByRole('slider', { name: 'Moment of virtual time' }).press('Home')
    const isEarly = page.getByText('No request had been sent at this moment.')
    await isEarly.waitFor()
    do await page.keyboard.press('ArrowRight')
    while (await page.evaluate(() => new Promise(requestAnimationFrame)).then(() => isEarly.isVisible()))
  }
}
