import type { BrokenPromise, Fate } from '../../contract/incident.ts'
import { isSuccess, listStrayIds, readListings, type Listing, type Visit } from './visits.ts'

/** How a customer has fared worse than with the learner's own code. */
type Harm =
  | { kind: 'no-response' | 'error' | 'refused' | 'accepted' | 'slow' }
  | { kind: 'missing'; list: string }
  | { kind: 'repeated'; list: string; count: number }
  | { kind: 'wrong'; list: string; field: string; value: string }
  /** Their list has an item of which no customer has been told. */
  | { kind: 'surplus' }
  /** Only a promise has noticed it. */
  | { kind: 'named' }

export type Victim = Visit & { harm: Harm }

/** A customer notices so many more seconds. */
export const PATIENCE = 1

/** Whether a text has these words by themselves, and not as a part of a longer ID or path. */
export function mentions(text: string, words: string): boolean {
  const isWordy = (character = ''): boolean => /[\w-]/.test(character)
  const parts = words === '' ? [] : text.split(words)
  return parts.slice(1).some((after, i) => !isWordy(parts[i]!.at(-1)) && !isWordy(after[0]) && after[0] !== '/')
}

export const isNamedIn = ({ message }: BrokenPromise, visit: Visit): boolean =>
  visit.isWrite && isSuccess(visit) && mentions(message, visit.id)

/** [IN3] Returns the customers of a shift with broken promises who are hurt. */
export function findVictims(
  { visits, listings }: { visits: readonly Visit[]; listings: readonly Listing[] },
  expected: readonly Fate[],
  broken: readonly BrokenPromise[],
): Victim[] {
  if (broken.length === 0) return []
  const fates = new Map(expected.map((fate) => [fate.key, fate]))
  const lists = [...new Set(listings.map(({ name }) => name))]
  return visits.flatMap((visit) => {
    const fate = fates.get(visit.key)
    const harm = fate && (compareResponses(visit, fate) ?? compareRecords(visit, fate, lists))
    if (harm) return { ...visit, harm }
    const stray = fate && visit.listed > fate.listed ? findStray(visit, visits) : undefined
    if (stray) return { ...visit, id: stray, harm: { kind: 'surplus' as const } }
    return broken.some((promise) => isNamedIn(promise, visit)) ? { ...visit, harm: { kind: 'named' as const } } : []
  })
}

function findStray({ outcome, request }: Visit, visits: readonly Visit[]): string | undefined {
  const items = outcome?.kind === 'http.response' ? readListings(request, outcome).flatMap((one) => one.items) : []
  return listStrayIds(items, visits).at(-1)
}

function compareResponses({ status, seconds }: Fate, own: Fate): Harm | undefined {
  if (status === own.status) return seconds > own.seconds + PATIENCE ? { kind: 'slow' } : undefined
  if (status === 0) return { kind: 'no-response' }
  if (status >= 500) return { kind: 'error' }
  // Whoever is served although the learner's own code has failed them is only lucky.
  if (isSuccess({ status })) return own.status >= 400 && own.status < 500 ? { kind: 'accepted' } : undefined
  return isSuccess(own) ? { kind: 'refused' } : undefined
}

/** A promise stops at its first failure, so only the lists that were read can be compared. */
function compareRecords(fate: Fate, own: Fate, lists: readonly string[]): Harm | undefined {
  const harms = lists.flatMap((list): Harm[] => {
    const itemsOf = ({ records }: Fate): Record<string, string>[] =>
      records.filter(([name]) => name === list).map(([, item]) => JSON.parse(item) as Record<string, string>)
    const [found, due] = [itemsOf(fate), itemsOf(own)]
    if (found.length > Math.max(1, due.length)) return [{ kind: 'repeated', list, count: found.length }]
    if (!isSuccess(fate) || due.length === 0) return []
    if (found.length === 0) return [{ kind: 'missing', list }]
    const [field, value] = Object.entries(found[0]!).find(([name, word]) => word !== due[0]![name]) ?? []
    return field === undefined ? [] : [{ kind: 'wrong', list, field, value: value! }]
  })
  return harms.find(({ kind }) => kind === 'repeated') ?? harms[0]
}
