import type { Db } from '../database/tables.ts'

/** Reading so many learners' rows holds up the embedded database for a few hundredths of a second. */
const AT_A_TIME = 20
/** Beyond this many learners, the classes that were read longest ago are forgotten. */
const MAX_CACHED_LEARNERS = 4000

type Read<T> = (db: Db, classId: string, users: readonly string[]) => Promise<Map<string, T>>
/** A learner's id, and a revision that changes in the same transaction as anything that `read` returns for them. */
type Revisions = readonly (readonly [user: string, revision: string])[]

export interface CacheEntry<T> {
  user: string
  revision: string
  value: T
}

interface CachedClass<T> {
  known: Map<string, CacheEntry<T>>
  /** Settles once the present read has ended. */
  reading: Promise<unknown> | undefined
}

/**
 * [SC60] Keeps what `read` returns for each learner of a class, and reads again only those whose revision has changed.
 * Revisions are in the database, so the changes of other processes count too.
 */
export class LearnerCache<T> {
  readonly #schools = new WeakMap<Db, Map<string, CachedClass<T>>>()
  readonly #read: Read<T>

  constructor(read: Read<T>) {
    this.#read = read
  }

  async get(db: Db, classId: string, revisions: Revisions): Promise<(user: string) => T> {
    const cached = this.#use(db, classId, revisions.length)
    const { known } = cached
    const isStale = ([user, revision]: Revisions[number]): boolean => known.get(user)?.revision !== revision
    const stale = revisions.filter(isStale)
    while (stale.length > 0) {
      // Requests that arrive together would otherwise each read everybody.
      while (cached.reading) await cached.reading
      const some = stale.splice(0, AT_A_TIME).filter(isStale)
      if (some.length === 0) continue
      const users = some.map(([user]) => user)
      const read = this.#read(db, classId, users).then((values) => {
        for (const [user, revision] of some) known.set(user, { user, revision, value: values.get(user)! })
      })
      cached.reading = read.catch(() => {}).finally(() => (cached.reading = undefined))
      await read
    }
    return (user) => known.get(user)!.value
  }

  /** The one that was read longest ago comes first. */
  listClasses(db: Db): string[] {
    return [...(this.#schools.get(db)?.keys() ?? [])]
  }

  /** Returns the entries that have these revisions, without reading anything. */
  listCurrent(db: Db, classId: string, revisions: Revisions): CacheEntry<T>[] {
    const known = this.#schools.get(db)?.get(classId)?.known
    return revisions.flatMap(([user, revision]) => (known?.get(user)?.revision === revision ? [known.get(user)!] : []))
  }

  /** Takes entries from an earlier process. Like any other, each is used only if its revision is still the learner's. */
  restore(db: Db, classId: string, entries: readonly CacheEntry<T>[]): void {
    const { known } = this.#use(db, classId, entries.length)
    for (const entry of entries) known.set(entry.user, entry)
  }

  /** Lets a transaction begin with what is known. What it reads stays its own, because it may be rolled back. */
  lend(db: Db, transaction: Db, classId: string): void {
    const classes = this.#classesOf(transaction)
    classes.set(classId, { known: new Map(this.#classesOf(db).get(classId)?.known), reading: undefined })
  }

  /** Takes over what a transaction has read, once that has been committed. */
  takeBack(db: Db, transaction: Db, classId: string): void {
    const [own, read] = [db, transaction].map((one) => this.#classesOf(one).get(classId)?.known)
    for (const [user, entry] of read ?? []) own?.set(user, entry)
  }

  #classesOf(db: Db): Map<string, CachedClass<T>> {
    return this.#schools.get(db) ?? this.#schools.set(db, new Map()).get(db)!
  }

  /** Makes a class the last to be forgotten, with room for so many learners. */
  #use(db: Db, classId: string, learners: number): CachedClass<T> {
    const classes = this.#classesOf(db)
    const cached = classes.get(classId) ?? { known: new Map(), reading: undefined }
    classes.delete(classId)
    forgetOldest(classes, MAX_CACHED_LEARNERS - learners)
    classes.set(classId, cached)
    return cached
  }
}

function forgetOldest(classes: Map<string, CachedClass<unknown>>, room: number): void {
  let held = [...classes.values()].reduce((sum, { known }) => sum + known.size, 0)
  for (const [id, { known }] of classes) {
    if (held <= room) return
    classes.delete(id)
    held -= known.size
  }
}
