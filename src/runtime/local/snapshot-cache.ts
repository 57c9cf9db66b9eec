import { openDB, type IDBPDatabase } from 'idb'
import type { ImageManifest } from '../../process/image.ts'

/**
 * Stores a snapshot that this browser made because the shipped one did not fit its engine. It is valid until the image
 * or the browser changes. Without storage it is made again on each visit.
 */
const STORE = 'snapshots'

const database = (): Promise<IDBPDatabase> =>
  openDB('faultline-sandbox', 1, {
    upgrade(db) {
      db.createObjectStore(STORE)
    },
  })

const keyOf = (manifest: ImageManifest): string =>
  [manifest.format, ...manifest.files.map((file) => file.sha256.slice(0, 8)), navigator.userAgent].join(' ')

export async function loadCachedSnapshot(manifest: ImageManifest): Promise<Blob | null> {
  try {
    const db = await database()
    const found: unknown = await db.get(STORE, keyOf(manifest))
    db.close()
    return found instanceof Blob ? found : null
  } catch {
    return null
  }
}

export async function cacheSnapshot(manifest: ImageManifest, bytes: Uint8Array): Promise<void> {
  try {
    const db = await database()
    await db.clear(STORE)
    await db.put(STORE, new Blob([bytes as BlobPart]), keyOf(manifest))
    db.close()
  } catch {
    // Storage is full or blocked, so the next visit has to make the snapshot again.
  }
}
