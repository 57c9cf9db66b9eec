import { spawn, type ChildProcess } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { CHROMIUM_FLAGS, ensureChromium } from '../../src/cli/browser/chromium.ts'
import { haveUsualControls } from '../../tests/browser/calm-start.ts'

/** Leaves out what is no part of a tab: extensions, and the pages with which Chromium draws its address bar. */
const ONLY_THE_TAB = [
  '--disable-extensions',
  '--disable-component-extensions-with-background-pages',
  '--disable-field-trial-config',
  '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,AimEnabled,LensOverlay,MediaRouter,OptimizationHints',
]

interface Reply {
  id?: number
  method?: string
  params?: unknown
  result?: unknown
  error?: { message: string }
}

interface Evaluated<T> {
  result: { value: T }
  exceptionDetails?: { text: string; exception?: { description?: string } }
}

/**
 * A Chromium with one tab, for measuring memory. Playwright attaches to every worker and records all downloads, which
 * takes hundreds of megabytes. This only evaluates scripts in the page.
 */
export class BareTab {
  readonly #browser: ChildProcess
  readonly #profile: string
  readonly #waiting = new Map<number, PromiseWithResolvers<unknown>>()
  readonly #events = new EventEmitter()
  #session: string | undefined
  #lastId = 0

  private constructor() {
    this.#profile = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-profile-'))
    const flags = [
      '--headless',
      '--remote-debugging-pipe',
      '--window-size=1280,860',
      `--user-data-dir=${this.#profile}`,
    ]
    this.#browser = spawn(ensureChromium(), [...CHROMIUM_FLAGS, ...ONLY_THE_TAB, ...flags, 'about:blank'], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
      detached: true,
    })
    let rest = ''
    ;(this.#browser.stdio[4] as Readable).setEncoding('utf8').on('data', (chunk: string) => {
      const messages = (rest + chunk).split('\0')
      rest = messages.pop()!
      for (const message of messages) this.#receive(JSON.parse(message) as Reply)
    })
    this.#browser.once('exit', () => this.#failAll('Chromium has ended'))
  }

  /** `gigabytes`: the memory that the device reports to pages. `cores`: the same, if not the machine's own. */
  static async open(gigabytes: number, cores?: number): Promise<BareTab> {
    const tab = new BareTab()
    const { targetInfos } = await tab.#send<{ targetInfos: { type: string; targetId: string }[] }>('Target.getTargets')
    const { targetId } = targetInfos.find(({ type }) => type === 'page')!
    const { sessionId } = await tab.#send<{ sessionId: string }>('Target.attachToTarget', { targetId, flatten: true })
    tab.#session = sessionId
    await tab.#send('Page.enable')
    await tab.#send('Page.addScriptToEvaluateOnNewDocument', {
      source: `Object.defineProperty(Navigator.prototype, 'deviceMemory', { get: () => ${gigabytes} })`,
    })
    if (cores) await tab.#send('Emulation.setHardwareConcurrencyOverride', { hardwareConcurrency: cores })
    await tab.#send('Page.addScriptToEvaluateOnNewDocument', { source: `(${String(haveUsualControls)})()` })
    await tab.#send('Emulation.setFocusEmulationEnabled', { enabled: true })
    return tab
  }

  /** The id of Chromium's first process, from which all others descend. */
  get pid(): number {
    return this.#browser.pid!
  }

  /** The id of the page's own process. A trace names the process of each mark. */
  async findPageProcess(): Promise<number> {
    const traced: { name: string; pid: number }[] = []
    const collect = ({ value }: { value: typeof traced }): number => traced.push(...value)
    this.#events.on('Tracing.dataCollected', collect)
    await this.#send('Tracing.start', { traceConfig: { includedCategories: ['blink.user_timing'] } })
    await this.evaluate(() => void performance.mark('in the page'))
    await Promise.all([once(this.#events, 'Tracing.tracingComplete'), this.#send('Tracing.end')])
    this.#events.off('Tracing.dataCollected', collect)
    return traced.find(({ name }) => name === 'in the page')!.pid
  }

  /** Resolves when the page's document has been committed. */
  async goto(url: string): Promise<void> {
    await this.#send('Page.navigate', { url })
  }

  /** Runs a function in the page. It can use nothing from its surroundings but its arguments. */
  async evaluate<A extends unknown[], T>(work: (...given: A) => T, ...given: A): Promise<Awaited<T>> {
    const { result, exceptionDetails: thrown } = await this.#send<Evaluated<Awaited<T>>>('Runtime.evaluate', {
      expression: `(${String(work)})(...${JSON.stringify(given)})`,
      awaitPromise: true,
      returnByValue: true,
    })
    if (thrown) throw new Error(thrown.exception?.description ?? thrown.text)
    return result.value
  }

  async type(text: string): Promise<void> {
    await this.#send('Input.insertText', { text })
  }

  async close(): Promise<void> {
    const ended = once(this.#browser, 'exit')
    process.kill(-this.pid, 'SIGKILL')
    await ended
    fs.rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 })
  }

  #send<T>(method: string, params: object = {}): Promise<T> {
    const id = ++this.#lastId
    const reply = Promise.withResolvers<unknown>()
    this.#waiting.set(id, reply)
    ;(this.#browser.stdio[3] as Writable).write(`${JSON.stringify({ id, method, params, sessionId: this.#session })}\0`)
    return reply.promise as Promise<T>
  }

  #receive({ id = 0, method, params, result, error }: Reply): void {
    if (method) this.#events.emit(method, params)
    if (method === 'Inspector.targetCrashed') this.#failAll('the tab has crashed')
    if (error) this.#waiting.get(id)?.reject(new Error(error.message))
    else this.#waiting.get(id)?.resolve(result)
    this.#waiting.delete(id)
  }

  #failAll(reason: string): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(reason))
    this.#waiting.clear()
  }
}
