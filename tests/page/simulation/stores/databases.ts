import { forceCloseDatabase, IDBFactory, IDBOpenDBRequest } from 'fake-indexeddb'
import type { Stored } from '../browser.ts'

/** The parts of fake-indexeddb's state that no browser shows to a page. */
interface RawDatabase {
  rawObjectStores: Map<string, { records: { values(): Iterable<{ value: unknown }> } }>
  transactions: RawTransaction[]
}
interface RawTransaction {
  db: IDBDatabase
  _state: string
  _requests: unknown[]
  _rollbackLog: (() => void)[]
  _abort(error: string): void
}
/* oxlint-disable no-underscore-dangle */

/** Rolls a transaction back without an error, because its page is no longer there to handle one. */
function abandon(transaction: RawTransaction): void {
  transaction._requests.length = 0
  for (const undo of transaction._rollbackLog.splice(0).reverse()) undo()
}

/** A browser's IndexedDB, which can be full and can lose its connections. */
export class Databases {
  isFull = false
  readonly #factory = new IDBFactory()
  readonly #connections = new Set<IDBDatabase>()

  /** Whether a transaction is under way. */
  get isBusy(): boolean {
    return this.#transactions.length > 0
  }

  /** Returns a page's `indexedDB`. Once `gone` aborts, the page's transactions are rolled back, and it can begin none. */
  openFor(gone: AbortSignal): Pick<IDBFactory, 'open' | 'deleteDatabase' | 'databases'> {
    const factory = this.#factory
    const own = new Set<IDBDatabase>()
    gone.addEventListener('abort', () => {
      for (const transaction of this.#transactions) if (own.has(transaction.db)) abandon(transaction)
      for (const db of own) if (this.#connections.delete(db)) db.close()
    })
    return {
      databases: () => factory.databases(),
      deleteDatabase: (name) => (gone.aborted ? new IDBOpenDBRequest() : factory.deleteDatabase(name)),
      open: (name, version) => {
        if (gone.aborted) return new IDBOpenDBRequest()
        const request = factory.open(name, version)
        request.addEventListener('success', (event) => {
          const db = request.result
          if (gone.aborted) return (event.stopImmediatePropagation(), db.close())
          for (const connections of [own, this.#connections]) connections.add(db)
          this.#limit(db)
        })
        return request
      },
    }
  }

  /** Safari does not always send the event. */
  drop(hasEvent: boolean): void {
    for (const transaction of this.#transactions)
      if (this.#connections.has(transaction.db)) transaction._abort('UnknownError')
    for (const db of this.#connections)
      if (hasEvent) forceCloseDatabase(db as never)
      else db.close()
    this.#connections.clear()
  }

  read(): Stored {
    return [...this.#raw].flatMap(([name, { rawObjectStores }]): Stored => [
      [name, null],
      ...[...rawObjectStores].flatMap(([store, { records }]) =>
        [...records.values()].map(({ value }): Stored[number] => [`${name}/${store}`, value]),
      ),
    ])
  }

  get #raw(): Map<string, RawDatabase> {
    return (this.#factory as unknown as { _databases: Map<string, RawDatabase> })._databases
  }

  get #transactions(): RawTransaction[] {
    return [...this.#raw.values()].flatMap(({ transactions }) =>
      transactions.filter((one) => one._state !== 'finished'),
    )
  }

  /** As in Chromium, each write succeeds, and then the transaction fails if it does not fit. */
  #limit(db: IDBDatabase): void {
    const begin = db.transaction.bind(db)
    db.transaction = (...given) => {
      const transaction = begin(...given)
      if (!this.isFull) return transaction
      const raw = transaction as unknown as RawTransaction
      const refuse = () => setImmediate(() => raw._state !== 'finished' && raw._abort('QuotaExceededError'))
      for (const name of transaction.objectStoreNames) {
        const store = transaction.objectStore(name)
        const put = store.put.bind(store)
        store.put = (...record) => {
          const request = put(...record)
          request.addEventListener('success', refuse)
          return request
        }
      }
      return transaction
    }
  }
}
