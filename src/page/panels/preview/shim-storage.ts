import type { ShimContext } from './shim.ts'

/** A site's storage in the preview. It lasts as long as the preview. */
export interface SiteStorage {
  local: Record<string, string>
  session: Record<string, string>
  cookie: string
}

/**
 * Provides localStorage, sessionStorage and document.cookie, which an opaque origin lacks. Like the shim, it is passed
 * to the frame as source text.
 */
export function shimStorage({ post, hear }: ShimContext, kept: SiteStorage): void {
  const storage = (area: 'local' | 'session') => {
    const items = new Map(Object.entries(kept[area]))
    const changed = () => post({ type: 'keep', area, items: Object.fromEntries(items) })
    const methods = {
      getItem: (key: string) => items.get(String(key)) ?? null,
      setItem(key: string, value: string) {
        items.set(String(key), String(value))
        changed()
      },
      removeItem(key: string) {
        if (items.delete(String(key))) changed()
      },
      clear() {
        items.clear()
        changed()
      },
      key: (index: number) => [...items.keys()][index] ?? null,
    }
    return new Proxy({} as Record<string, unknown>, {
      get: (_, key) =>
        typeof key === 'symbol'
          ? undefined
          : key === 'length'
            ? items.size
            : Object.hasOwn(methods, key)
              ? methods[key as keyof typeof methods]
              : items.get(key),
      set: (_, key, value) => {
        methods.setItem(String(key), value)
        return true
      },
      deleteProperty: (_, key) => {
        methods.removeItem(String(key))
        return true
      },
      has: (_, key) => items.has(String(key)) || Object.hasOwn(methods, key) || key === 'length',
      ownKeys: () => [...items.keys()],
      getOwnPropertyDescriptor: (_, key) =>
        items.has(String(key))
          ? { value: items.get(String(key)), writable: true, enumerable: true, configurable: true }
          : undefined,
    })
  }
  for (const area of ['local', 'session'] as const) {
    const record = storage(area)
    Object.defineProperty(window, `${area}Storage`, { get: () => record, configurable: true })
  }

  // Cookies that the services set arrive as messages. Those that the page itself sets must be visible at once.
  let cookies = kept.cookie
  hear((message) => {
    if (message.kind === 'cookie') cookies = message['text'] as string
  })
  Object.defineProperty(document, 'cookie', {
    get: () => cookies,
    set(text: string) {
      const [pair = '', ...attributes] = String(text)
        .split(';')
        .map((part) => part.trim())
      const name = pair.split('=')[0]!
      const valueOf = (key: string) =>
        attributes.findLast((attribute) => attribute.toLowerCase().startsWith(`${key}=`))?.slice(key.length + 1) ?? ''
      // A script computes `expires` by the real clock, but the jar keeps the lab's time, so the jar gets a lifetime.
      const seconds = /^\s*-?\d+$/.test(valueOf('max-age'))
        ? Number(valueOf('max-age'))
        : Math.ceil((Date.parse(valueOf('expires')) - Date.now()) / 1000)
      const gone = seconds <= 0
      const others = cookies.split('; ').filter((one) => one !== '' && one.split('=')[0] !== name)
      cookies = (gone ? others : [...others, pair]).join('; ')
      post({ type: 'cookie', text: Number.isNaN(seconds) ? String(text) : `${text}; Max-Age=${seconds}` })
    },
  })
}
