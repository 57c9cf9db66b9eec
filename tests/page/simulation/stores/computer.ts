import { hash } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import * as fake from 'fake-indexeddb'
import { nextUint32, seedStream, type RngState } from '../../../../src/lib/random.ts'
import { Databases } from './databases.ts'
import { createWebStorage } from './web-storage.ts'

interface Timer {
  at: number
  action(): void
  gone: AbortSignal
}

type Respond = (path: string, init: RequestInit) => Promise<Response>

/** What a page has of its tab. `gone` aborts when the page is unloaded. */
export interface Frame {
  gone: AbortSignal
  window: EventTarget
  document: EventTarget & { hidden: boolean }
  session: Map<string, string>
  reload(this: void): void
  replaceState(this: void): void
}

/** After so many turns without a transaction or a message, the pages have nothing left to do. */
const QUIET_TURNS = 8

/** What the tabs of one browser share: the time, the storage, the network and each other's messages. */
export class Computer {
  /** Noon in this time zone. */
  now = new Date(2027, 0, 4, 12).getTime()
  isOffline = false
  readonly databases = new Databases()
  readonly local = new Map<string, string>()
  readonly random: RngState
  readonly #respond: Respond
  readonly #timers = new Set<Timer>()
  readonly #channels = new Set<EventTarget & { name: string }>()
  readonly #requests: (() => Promise<void>)[] = []
  #quiet = 0

  constructor(seed: number, respond: Respond) {
    this.random = seedStream(seed, 'computer')
    this.#respond = respond
  }

  /** Lets the pages work for some turns of the event loop, or until they are idle, while no time passes. */
  async work(turns = Infinity): Promise<void> {
    for (this.#quiet = 0; turns > 0; turns--) {
      await nextTurn()
      if (this.databases.isBusy) this.#quiet = 0
      else if (++this.#quiet < QUIET_TURNS) continue
      else if (this.#requests.length === 0) return
      else await this.#requests.shift()!()
    }
  }

  async pass(ms: number): Promise<void> {
    const end = this.now + ms
    for (;;) {
      await this.work()
      const next = Math.min(...[...this.#timers].map(({ at }) => at))
      this.now = Math.max(this.now, Math.min(next, end))
      if (next > end) return
      for (const timer of [...this.#timers].filter(({ at }) => at <= this.now))
        if (this.#timers.delete(timer) && !timer.gone.aborted) timer.action()
    }
  }

  createGlobals({ gone, window, document, session, reload, replaceState }: Frame): Record<string, unknown> {
    const { default: _default, forceCloseDatabase: _force, ...classes } = fake
    const now = () => this.now
    const Channel = this.#channelClass(gone)
    const ofStorage = new Channel('storage events')
    ofStorage.addEventListener('message', () => window.dispatchEvent(new Event('storage')))
    const tell = ofStorage.postMessage.bind(ofStorage)
    const globals = {
      ...classes,
      indexedDB: this.databases.openFor(gone),
      localStorage: createWebStorage(this.local, {
        gone,
        isFull: () => this.databases.isFull,
        onChange: () => tell(null),
      }),
      sessionStorage: createWebStorage(session, { gone }),
      BroadcastChannel: Channel,
      document: Object.assign(document, { baseURI: 'https://school.example/', querySelector: () => null }),
      location: { search: '', hash: '', pathname: '/', origin: 'https://school.example', reload },
      history: { replaceState },
      navigator: { userAgent: 'Chrome/', language: 'en-GB' },
      addEventListener: window.addEventListener.bind(window),
      removeEventListener: window.removeEventListener.bind(window),
      setTimeout: (action: (...given: unknown[]) => void, ms = 0, ...given: unknown[]): Timer => {
        const timer = { at: this.now + ms, action: () => action(...given), gone }
        this.#timers.add(timer)
        return timer
      },
      clearTimeout: (timer: Timer) => this.#timers.delete(timer),
      Date: new Proxy(Date, {
        construct: (_, given: [number]) => new Date(...(given.length > 0 ? given : ([now()] as const))),
        get: (_, key) => (key === 'now' ? now : Reflect.get(Date, key)),
      }),
      crypto: {
        getRandomValues: (array: Uint8Array) => array.map(() => nextUint32(this.random)),
        subtle: {
          digest: async (_name: string, data: Uint8Array) => new Uint8Array(hash('sha256', data, 'buffer')).buffer,
        },
      },
      fetch: (path: string, init: RequestInit) => this.#fetch(path, init, gone),
    }
    return { ...globals, window: globals }
  }

  /** The school answers one request at a time, while the pages are idle, so that its speed decides nothing. */
  #fetch(path: string, init: RequestInit, gone: AbortSignal): Promise<Response> {
    return new Promise((resolve, reject) => {
      if (gone.aborted) return
      this.#requests.push(async () => {
        this.#quiet = 0
        if (this.isOffline) return reject(new TypeError('Failed to fetch'))
        const response = await this.#respond(path, init)
        const body = await response.text()
        if (!gone.aborted) resolve(new Response(body || null, response))
      })
    })
  }

  #channelClass(gone: AbortSignal) {
    const channels = this.#channels
    const wake = () => (this.#quiet = 0)
    return class extends EventTarget {
      readonly name: string
      onmessage: ((event: Event) => void) | null = null
      constructor(name: string) {
        super()
        this.name = name
        this.addEventListener('message', (event) => this.onmessage?.(event))
        if (!gone.aborted) channels.add(this)
        gone.addEventListener('abort', () => this.close())
      }
      postMessage(message: unknown): void {
        if (!channels.has(this)) return
        wake()
        const data = structuredClone(message)
        for (const other of channels)
          if (other !== this && other.name === this.name)
            setImmediate(() => channels.has(other) && other.dispatchEvent(new MessageEvent('message', { data })))
      }
      close(): void {
        channels.delete(this)
      }
    }
  }
}
