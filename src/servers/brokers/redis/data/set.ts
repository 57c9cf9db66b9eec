import { compareBytes } from '../wire/text.ts'
import { readLong } from '../wire/numbers.ts'
import { PER_ELEMENT } from './sizes.ts'
import type { RedisSet } from './values.ts'

export const newSet = (): RedisSet => ({ type: 'set', members: new Set(), bytes: 0 })

export function addMember(set: RedisSet, member: string): boolean {
  if (set.members.has(member)) return false
  set.members.add(member)
  set.bytes += member.length + PER_ELEMENT
  return true
}

export function removeMember(set: RedisSet, member: string): boolean {
  if (!set.members.delete(member)) return false
  set.bytes -= member.length + PER_ELEMENT
  return true
}

export function buildSet(members: Iterable<string>): RedisSet {
  const set = newSet()
  for (const member of members) addMember(set, member)
  return set
}

/** The largest intset, whose members are sorted. Larger sets have no particular order; here they are sorted by hash. */
const MAX_INTSET_ENTRIES = 512
export const isIntset = ({ members }: RedisSet): boolean =>
  members.size <= MAX_INTSET_ENTRIES && [...members].every((member) => readLong(member) !== null)

export function membersInOrder(set: RedisSet, hash: (text: string) => number): string[] {
  const members = [...set.members]
  if (isIntset(set)) return members.sort((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1))
  return members.sort((a, b) => hash(a) - hash(b) || compareBytes(a, b))
}
