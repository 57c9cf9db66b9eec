import type { BusSystem } from '../../../contract/bus.ts'
import type { BrokerView, Lane, Message, MessageState, StepKind } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'

/** The terms of each system. */
export const BROKER_TERMS: Record<
  BusSystem,
  { name: string; lane: string; lanes: string; reader: string; routing: string; channel: string }
> = {
  kafka: { name: 'Kafka', lane: 'Partition', lanes: 'Topics', reader: 'group', routing: '', channel: 'Topic' },
  rabbitmq: {
    name: 'RabbitMQ',
    lane: 'Queue',
    lanes: 'Queues',
    reader: 'consumers',
    routing: 'Routing key',
    channel: 'Exchange (empty: the default)',
  },
  redis: {
    name: 'Redis',
    lane: 'Key or channel',
    lanes: 'Keys and channels',
    reader: 'group',
    routing: '',
    channel: 'Stream, list or channel',
  },
  aws: { name: 'AWS', lane: 'Queue', lanes: 'Queues', reader: 'consumers', routing: '', channel: 'Queue or topic' },
  nats: {
    name: 'NATS',
    lane: 'Stream or subject',
    lanes: 'Streams and subjects',
    reader: 'consumer',
    routing: '',
    channel: 'Subject',
  },
}

export const MESSAGE_STATE_LABELS: Record<MessageState, { word: string; meaning: Meaning | null }> = {
  waiting: { word: 'waiting', meaning: null },
  out: { word: 'delivered', meaning: null },
  done: { word: 'done', meaning: 'healthy' },
  dead: { word: 'dead letter', meaning: 'failed' },
  lost: { word: 'dropped', meaning: 'failed' },
}

/** What has last happened to a message, and by whom: "acknowledged by mailer". */
export function describeMessageOutcome({ state, steps }: Pick<Message, 'state' | 'steps'>): string {
  const step = steps.findLast(({ kind }) => kind === DECISIVE[state])
  if (step === undefined || step.who === '') return MESSAGE_STATE_LABELS[state].word
  if (step.kind === 'dead') return `dead letter in ${step.who}`
  if (step.kind === 'delivered') return `delivered to ${step.who}`
  return `${step.kind === 'sent back' ? 'put back' : step.note === 'committed' ? 'committed' : step.kind} by ${step.who}`
}

/** The step that leads to each state. */
const DECISIVE: Partial<Record<MessageState, StepKind>> = {
  waiting: 'sent back',
  out: 'delivered',
  done: 'acknowledged',
  dead: 'dead',
}

/** Returns a message's location in its system's notation. */
export const formatMessageLocation = ({
  channel,
  partition,
  offset,
  routing,
}: Pick<Message, 'channel' | 'partition' | 'offset' | 'routing'>): string =>
  `${channel || (routing === '' ? '(default)' : '')}${routing === '' ? '' : `${channel === '' ? '' : ' '}${routing}`}${partition === null ? '' : `/${partition}`}${offset === null ? '' : `@${offset}`}`

/** Returns exchanges, bindings and the like, which route messages but do not store them. */
export function listBrokerRoutes(broker: BrokerView): { what: string; name: string; text: string }[] {
  return [...broker.channels.values()]
    .filter(({ what }) => what === 'exchange' || what === 'binding')
    .map(({ what, name, detail }) => ({
      what,
      name: name === '' ? '(default)' : name,
      text: Object.entries(detail)
        .map(([key, value]) => `${key} ${value}`)
        .join(', '),
    }))
}

/** Whether a consumer can go back. It can only if messages stay after they have been read. */
export const canReplay = (broker: BrokerView, lane: Lane): boolean =>
  broker.system !== 'rabbitmq' && broker.system !== 'aws' && !lane.transient && lane.readers.size > 0
