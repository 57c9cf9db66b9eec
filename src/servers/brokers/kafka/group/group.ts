import { sameBytes } from '../../../../lib/bytes.ts'
import type { Group, Committed, Member } from '../state.ts'

export function putOffset(offsets: Group['offsets'], topic: string, partition: number, committed: Committed): void {
  const partitions = offsets.get(topic) ?? new Map<number, Committed>()
  offsets.set(topic, partitions.set(partition, committed))
}

export const newGroup = (id: string): Group => ({
  id,
  state: 'Empty',
  generation: 0,
  protocolType: '',
  protocol: null,
  leader: null,
  members: new Map(),
  pending: new Map(),
  instances: new Map(),
  timer: null,
  waiting: null,
  offsets: new Map(),
  pendingOffsets: new Map(),
  deliveries: new Map(),
})

export const allJoined = (group: Group): boolean =>
  group.pending.size === 0 && [...group.members.values()].every((member) => member.joining !== null)

/** The protocols that every member supports. */
function common(group: Group): Set<string> {
  const lists = [...group.members.values()].map((member) => member.protocols.map((protocol) => protocol.name))
  return new Set(lists[0]?.filter((name) => lists.every((list) => list.includes(name))))
}

export function supportsProtocols(group: Group, protocolType: string, protocols: Member['protocols']): boolean {
  if (group.members.size === 0) return protocolType !== '' && protocols.length > 0
  const able = common(group)
  return group.protocolType === protocolType && protocols.some((protocol) => able.has(protocol.name))
}

/** The protocol that a group uses. Each member votes for the first of its protocols that all members support. */
export function chosenProtocol(group: Group): string {
  const able = common(group)
  const votes = new Map<string, number>()
  for (const member of group.members.values()) {
    const vote = member.protocols.find((protocol) => able.has(protocol.name))!.name
    votes.set(vote, (votes.get(vote) ?? 0) + 1)
  }
  return [...votes].reduce((best, vote) => (vote[1] > best[1] ? vote : best))[0]
}

export const getMemberMetadata = (member: Member, protocol: string | null): Uint8Array =>
  member.protocols.find((one) => one.name === protocol)?.metadata ?? new Uint8Array(0)

export function sameProtocols(a: Member['protocols'], b: Member['protocols']): boolean {
  return (
    a.length === b.length && a.every((one, n) => one.name === b[n]!.name && sameBytes(one.metadata, b[n]!.metadata))
  )
}
