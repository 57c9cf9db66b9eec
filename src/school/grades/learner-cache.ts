import type { Db } from '../database/tables.ts'

/** Reading so many learners' rows holds up the embedded database for a few hundredths of a second. */
const AT_A_TIME = 20
/** Beyond this many learners, the classes that were read longest ago are forgotten. */
const MAX_CACHED_LEARNERS = 4000

type Read<T> = (db: Db, classId: string, users: readonly string[]) => Promise<Map<string, T>>
/** A learner's id, and a revision that changes in the same transaction as anything that `read` returns for them. */
type Revisions = readonly (readonly [user: string, revision: string])[]
type Known<T> = Map<string, { revision: string; value: T }>

/**
 * [SC60] Keeps what `read` returns for each learner of a class, and reads again only those whose revision has changed.
 * Revisions are in the database, so the changes of other processes count too.
 */
export function cachePerLearner<T>(
  read: Read<T>,
): (db: Db, classId: string, revisions: Revisions) => Promise<(user: string) => T> {
  const schools = new WeakMap<Db, Map<string, Known<T>>>()
  return async (db, classId, revisions) => {
    const classes = schools.get(db) ?? schools.set(db, new Map()).get(db)!
    const known: Known<T> = classes.get(classId) ?? new Map()
    classes.delete(classId)
    forgetOldest(classes, MAX_CACHED_LEARNERS - revisions.length)
    classes.set(classId, known)
    const isStale = ([user, revision]: Revisions[number]): boolean => known.get(user)?.revision !== revision
    const stale = revisions.filter(isStale)
    while (stale.length > 0) {
      // Another request may have read some of them meanwhile.
      const some = stale.splice(0, AT_A_TIME).filter(isStale)
      if (some.length === 0) continue
      const values = await read(
        db,
        classId,
        some.map(([user]) => user),
      )
      for (const [user, revision] of some) known.set(user, { revision, value: values.get(user)! })
    }
    return (user) => known.get(user)!.value
  }
}

function forgetOldest(classes: Map<string, Known<unknown>>, room: number): void {
  let held = [...classes.values()].reduce((sum, { size }) => sum + size, 0)
  for (const [id, { size }] of classes) {
    if (held <= room) return
    classes.delete(id)
    held -= size
  }
}
