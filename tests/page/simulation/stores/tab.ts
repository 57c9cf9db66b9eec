import { nextUint32 } from '../../../../src/lib/random.ts'
import type { Session } from '../../../../src/page/shared/stores/school/client.ts'
import type { Button, Learner, Place, Screen, Tab } from '../browser.ts'
import { loadPage } from './bundle.ts'
import type { Computer, Frame } from './computer.ts'
import type { Page } from './page.ts'
import type { Site } from './site.ts'

/** What a tab needs of its browser. */
export interface Host {
  computer: Computer
  isSchool: boolean
  site(): Site
  tabs: Set<StoresTab>
  createSession(learner: Learner, isShared: boolean): Promise<Session>
}

const LOADING: Screen = {
  ...{ place: null, person: 'guest', text: null, lock: 'editing', save: 'saved', buttons: [], isLabUp: false },
  ...{ question: null, hasPassed: false, clock: null, unfinished: null, isBroken: false, hasFocus: true },
}

export class StoresTab implements Tab {
  readonly session = new Map<string, string>()
  readonly #host: Host
  readonly #history: Place[] = ['home']
  #frame!: Frame
  #unload = (): void => {}
  page: Page | null = null

  constructor(host: Host) {
    this.#host = host
    this.#load(false)
  }

  visit(place: Place): Promise<void> {
    this.#history.push(place)
    return this.#do((page) => page.show(place))
  }

  async back(): Promise<void> {
    if (this.#history.length === 1) return
    this.#history.pop()
    await this.#do((page) => page.show(this.#history.at(-1)!))
  }

  async reload(): Promise<void> {
    await this.#leave(false)
    this.#load(false)
    await this.#workBriefly()
  }

  async close(isCrash: boolean): Promise<void> {
    await this.#leave(isCrash)
    this.#host.tabs.delete(this)
  }

  type = (words: string) => this.#do((page) => page.type(words))
  send = (words: string, token: string) => this.#do((page) => page.send(words, token))

  /** A button that has replaced another gets no second click in the page, so only the same one is pressed again. */
  async press(button: Button, clicks: 1 | 2): Promise<void> {
    for (let left = button === 'answer' ? 1 : clicks; left > 0; left--) await this.#do((page) => page.press(button))
  }

  async share(): Promise<string> {
    const link = this.page!.share()
    await this.#host.computer.pass(100)
    return link
  }

  async signIn(learner: Learner, isShared: boolean): Promise<void> {
    const session = await this.#host.createSession(learner, isShared)
    await this.#do((page) => page.signIn(session))
  }

  async look(): Promise<Screen> {
    for (const tab of this.#host.tabs) tab.#setHidden(tab !== this)
    const screen = this.page?.look() ?? LOADING
    const asks = !this.#frame.window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
    return asks ? { ...screen, save: 'unsaved' } : screen
  }

  announce(event: string): void {
    this.#frame.window.dispatchEvent(new Event(event))
  }

  get isHidden(): boolean {
    return this.#frame.document.hidden
  }

  #setHidden(hidden: boolean): void {
    if (this.isHidden === hidden) return
    this.#frame.document.hidden = hidden
    this.#frame.document.dispatchEvent(new Event('visibilitychange'))
    if (!hidden) this.announce('focus')
  }

  async #do(action: (page: Page) => unknown): Promise<void> {
    if (this.page) void action(this.page)
    await this.#workBriefly()
  }

  /** The next step may come in the middle of a transaction. */
  #workBriefly(): Promise<void> {
    const { computer } = this.#host
    return computer.work(nextUint32(computer.random) % 24)
  }

  async #leave(isCrash: boolean): Promise<void> {
    if (!isCrash) {
      this.#setHidden(true)
      this.announce('pagehide')
      await this.#workBriefly()
    }
    this.#unload()
  }

  #load(hidden: boolean): void {
    const { computer, isSchool, site } = this.#host
    const life = new AbortController()
    this.#unload = () => life.abort()
    this.page = null
    const restart = (): void => {
      if (life.signal.aborted) return
      this.announce('pagehide')
      life.abort()
      this.#load(this.isHidden)
    }
    const document = Object.assign(new EventTarget(), { hidden })
    this.#frame = {
      ...{ gone: life.signal, window: new EventTarget(), document, session: this.session },
      // As in a browser, the page runs on for a moment.
      reload: () => void setImmediate(restart),
      replaceState: () => void this.#history.splice(-1, 1, 'home'),
    }
    void loadPage({ ...computer.createGlobals(this.#frame), SITE: site() })
      .start(isSchool)
      .then((page) => (life.signal.aborted ? undefined : (this.page = page).show(this.#history.at(-1)!)))
  }
}
