import type { Page } from 'playwright-core'

/** The moment (virtual ns) and the size of a sitting's checkpoint in this page's storage; null if there is none. */
export function storedCheckpoint(page: Page, sitting: string): Promise<{ now: number; bytes: number } | null> {
  return page.evaluate(async (key) => {
    const name = 'faultline-checkpoints'
    // Opening it would create it.
    if (!(await indexedDB.databases()).some((database) => database.name === name)) return null
    const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error)
      })
    const db = await resultOf(indexedDB.open(name))
    const transaction = db.transaction(['heads', 'parts'])
    const [found, parts] = await Promise.all([
      resultOf<{ head: { saved: { now: number } } } | undefined>(transaction.objectStore('heads').get(key)),
      resultOf<Blob[]>(transaction.objectStore('parts').getAll()),
    ])
    db.close()
    return found ? { now: found.head.saved.now, bytes: parts.reduce((sum, { size }) => sum + size, 0) } : null
  }, sitting)
}
