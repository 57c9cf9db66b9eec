import { parseCookieDate } from './cookie-date.ts'

interface Cookie {
  name: string
  value: string
  path: string
  httpOnly: boolean
  /** In ms since 1970; Infinity for a session cookie. */
  expires: number
}

/** The cookies of the lab's hosts (RFC 6265). They last until they expire, and at most as long as the preview. */
export class CookieJar {
  readonly #hosts = new Map<string, Cookie[]>()
  readonly #now: () => number

  /** `now` returns the lab's date in ms since 1970, because that is the clock by which services write `Expires`. */
  constructor(now: () => number) {
    this.#now = now
  }

  /** Stores a cookie from a Set-Cookie header or from a page's script (`byScript`). */
  set(url: string, text: string, byScript = false): void {
    const { hostname, pathname } = new URL(url)
    const [pair = '', ...attributes] = text.split(';').map((part) => part.trim())
    const at = pair.indexOf('=')
    if (at < 1) return
    const value = (name: string) =>
      attributes.findLast((attribute) => attribute.toLowerCase().startsWith(`${name}=`))?.slice(name.length + 1)
    const given = value('path')
    const cookie = {
      name: pair.slice(0, at),
      value: pair.slice(at + 1),
      httpOnly: attributes.some((attribute) => /^httponly$/i.test(attribute)),
      path: given?.startsWith('/') ? given : pathname.slice(0, Math.max(1, pathname.lastIndexOf('/'))),
      expires: expiryOf(value('max-age'), value('expires'), this.#now()),
    }
    const before = this.#unexpired(hostname)
    const same = (one: Cookie) => one.name === cookie.name && one.path === cookie.path
    if (byScript && (cookie.httpOnly || before.some((cookie) => same(cookie) && cookie.httpOnly))) return
    const gone = cookie.expires <= this.#now()
    this.#hosts.set(
      hostname,
      [...before.filter((cookie) => !same(cookie)), ...(gone ? [] : [cookie])].slice(-MAX_COOKIES),
    )
  }

  /** Stores all cookies that a response sets. */
  take(url: string, headers: readonly [string, string][]): void {
    for (const [name, value] of headers) if (name.toLowerCase() === 'set-cookie') this.set(url, value)
  }

  /**
   * Returns the Cookie header for a request to that address. With `visible`, it has only the cookies that scripts may
   * read.
   */
  header(url: string, visible = false): string {
    const { hostname, pathname } = new URL(url)
    const within = (path: string) => pathname === path || pathname.startsWith(path.endsWith('/') ? path : `${path}/`)
    return this.#unexpired(hostname)
      .filter(({ path, httpOnly }) => within(path) && !(visible && httpOnly))
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ')
  }

  /** Returns a host's cookies, after evicting those that have expired. */
  #unexpired(hostname: string): Cookie[] {
    const now = this.#now()
    const cookies = (this.#hosts.get(hostname) ?? []).filter(({ expires }) => expires > now)
    this.#hosts.set(hostname, cookies)
    return cookies
  }
}

/** `Max-Age` takes precedence over `Expires`, and an invalid attribute is ignored (RFC 6265, 5.3). */
function expiryOf(maxAge: string | undefined, expires: string | undefined, now: number): number {
  if (maxAge !== undefined && /^\s*-?\d+$/.test(maxAge)) return now + Number(maxAge) * 1000
  return parseCookieDate(expires ?? '') ?? Infinity
}

/** The limit for each host, as in browsers. */
const MAX_COOKIES = 180
