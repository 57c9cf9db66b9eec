export const SETTINGS_KEY = 'faultline:settings'

/**
 * Returns undefined if localStorage is blocked: then even reading the property throws. The page works without a
 * journal.
 */
export function tryWebStorage<T>(action: (storage: Storage) => T): T | undefined {
  try {
    return action(window.localStorage)
  } catch {
    return undefined
  }
}

export function readJson(key: string): unknown {
  const text = tryWebStorage((storage) => storage.getItem(key))
  if (text === undefined || text === null) return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Returns false if the browser refuses. */
export const writeJson = (key: string, value: unknown): boolean =>
  tryWebStorage((storage) => storage.setItem(key, JSON.stringify(value)) ?? true) ?? false
