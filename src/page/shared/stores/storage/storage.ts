import { parseJson } from '../../../../lib/parse-json.ts'

export const SETTINGS_KEY = 'faultline:settings'

let sealed = (): boolean => false

/** [SC183] While `condition` holds, this page stores nothing. It is asked each time, because a tab may miss any event. */
export const sealStorageWhen = (condition: () => boolean): void => void (sealed = condition)
export const isStorageSealed = (): boolean => sealed()

/**
 * Returns undefined if localStorage is blocked: then even reading the property throws. The page works without a
 * journal.
 */
export const tryWebStorage = <T>(action: (storage: Storage) => T): T | undefined =>
  sealed() ? undefined : tryUnsealed(action)

/** The same for the code that signs out and erases. */
export function tryUnsealed<T>(action: (storage: Storage) => T): T | undefined {
  try {
    return action(window.localStorage)
  } catch {
    return undefined
  }
}

export function readJson(key: string): unknown {
  const text = tryWebStorage((storage) => storage.getItem(key))
  if (text === undefined || text === null) return undefined
  return parseJson(text)
}

/** Returns false if the browser refuses. */
export const writeJson = (key: string, value: unknown): boolean =>
  tryWebStorage((storage) => storage.setItem(key, JSON.stringify(value)) ?? true) ?? false
