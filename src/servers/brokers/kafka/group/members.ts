import { Malformed, Reader } from '../wire/reader.ts'
import {
  topicPartitionKey,
  type Broker,
  type Caller,
  type Partition,
  type Group,
  type Member,
  after,
} from '../state.ts'

/** Logs the members of a group and the partitions that each owns (SPEC B3). */
export function emitGroup({ io }: Broker, group: Group, reason: string): void {
  io.emit({
    kind: 'bus.group',
    system: 'kafka',
    group: group.id,
    generation: group.generation,
    state: group.state,
    reason,
    members: [...group.members.values()].map((member) => ({
      id: member.id,
      process: member.process,
      owns: member.owns,
    })),
  })
}

/** The topics and partitions in an assignment of the consumer protocol (version, topics with partitions, user data). */
export function parseAssignment(assignment: Uint8Array): string[] {
  if (assignment.length === 0) return []
  try {
    const reader = new Reader(assignment)
    reader.int16()
    const owned: string[] = []
    for (let topics = reader.int32(); topics > 0; topics--) {
      const topic = reader.text(reader.int16())
      for (let partitions = reader.int32(); partitions > 0; partitions--)
        owned.push(topicPartitionKey(topic, reader.int32()))
    }
    return owned
  } catch (error) {
    // Members may use any format for assignments. The partitions of such members are unknown.
    if (error instanceof Malformed) return []
    throw error
  }
}

/** Restarts a member's session timeout, because it has sent a request. */
export function resetSessionTimer(broker: Broker, group: Group, member: Member, ms = member.sessionMs): void {
  member.until = after(broker, ms)
  // A new member has a longer timeout, so its timer would end too late.
  if (member.isNew && member.timer !== null) {
    broker.io.cancel(member.timer)
    member.timer = null
  }
  member.timer ??= broker.io.at(member.until, { session: [group.id, member.id] })
}

/**
 * The group that reads a partition over this connection: the one in which a member of the same process owns the
 * partition.
 */
export function findReadingGroup({ io, state }: Broker, caller: Caller, partition: Partition): Group | undefined {
  const client = state.clients.get(caller.fd)
  const process = io.peer(caller.fd)
  const place = topicPartitionKey(partition.topic, partition.index)
  const owner = (group: Group): boolean =>
    [...group.members.values()].some(
      (member) => member.process === process && member.clientId === caller.clientId && member.owns.includes(place),
    )
  const known = client?.group === null || client === undefined ? undefined : state.groups.get(client.group)
  if (known !== undefined && owner(known)) return known
  const taken = new Set(
    [...state.clients].filter(([fd]) => fd !== caller.fd && io.peer(fd) === process).map(([, client]) => client.group),
  )
  const owners = [...state.groups.values()].filter(owner)
  const found = owners.find((group) => !taken.has(group.id)) ?? owners[0]
  if (found !== undefined && client !== undefined) client.group = found.id
  return found
}
