import { afterEach, describe, expect, it, vi } from 'vitest'
import { isolate } from '../../../../src/page/device/offline/adapters/isolate.ts'
import { withIsolation } from '../../../../src/page/device/offline/adapters/isolation-headers.ts'

const SITE = 'https://owner.example/course/'
const [OPENER, EMBEDDER] = ['cross-origin-opener-policy', 'cross-origin-embedder-policy']

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('[W17] the service worker', () => {
  it.each<[string, RequestDestination, Record<string, string>, (string | null)[]]>([
    ['isolated.html', 'document', {}, ['same-origin', 'require-corp']],
    ['isolated?code=1', 'document', {}, ['same-origin', 'require-corp']],
    ['isolated.html', 'document', { [OPENER]: 'same-origin-allow-popups' }, ['same-origin', 'require-corp']],
    ['isolated.html', 'document', { [EMBEDDER]: 'credentialless' }, ['same-origin', 'credentialless']],
    ['assets/ruff.worker.js', 'worker', {}, [null, 'require-corp']],
  ])('isolates %s (%s, %o)', async (name, destination, headers, expected) => {
    const response = withIsolation({ url: SITE + name, destination }, new Response('text', { headers }))
    expect([response.headers.get(OPENER), response.headers.get(EMBEDDER)]).toEqual(expected)
    expect(await response.text()).toBe('text')
  })

  it.each<[string, RequestDestination, ResponseInit]>([
    ['', 'document', {}],
    ['index.html?from=/isolated.html', 'document', {}],
    ['platform.html', 'iframe', {}],
    ['assets/main.js', 'script', {}],
    ['sandbox/worker.js', '', {}],
    ['isolated.html', 'document', { headers: { [OPENER]: 'same-origin', [EMBEDDER]: 'credentialless' } }],
    ['isolated.html', 'document', { status: 308 }],
    ['isolated.html', 'document', { status: 404 }],
  ])('leaves “%s” alone (%s, %o)', (name, destination, init) => {
    const response = new Response('', init)
    expect(withIsolation({ url: SITE + name, destination }, response)).toBe(response)
  })
})

describe('[W17] a visit to isolated.html', () => {
  const workerIn = (state: string) => Object.assign(new EventTarget(), { state })

  /** Returns a function that loads the page in one tab, and tells what became of it. */
  function tab(registration: object, globals: object = {}) {
    const stored = new Map<string, string>()
    const all = {
      crossOriginIsolated: false,
      top: globalThis,
      self: globalThis,
      document: { getElementById: () => ({}) },
      navigator: { serviceWorker: { register: async () => ({ update() {}, ...registration }) } },
      sessionStorage: {
        getItem: (key: string) => stored.get(key) ?? null,
        setItem: stored.set.bind(stored),
        removeItem: stored.delete.bind(stored),
      },
      ...globals,
    }
    for (const [name, value] of Object.entries(all)) vi.stubGlobal(name, value)
    return (search = '') =>
      new Promise((resolve) => {
        vi.stubGlobal('location', { search, reload: () => resolve('reloads') })
        void isolate().then(() => resolve('stays'))
      })
  }
  const active = { active: workerIn('activated') }

  it('reloads once, even if the browser ignores the headers', async () => {
    const load = tab(active)
    expect([await load(), await load(), await load()]).toEqual(['reloads', 'stays', 'reloads'])
  })

  it.each([
    ['is isolated', { crossOriginIsolated: true }, ''],
    ['is in a frame', { top: {} }, ''],
    ['returns from a sign-in', {}, '?code=1'],
    ['has no service workers', { navigator: {} }, ''],
    ['has no storage', { sessionStorage: undefined }, ''],
  ])('does not reload a page that %s', async (_, globals, search) => {
    expect(await tab(active, globals)(search)).toBe('stays')
  })

  it.each([
    ['activated', 'reloads'],
    ['redundant', 'stays'],
    ['installing', 'stays'],
  ])('waits for a newer worker than the active one; if that ends as %s, the page %s', async (state, outcome) => {
    vi.useFakeTimers()
    const installing = workerIn('installing')
    const settled = vi.fn()
    void tab({ ...active, installing })().then(settled)
    await vi.advanceTimersByTimeAsync(59_000)
    expect(settled).not.toHaveBeenCalled()
    Object.assign(installing, { state }).dispatchEvent(new Event('statechange'))
    await vi.advanceTimersByTimeAsync(1000)
    expect(settled).toHaveBeenCalledExactlyOnceWith(outcome)
  })
})
