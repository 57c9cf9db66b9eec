import { randomUUID } from 'node:crypto'
import type { Member } from '../../contract/school-teach.ts'
import { nameKey } from '../../grading/roster/match-names.ts'
import { idKey, type NewRosterEntry } from './read-roster.ts'

type Placed = NewRosterEntry & { id: string; user_id: string | null }

/** Pairs those of two lists who have a key that nobody else in their list has. An empty key pairs nobody. */
function pairs<A, B>(left: readonly A[], right: readonly B[], keyOf: (one: A | B) => string): [A, B][] {
  const others = Map.groupBy(right, keyOf)
  return [...Map.groupBy(left, keyOf)].flatMap(([key, [one, twin]]): [A, B][] =>
    key !== '' && twin === undefined && others.get(key)?.length === 1 ? [[one!, others.get(key)![0]!]] : [],
  )
}

const byName = ({ name }: { name: string }): string => nameKey(name)

export const pairByName = <A extends { name: string }, B extends { name: string }>(
  left: readonly A[],
  right: readonly B[],
) => pairs(left, right, byName)

/**
 * [SC63] Returns a new roster's entries. Whoever was on the old one keeps their account and their personal link. A
 * learner without a place gets the one that has their name, unless they chose that name themselves.
 */
export function matchRoster(
  listed: readonly NewRosterEntry[],
  old: readonly Placed[],
  learners: readonly Pick<Member, 'id' | 'name' | 'isNameConfirmed'>[],
) {
  const entries: Placed[] = listed.map((one) => ({ ...one, id: randomUUID(), user_id: null }))
  const [added, removed] = [new Set(entries), new Set(old)]
  const isOther = (a: NewRosterEntry, b: NewRosterEntry): boolean =>
    a.studentNumber !== '' && b.studentNumber !== '' && idKey(a.studentNumber) !== idKey(b.studentNumber)
  for (const keyOf of [
    (one: NewRosterEntry) => idKey(one.studentNumber),
    (one: NewRosterEntry) => idKey(one.email),
    byName,
  ])
    for (const [entry, earlier] of pairs([...added], [...removed], keyOf)) {
      if (keyOf === byName && isOther(entry, earlier)) continue
      Object.assign(entry, { id: earlier.id, user_id: earlier.user_id })
      added.delete(entry)
      removed.delete(earlier)
    }
  const taken = new Set(entries.map(({ user_id }) => user_id))
  const matched = pairByName(
    entries.filter(({ user_id }) => user_id === null),
    learners.filter(({ id, isNameConfirmed }) => isNameConfirmed && !taken.has(id)),
  )
  for (const [entry, { id }] of matched) entry.user_id = id
  const names = (some: Set<Placed>): string[] => [...some].map(({ name }) => name)
  return { entries, added: names(added), removed: names(removed), matched: matched.length }
}
