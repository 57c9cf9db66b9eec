import { toHex } from '../../../../lib/bytes.ts'
import { getConfigNumber } from '../config.ts'
import { isInternal, OFFSETS_TOPIC, type Broker } from '../state.ts'
import { newPartitionImage, assignReplicas, type Image } from './image.ts'
import { reviseImage, sendToController } from './quorum.ts'

export interface Node {
  nodeId: number
  host: string
  port: number
}

/** The live brokers of the agreed image, each with its address for the listener of this connection. */
export function listLiveBrokers({ io, state }: Broker, fd: number): Node[] {
  const by = state.config.listeners.find((listener) => listener.listens === io.portOf(fd))?.name
  return [...state.image.brokers.values()]
    .filter((broker) => !broker.fenced)
    .map(({ id, listeners }) => {
      const { host, port } = listeners.find((listener) => listener.name === by) ?? listeners[0]!
      return { nodeId: id, host, port }
    })
    .sort((a, b) => a.nodeId - b.nodeId)
}

/**
 * The controller's id for clients. They need not find it: any broker forwards the requests that only the controller
 * answers.
 */
export const getControllerId = ({ state }: Broker): number => state.quorum.controller

/** The topics that the controller knows, including those not agreed on yet. */
export const getDraftTopics = ({ state }: Broker): Image['topics'] => state.quorum.draft.topics

interface NewTopic {
  partitions: number
  replicas: number
  config?: [string, string][]
  assignments?: Map<number, number[]>
}

/** Adds a topic to the next image. Only for the controller. */
export function createTopic(broker: Broker, name: string, given: NewTopic, by: string): void {
  const id = toHex(broker.io.random(16))
  reviseImage(broker, (image) => {
    const from = image.topics.size
    const places = assignReplicas(image, from, given.partitions, given.replicas)
    const partitions = places.map((replicas, index) =>
      newPartitionImage(image, given.assignments?.get(index) ?? replicas),
    )
    image.topics.set(name, { name, id, config: given.config ?? [], partitions, by })
  })
}

/** Asks the controller to create a topic with default settings. The topic exists when the client asks again. */
export function askForTopic(broker: Broker, topic: string, by: string): void {
  sendToController(broker, { kind: 'create', topic, by })
}

/** Creates a requested topic as controller, unless it exists by now. */
export function createAsked(broker: Broker, name: string, by: string): void {
  const { config } = broker.state
  if (getDraftTopics(broker).has(name)) return
  if (!isInternal(name))
    return createTopic(
      broker,
      name,
      {
        partitions: getConfigNumber(config, 'num.partitions'),
        replicas: getConfigNumber(config, 'default.replication.factor'),
      },
      by,
    )
  const kind = name === OFFSETS_TOPIC ? 'offsets.topic' : 'transaction.state.log'
  createTopic(
    broker,
    name,
    {
      partitions: getConfigNumber(config, `${kind}.num.partitions`),
      replicas: getConfigNumber(config, `${kind}.replication.factor`),
      config: [
        ['cleanup.policy', 'compact'],
        ['compression.type', 'producer'],
        ['segment.bytes', '104857600'],
      ],
    },
    '',
  )
}
