import { sha256 } from '@noble/hashes/sha2.js'
import { concat, toHex } from '../../../lib/bytes.ts'
import { plural } from '../../../lib/plural.ts'
import { ACCEPT, readProjectPage, type IndexFile } from './simple-api.ts'

/** What the client needs of a browser. Cancelling an installation makes `fetch` and `wait` reject with AbortError. */
export interface Network {
  fetch(url: string, init: RequestInit): Promise<Response>
  wait(ms: number): Promise<void>
  /** The wall clock, in ms since 1970. */
  now(): number
  isOnline(): boolean
}

/** The index cannot be used at the moment. The message says why, and what to do. */
export class IndexError extends Error {}
/** No connection could be made. */
export class Unreachable extends IndexError {}

const MAX_PAGE_BYTES = 50e6
/** The seconds before each retry, unless the response says how long to wait. */
const BACKOFF = [1, 2, 4]
/** If the index asks for a longer wait (s), the learner is told to come back later. */
const MAX_WAIT_SECONDS = 20

/** A client of a package index that sends no cookies, credentials or referrer. */
export class IndexClient {
  readonly #url: string
  readonly #network: Network
  readonly #onWait: (step: string) => void

  /** `url` ends with a slash. */
  constructor(url: string, network: Network, onWait: (step: string) => void) {
    this.#url = url
    this.#network = network
    this.#onWait = onWait
  }

  /** Returns the files of a project; null if the index has no such project. */
  async filesOf(name: string): Promise<IndexFile[] | null> {
    const url = `${this.#url}${name}/`
    const response = await this.#get(url, { accept: ACCEPT })
    if (response === null) return null
    const bytes = await this.#bodyOf(response, url, MAX_PAGE_BYTES)
    const type = response.headers.get('content-type') ?? ''
    const files = bytes && readProjectPage(new TextDecoder().decode(bytes), type, response.url || url)
    if (files !== null) return files
    throw new IndexError(`${url} is not a page of a package index (Simple API, version 1). ${TELL}`)
  }

  /** Downloads a file of at most `limit` bytes, and checks its hash. */
  async download(url: string, hash: string, limit: number): Promise<Uint8Array | 'gone' | 'too large' | 'wrong hash'> {
    const response = await this.#get(url, {})
    if (response === null) return 'gone'
    const bytes = await this.#bodyOf(response, url, limit)
    if (bytes === null) return 'too large'
    return toHex(sha256(bytes)) === hash ? bytes : 'wrong hash'
  }

  /** Returns null if there is nothing at the address. */
  async #get(url: string, headers: Record<string, string>): Promise<Response | null> {
    const { host } = new URL(url)
    for (let attempt = 0; ; attempt++) {
      const response = await this.#send(url, headers)
      const { status } = response
      if (response.ok) return response
      void response.body?.cancel().catch(() => {})
      if (status === 404 || status === 410) return null
      if (status === 401 || status === 403)
        throw new IndexError(
          `${host} refused the request (${status}), and this page never signs in to an index. ${TELL}`,
        )
      if (status !== 429 && status < 500) throw new IndexError(`${host} responded with status ${status}. ${TELL}`)
      const asked = this.#retryAfter(response)
      const seconds = asked ?? BACKOFF[attempt] ?? 0
      const trouble = status === 429 ? `${host} is limiting requests (429)` : `${host} is having trouble (${status})`
      if (attempt === BACKOFF.length || seconds > MAX_WAIT_SECONDS)
        throw new IndexError(`${trouble}. Try again in ${plural(Math.max(1, Math.ceil((asked ?? 0) / 60)), 'minute')}.`)
      this.#onWait(`${trouble}. Retrying in ${seconds} s…`)
      await this.#network.wait(seconds * 1000)
    }
  }

  /** In seconds. A page can read this header only if the index lists it in Access-Control-Expose-Headers. */
  #retryAfter(response: Response): number | null {
    const value = response.headers.get('retry-after') ?? ''
    const seconds = /^\d+$/.test(value) ? Number(value) : Math.ceil((Date.parse(value) - this.#network.now()) / 1000)
    return Number.isNaN(seconds) ? null : Math.max(0, seconds)
  }

  async #send(url: string, headers: Record<string, string>): Promise<Response> {
    try {
      return await this.#network.fetch(url, { ...ANONYMOUS, headers })
    } catch (error) {
      // A browser reports a response without CORS headers like a failed connection. A request whose response the page
      // does not ask to read tells the two apart.
      const isBlocked =
        error instanceof TypeError &&
        this.#network.isOnline() &&
        (await this.#network.fetch(url, { ...ANONYMOUS, method: 'HEAD', mode: 'no-cors' }).then(Boolean, () => false))
      if (!isBlocked) throw this.#failure(error, url)
      throw new IndexError(
        `${new URL(url).host} responded, but does not let web pages read the response (it sent no CORS header). ` +
          `Check the package's name, since some indexes leave the header out only of errors. Otherwise, tell whoever runs this site.`,
      )
    }
  }

  /** Returns null, without reading the rest, if the body has more than `limit` bytes. */
  async #bodyOf(response: Response, url: string, limit: number): Promise<Uint8Array | null> {
    const reader = response.body?.getReader()
    const parts: Uint8Array[] = []
    try {
      for (let size = 0; size <= limit; size += parts.at(-1)!.length) {
        const part = await reader?.read()
        if (part === undefined || part.done) return concat(parts)
        parts.push(part.value)
      }
      await reader?.cancel()
      return null
    } catch (error) {
      throw this.#failure(error, url)
    }
  }

  #failure(error: unknown, url: string): unknown {
    if (error instanceof Error && error.name === 'AbortError') return error
    const { host } = new URL(url)
    return new Unreachable(
      this.#network.isOnline()
        ? `${host} cannot be reached. Check your connection.`
        : `You are offline, so ${host} cannot be reached.`,
    )
  }
}

const ANONYMOUS = { credentials: 'omit', referrerPolicy: 'no-referrer' } as const
const TELL = 'Tell whoever runs this site.'
