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
