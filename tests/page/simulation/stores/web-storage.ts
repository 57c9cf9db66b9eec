interface Conditions {
  gone: AbortSignal
  isFull?: () => boolean
  onChange?: () => void
}

/** A page's view of `items`. It changes nothing once the page is gone, and a full storage takes nothing that is longer. */
export function createWebStorage(items: Map<string, string>, { gone, isFull, onChange }: Conditions) {
  function change(action: () => unknown): void {
    if (gone.aborted) return
    action()
    onChange?.()
  }
  const methods = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, text: string): void {
      if (isFull?.() && text.length > (items.get(key)?.length ?? -1)) throw new DOMException('', 'QuotaExceededError')
      if (text !== items.get(key)) change(() => items.set(key, text))
    },
    removeItem: (key: string): void => void (items.has(key) && change(() => items.delete(key))),
    clear: () => change(() => items.clear()),
  }
  // The keys are its own properties too.
  return new Proxy(methods, {
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  })
}
