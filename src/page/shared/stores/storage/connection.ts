import { unwrap, wrap, type IDBPDatabase, type OpenDBCallbacks } from 'idb'
import { isStorageSealed } from './storage.ts'

export type Handlers<Tables> = Pick<OpenDBCallbacks<Tables>, 'blocking' | 'terminated'>

/** `owner`: whose work it is, where several people or courses share the browser's storage. */
export const nameDatabase = (kind: string, owner: string): string => (owner === '' ? kind : `${kind}:${owner}`)

/**
 * Safari drops the connections of a tab in the background, not always with a `close` event. Transactions then fail with
 * one of these errors (https://github.com/jakearchibald/idb-keyval/issues/175).
 */
export const isConnectionLost = (error: unknown): boolean =>
  error instanceof Error && ['InvalidStateError', 'UnknownError'].includes(error.name)

/**
 * When a transaction is aborted, its requests reject, and whoever waits for one handles that. idb rejects `done` too,
 * which nobody may be waiting for, not even idb's own `get`.
 */
function withoutUncaughtAborts<Tables>(db: IDBPDatabase<Tables>): IDBPDatabase<Tables> {
  const connection = unwrap(db as IDBPDatabase)
  const begin = connection.transaction.bind(connection)
  connection.transaction = (...given) => {
    const transaction = begin(...given)
    wrap(transaction).done.catch(() => {})
    return transaction
  }
  return db
}

/** Does some work in a database. The work may be done a second time, so it has to be one transaction. */
export type UseDatabase<Tables> = <T>(work: (db: IDBPDatabase<Tables>) => Promise<T>) => Promise<T>

/**
 * Opens a database when it is first used, and again after a failure, so the next save works once the browser has space
 * or permission. [U99] If the connection is lost, the work is retried once on a new one. `open` passes the handlers on
 * to `openDB`.
 */
export function connectLazily<Tables>(
  open: (handlers: Handlers<Tables>) => Promise<IDBPDatabase<Tables>>,
): UseDatabase<Tables> {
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
  const attempt: UseDatabase<Tables> = async (work) => {
    // Even reading would create an erased database again.
    if (isStorageSealed()) throw new DOMException('The work was erased.', 'NotFoundError')
    const connection = (opening ??= open(handlers).then(withoutUncaughtAborts))
    let db: IDBPDatabase<Tables> | undefined
    try {
      return await work((db = await connection))
    } catch (error) {
      // Other work may have failed on the same connection, and replaced it already.
      if (opening === connection && (db === undefined || isConnectionLost(error))) {
        db?.close()
        forget()
      }
      throw error
    }
  }
  return (work) =>
    attempt(work).catch((error: unknown) => (isConnectionLost(error) ? attempt(work) : Promise.reject(error)))
}
