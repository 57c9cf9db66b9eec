import type { IDBPDatabase, OpenDBCallbacks } from 'idb'

export type Handlers<Tables> = Pick<OpenDBCallbacks<Tables>, 'blocking' | 'terminated'>

/** `owner`: whose work it is, where several people or courses share the browser's storage. */
export const nameDatabase = (kind: string, owner: string): string => (owner === '' ? kind : `${kind}:${owner}`)

/**
 * Opens a database when it is first used, and again after a failure, so the next save works once the browser has space
 * or permission. `open` passes the handlers on to `openDB`.
 */
export function connectLazily<Tables>(
  open: (handlers: Handlers<Tables>) => Promise<IDBPDatabase<Tables>>,
): () => Promise<IDBPDatabase<Tables>> {
  let opening: Promise<IDBPDatabase<Tables>> | null = null
  const forget = (): void => void (opening = null)
  const handlers: Handlers<Tables> = {
    // Another tab is waiting to upgrade or delete the database.
    blocking(_current, _blocked, event) {
      ;(event.target as IDBDatabase).close()
      forget()
    },
    terminated: forget,
  }
  return () =>
    (opening ??= open(handlers).catch((error: unknown) => {
      forget()
      throw error
    }))
}
