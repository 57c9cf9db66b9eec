import type { Page } from '@playwright/test'
import type { Stored } from '../../page/simulation/browser.ts'

/** These functions take a blank page of the site's origin, so that they disturb none of the person's tabs. */

const BALLAST = 'ballast'

/** Returns the contents of localStorage and IndexedDB, without binary data. */
export async function readStorage(blank: Page): Promise<Stored> {
  const json = await blank.evaluate(async (ballast) => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T | null>((resolve) => {
        request.addEventListener('success', () => resolve(request.result))
        request.addEventListener('error', () => resolve(null))
      })
    async function readDatabase(name: string): Promise<Stored> {
      const opening = indexedDB.open(name)
      // The page has deleted it meanwhile.
      opening.addEventListener('upgradeneeded', () => opening.transaction!.abort())
      const database = await done(opening)
      if (database === null) return []
      const tables = [...database.objectStoreNames].map(async (table): Promise<Stored> => {
        const rows = await done(database.transaction(table).objectStore(table).getAll())
        return (rows ?? []).map((row) => [`${name}/${table}`, row])
      })
      database.close()
      return [[name, null], ...(await Promise.all(tables)).flat()]
    }
    const names = (await indexedDB.databases()).map(({ name }) => name!).filter((name) => name !== ballast)
    const records = (await Promise.all(names.map(readDatabase))).flat()
    const keys = Object.keys(localStorage).filter((key) => !key.startsWith(ballast))
    const stored = [...keys.map((key) => [key, localStorage.getItem(key)]), ...records]
    return JSON.stringify(stored, (_, value: unknown) => (ArrayBuffer.isView(value) ? null : value))
  }, BALLAST)
  return JSON.parse(json) as Stored
}

/** Leaves the origin no quota, and fills localStorage, which has a limit of its own. Returns a function that undoes it. */
export async function fillStorage(blank: Page): Promise<() => Promise<void>> {
  const session = await blank.context().newCDPSession(blank)
  const { origin } = new URL(blank.url())
  await blank.evaluate(openBallast, BALLAST)
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
  await blank.evaluate(overflow, BALLAST)
  return async () => {
    await session.send('Storage.overrideQuotaForOrigin', { origin })
    await blank.evaluate((ballast) => {
      for (const key of Object.keys(localStorage)) if (key.startsWith(ballast)) localStorage.removeItem(key)
    }, BALLAST)
  }
}

const openBallast = (ballast: string): Promise<void> =>
  new Promise((resolve) => {
    const opening = indexedDB.open(ballast)
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore(ballast))
    opening.addEventListener('success', () => resolve(void Object.assign(window, { [ballast]: opening.result })))
  })

async function overflow(ballast: string): Promise<void> {
  for (let size = 2 ** 22, count = 0; size >= 1; count++)
    try {
      localStorage.setItem(`${ballast}${count}`, 'x'.repeat(size))
    } catch {
      size /= 2
    }
  // Chromium remembers for 30 s how much room IndexedDB had, unless a transaction needs more. This blob shares its bytes.
  const repeated = (part: Blob) => new Blob(Array.from({ length: 256 }, () => part))
  const transaction = (Reflect.get(window, ballast) as IDBDatabase).transaction(ballast, 'readwrite')
  transaction.objectStore(ballast).put(repeated(repeated(new Blob([new Uint8Array(2 ** 20)]))), 0)
  await new Promise((resolve) => {
    transaction.addEventListener('abort', resolve)
  })
  if (transaction.error?.name !== 'QuotaExceededError') throw new Error(`The storage is not full: ${transaction.error}`)
}
