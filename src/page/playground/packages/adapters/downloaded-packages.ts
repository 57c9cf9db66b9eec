import { openDB, type DBSchema, type IDBPDatabase } from 'idb'
import type { DownloadedPackage } from '../../../../lab/packages/site.ts'

/**
 * The packages that this browser has downloaded, for all projects. A key names its content, so rows never change. It is
 * only a cache: a project's lock says how to get each package again.
 */
interface Tables extends DBSchema {
  packages: { key: string; value: DownloadedPackage }
  archives: { key: string; value: Uint8Array }
}

/** What this page has downloaded or read. It stands in for the database if the browser blocks that. */
const known = new Map<string, DownloadedPackage>()
const archives = new Map<string, Uint8Array>()

async function using<T>(action: (db: IDBPDatabase<Tables>) => Promise<T>): Promise<T> {
  const db = await openDB<Tables>('faultline-packages', 1, {
    upgrade(created) {
      created.createObjectStore('packages', { keyPath: 'key' })
      created.createObjectStore('archives')
    },
  })
  return action(db).finally(() => db.close())
}

export async function listDownloaded(): Promise<DownloadedPackage[]> {
  const stored = await using((db) => db.getAll('packages')).catch(() => [])
  return [...new Map([...stored.map((one) => [one.key, one] as const), ...known]).values()]
}

export async function downloadedArchive(key: string): Promise<Uint8Array> {
  const archive = archives.get(key) ?? (await using((db) => db.get('archives', key)))
  if (archive === undefined)
    throw new Error(`The browser has deleted the package ${key}. Reload the page to install it again.`)
  archives.set(key, archive)
  return archive
}

/** Resolves to false if the browser refuses to store the package. */
export function keepDownloaded(
  { name, version, sha256, key, requires }: DownloadedPackage,
  archive: Uint8Array,
): Promise<boolean> {
  const about = { name, version, sha256, key, requires }
  known.set(key, about)
  archives.set(key, archive)
  return using((db) => {
    const transaction = db.transaction(['packages', 'archives'], 'readwrite')
    return Promise.all([
      transaction.objectStore('packages').put(about),
      transaction.objectStore('archives').put(archive, key),
      transaction.done,
    ])
  }).then(
    () => true,
    () => false,
  )
}
