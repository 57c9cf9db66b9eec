import { isInternal, getCallerProcess, type Broker, type Caller, type Partition } from '../state.ts'
import { ERRORS } from '../wire/errors.ts'
import type { METADATA } from '../wire/data-apis.ts'
import type { Answer, RequestOf } from '../wire/api.ts'
import { emitError } from '../events.ts'
import { askForTopic, listLiveBrokers, getControllerId } from '../cluster/cluster.ts'
import { listLiveBrokerIds } from '../cluster/image.ts'
import { mayCreate, validateTopicName } from './topics.ts'

type Described = NonNullable<Answer<typeof METADATA>['topics']>[number]

export function metadata(broker: Broker, request: RequestOf<typeof METADATA>, caller: Caller): Answer<typeof METADATA> {
  const { state } = broker
  const everything = request.topics === null || (caller.version === 0 && request.topics.length === 0)
  const names = everything ? [...state.topics.keys()] : [...new Set(request.topics!.map((topic) => topic.name))]
  return {
    brokers: listLiveBrokers(broker, caller.fd),
    clusterId: state.clusterId,
    controllerId: getControllerId(broker),
    topics: names.map((name) => describe(broker, name, request.allowAutoTopicCreation || caller.version < 4, caller)),
  }
}

function describe(broker: Broker, name: string, mayBeCreated: boolean, caller: Caller): Described {
  const { state } = broker
  const topic = state.topics.get(name)
  const there = listLiveBrokerIds(state.image)
  if (topic)
    return {
      errorCode: 0,
      name,
      isInternal: isInternal(name),
      partitions: topic.partitions.map((partition) => partitionAnswer(there, partition)),
    }
  const complaint = validateTopicName(name)
  if (complaint !== null) {
    emitError(broker, caller, ERRORS.INVALID_TOPIC_EXCEPTION, complaint, name)
    return { errorCode: ERRORS.INVALID_TOPIC_EXCEPTION, name, partitions: [] }
  }
  // The topic exists when the client asks again.
  if (mayBeCreated && mayCreate(state.config, name)) {
    askForTopic(broker, name, getCallerProcess(broker, caller))
  } else emitError(broker, caller, ERRORS.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic ${name}`, name)
  return { errorCode: ERRORS.UNKNOWN_TOPIC_OR_PARTITION, name, isInternal: isInternal(name), partitions: [] }
}

function partitionAnswer(there: number[], partition: Partition): NonNullable<Described['partitions']>[number] {
  return {
    errorCode: partition.leader < 0 ? ERRORS.LEADER_NOT_AVAILABLE : 0,
    partitionIndex: partition.index,
    leaderId: partition.leader,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    offlineReplicas: partition.replicas.filter((id) => !there.includes(id)),
  }
}
