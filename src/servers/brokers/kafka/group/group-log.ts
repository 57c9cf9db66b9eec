import { append } from '../data/append.ts'
import { coordinatorPartition } from '../data/topics.ts'
import { isClustered } from '../cluster/quorum.ts'
import {
  type AckTarget,
  OFFSETS_TOPIC,
  type Broker,
  type Partition,
  type Committed,
  type Group,
  type Member,
} from '../state.ts'
import { readRecords, writeBatch } from '../log/batch.ts'
import { ERRORS } from '../wire/errors.ts'
import {
  packGroup,
  packGroupKey,
  packOffset,
  packOffsetKey,
  unpack,
  type CoordinatorRecord,
  type GroupValue,
} from '../wire/coordinator-records.ts'
import { getMemberMetadata, newGroup, putOffset } from './group.ts'
import { parseAssignment, resetSessionTimer } from './members.ts'

/**
 * The partition of __consumer_offsets in which a group's state is written, so that the next coordinator finds it there.
 * A single broker does not write it, because no other will ever read it.
 */
export function findGroupPartition({ state }: Broker, id: string): Partition | undefined {
  const partitions = state.topics.get(OFFSETS_TOPIC)?.partitions
  return partitions?.[coordinatorPartition(id, partitions.length)]
}

function write(
  broker: Broker,
  groupId: string,
  key: Uint8Array,
  value: Uint8Array | null,
  producer?: { id: number; epoch: number },
): void {
  const home = findGroupPartition(broker, groupId)
  if (!isClustered(broker) || home === undefined) return
  const records = [{ delta: 0, timestamp: broker.io.wall, key, value, headers: [] }]
  const transactional =
    producer === undefined ? {} : { transactional: true, producerId: producer.id, epoch: producer.epoch, sequence: 0 }
  append(broker, home, writeBatch({ records, ...transactional }), [], { from: '' })
}

export function writeOffset(
  broker: Broker,
  groupId: string,
  topic: string,
  partition: number,
  committed: Committed,
  producer?: { id: number; epoch: number },
): void {
  const { offset, leaderEpoch, metadata } = committed
  write(
    broker,
    groupId,
    packOffsetKey({ group: groupId, topic, partition }),
    packOffset({ offset, leaderEpoch, metadata, commitTimestamp: broker.io.wall }),
    producer,
  )
}

export function writeGroup(broker: Broker, group: Group): void {
  write(
    broker,
    group.id,
    packGroupKey(group.id),
    packGroup({
      protocolType: group.protocolType,
      generation: group.generation,
      protocol: group.protocol,
      leader: group.leader,
      currentStateTimestamp: broker.io.wall,
      members: [...group.members.values()].map((member) => ({
        memberId: member.id,
        groupInstanceId: member.instanceId,
        clientId: member.clientId,
        clientHost: member.process,
        rebalanceTimeout: member.rebalanceMs,
        sessionTimeout: member.sessionMs,
        subscription: getMemberMetadata(member, group.protocol),
        assignment: member.assignment,
      })),
    }),
  )
}

/** The place in a group's partition that has to be replicated before an answer may be sent. */
export function listGroupAckTargets(broker: Broker, groupId: string, path: (string | number)[]): AckTarget[] {
  return listCoordinatorAckTargets(broker, findGroupPartition(broker, groupId), path)
}

export function listCoordinatorAckTargets(
  broker: Broker,
  home: Partition | undefined,
  path: AckTarget['path'],
): AckTarget[] {
  if (!isClustered(broker) || home === undefined) return []
  const { topic, index, log, leaderEpoch } = home
  return [{ topic, index, end: log.end, epoch: leaderEpoch, path, lost: ERRORS.NOT_COORDINATOR }]
}

/**
 * Reads the groups that earlier coordinators have written to a partition, when this broker becomes their coordinator.
 */
export function loadGroups(broker: Broker, partition: Partition): void {
  const { state } = broker
  const groups = new Map<string, Group>()
  const groupOf = (id: string): Group => {
    const group = groups.get(id) ?? newGroup(id)
    groups.set(id, group)
    return group
  }
  for (const batch of partition.log.batches) {
    const { header } = batch
    const records = readRecords(batch.bytes, header) ?? []
    if (header.control) decide(groups, header.producerId, records[0]?.key?.[3] === 1)
    else
      for (const { key, value } of records)
        if (key !== null) load(broker, groupOf, unpack(key, value), header.transactional ? header.producerId : null)
  }
  for (const group of groups.values())
    for (const topic of group.offsets.keys()) if (!state.image.topics.has(topic)) group.offsets.delete(topic)
  for (const [id, group] of groups)
    if (group.generation > 0 || group.offsets.size > 0 || group.pendingOffsets.size > 0) state.groups.set(id, group)
}

function load(
  broker: Broker,
  groupOf: (id: string) => Group,
  record: CoordinatorRecord,
  producer: number | null,
): void {
  if ('group' in record) return loadMembers(broker, groupOf(record.group), record.value)
  const {
    offset: { group: id, topic, partition },
    value,
  } = record
  const group = groupOf(id)
  if (value === null) {
    group.offsets.get(topic)?.delete(partition)
    return
  }
  const { offset, leaderEpoch, metadata } = value
  const offsets = producer === null ? group.offsets : (group.pendingOffsets.get(producer) ?? new Map())
  if (producer !== null) group.pendingOffsets.set(producer, offsets)
  putOffset(offsets, topic, partition, { offset, leaderEpoch, metadata })
}

function decide(groups: Map<string, Group>, producer: number, commit: boolean): void {
  for (const group of groups.values()) {
    const pending = group.pendingOffsets.get(producer)
    group.pendingOffsets.delete(producer)
    if (pending === undefined || !commit) continue
    for (const [topic, partitions] of pending)
      for (const [index, committed] of partitions) putOffset(group.offsets, topic, index, committed)
  }
}

/** Restores the members of a group. They were connected a moment ago, so their sessions start again. */
function loadMembers(broker: Broker, group: Group, value: GroupValue | null): void {
  for (const member of group.members.values()) if (member.timer !== null) broker.io.cancel(member.timer)
  group.members = new Map()
  group.instances = new Map()
  if (value === null) {
    Object.assign(group, { generation: 0, state: 'Empty', offsets: new Map() })
    return
  }
  const { protocolType, generation, protocol, leader, members } = value
  Object.assign(group, { protocolType, generation, protocol, leader, state: members.length > 0 ? 'Stable' : 'Empty' })
  for (const written of members) {
    const member: Member = {
      id: written.memberId,
      instanceId: written.groupInstanceId,
      clientId: written.clientId,
      process: written.clientHost,
      sessionMs: written.sessionTimeout,
      rebalanceMs: written.rebalanceTimeout,
      protocols: [{ name: protocol ?? '', metadata: written.subscription }],
      assignment: written.assignment,
      owns: parseAssignment(written.assignment),
      joining: null,
      syncing: null,
      isNew: false,
      until: 0,
      timer: null,
    }
    group.members.set(member.id, member)
    if (member.instanceId !== null) group.instances.set(member.instanceId, member.id)
    resetSessionTimer(broker, group, member)
  }
}
