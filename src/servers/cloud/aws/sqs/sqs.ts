import { formatArn, extractResourceName } from '../ids.ts'
import { AwsError, type OperationContext, type Input, type Output, type Service } from '../service.ts'
import { selectQueueAttributes, validateQueueAttributes, defaults, parseRedrivePolicy } from './attributes.ts'
import { emitQueue } from './events.ts'
import { deleteMessage, changeVisibility, purge } from './messages.ts'
import { requireQueue } from './queue.ts'
import type { Queue } from './types.ts'
import { receiveMessage } from './receive.ts'
import { batch, missingParameterError, sendOne, type Entry } from './send.ts'

type Texts = Record<string, string>

const urlOf = ({ host, state }: OperationContext, { name }: Pick<Queue, 'name'>): string =>
  `http://${host}/${state.account}/${name}`

function createQueue(at: OperationContext, input: Input): Output {
  const {
    QueueName: name,
    Attributes: given = {},
    tags = {},
  } = input as { QueueName?: string; Attributes?: Texts; tags?: Texts }
  if (name === undefined) throw missingParameterError('QueueName')
  const { io, state } = at
  const { FifoQueue: fifo, ...rest } = given
  const isFifo = fifo?.toLowerCase() === 'true'
  if (!/^[\w-]{1,80}$/.test(name.replace(/\.fifo$/, '')) || name.length > 80 || (name.endsWith('.fifo') && !isFifo)) {
    throw new AwsError(
      'InvalidParameterValue',
      'Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length',
    )
  }
  if (isFifo && !name.endsWith('.fifo'))
    throw new AwsError('InvalidParameterValue', 'Queue name must end in .fifo for FIFO queues')
  const attributes = validateQueueAttributes(at, rest, isFifo)
  const known = state.queues.get(name)
  if (known) {
    const other = Object.entries(attributes).find(([key, value]) => (known.attributes[key] ?? '') !== value)
    if (other)
      throw new AwsError(
        'QueueAlreadyExists',
        `A queue already exists with the same name and a different value for attribute ${other[0]}`,
        { type: 'QueueNameExists' },
      )
    return { QueueUrl: urlOf(at, known) }
  }
  const queue: Queue = {
    name,
    arn: formatArn('sqs', at.region, state.account, name),
    isFifo,
    created: io.wall,
    modified: io.wall,
    attributes: { ...defaults(isFifo), ...attributes },
    tags,
    messages: [],
    purged: null,
    recent: new Map(),
    sequence: 1,
  }
  state.queues.set(name, queue)
  emitQueue(at, queue, 'created')
  return { QueueUrl: urlOf(at, queue) }
}

function deleteQueue(at: OperationContext, { QueueUrl: url }: Input): Output {
  const queue = requireQueue(at, url)
  purge(at, queue)
  at.state.queues.delete(queue.name)
  emitQueue(at, queue, 'deleted')
  return {}
}

function listQueues(
  at: OperationContext,
  { QueueNamePrefix: prefix = '', MaxResults: most, NextToken: token }: Input,
): Output {
  const urls = [...at.state.queues.values()]
    .filter(({ name }) => name.startsWith(String(prefix)))
    .map((queue) => urlOf(at, queue))
  const from = token === undefined ? 0 : Number(atob(String(token)))
  const shown = urls.slice(from, from + Number(most ?? 1000))
  return {
    ...(shown.length > 0 ? { QueueUrls: shown } : {}),
    ...(most !== undefined && from + shown.length < urls.length
      ? { NextToken: btoa(String(from + shown.length)) }
      : {}),
  }
}

function setAttributes(at: OperationContext, { QueueUrl: url, Attributes: given = {} }: Input): Output {
  const queue = requireQueue(at, url)
  const attributes = validateQueueAttributes(at, given as Texts, queue.isFifo)
  Object.assign(queue, { attributes: { ...queue.attributes, ...attributes }, modified: at.io.wall })
  emitQueue(at, queue, 'changed')
  return {}
}

/** Source: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_PurgeQueue.html */
function purgeQueue(at: OperationContext, { QueueUrl: url }: Input): Output {
  const queue = requireQueue(at, url)
  if (queue.purged !== null && at.io.wall - queue.purged < 60_000) {
    throw new AwsError(
      'AWS.SimpleQueueService.PurgeQueueInProgress',
      `Only one PurgeQueue operation on ${queue.name} is allowed every 60 seconds.`,
      { type: 'PurgeQueueInProgress' },
    )
  }
  queue.purged = at.io.wall
  purge(at, queue)
  return {}
}

interface Hidden {
  Id: string
  ReceiptHandle: string
  VisibilityTimeout: number
}

/** Amazon SQS. Source: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/ */
export const sqs: Service = {
  name: 'sqs',
  namespace: 'com.amazonaws.sqs',
  operations: {
    CreateQueue: createQueue,
    DeleteQueue: deleteQueue,
    ListQueues: listQueues,
    SetQueueAttributes: setAttributes,
    PurgeQueue: purgeQueue,
    GetQueueUrl: (at, { QueueName: name }) => ({ QueueUrl: urlOf(at, requireQueue(at, name)) }),
    GetQueueAttributes(at, { QueueUrl: url, AttributeNames: names = [] }) {
      const attributes = selectQueueAttributes(at, requireQueue(at, url), names as string[])
      return Object.keys(attributes).length > 0 ? { Attributes: attributes } : {}
    },
    SendMessage: (at, input) => sendOne(at, requireQueue(at, input['QueueUrl']), input as Entry),
    SendMessageBatch: (at, input) =>
      batch<Entry & { Id: string }>(at, input, 'SendMessageBatch', (queue, entry) => sendOne(at, queue, entry)),
    ReceiveMessage: receiveMessage,
    DeleteMessage: (at, { QueueUrl: url, ReceiptHandle: receipt }) => {
      deleteMessage(at, requireQueue(at, url), String(receipt))
      return {}
    },
    DeleteMessageBatch: (at, input) =>
      batch<Hidden>(at, input, 'DeleteMessageBatch', (queue, { ReceiptHandle: receipt }) => {
        deleteMessage(at, queue, receipt)
        return {}
      }),
    ChangeMessageVisibility: (at, { QueueUrl: url, ReceiptHandle: receipt, VisibilityTimeout: seconds }) => {
      changeVisibility(at, requireQueue(at, url), String(receipt), Number(seconds))
      return {}
    },
    ChangeMessageVisibilityBatch: (at, input) =>
      batch<Hidden>(
        at,
        input,
        'ChangeMessageVisibilityBatch',
        (queue, { ReceiptHandle: receipt, VisibilityTimeout: seconds }) => {
          changeVisibility(at, queue, receipt, seconds)
          return {}
        },
      ),
    ListDeadLetterSourceQueues(at, { QueueUrl: url }) {
      const { name } = requireQueue(at, url)
      return {
        queueUrls: [...at.state.queues.values()]
          .filter((queue) => parseRedrivePolicy(queue)?.target === extractResourceName(name))
          .map((queue) => urlOf(at, queue)),
      }
    },
    TagQueue: (at, { QueueUrl: url, Tags: tags }) => {
      Object.assign(requireQueue(at, url).tags, tags)
      return {}
    },
    UntagQueue: (at, { QueueUrl: url, TagKeys: keys }) => {
      const { tags } = requireQueue(at, url)
      for (const key of keys as string[]) delete tags[key]
      return {}
    },
    ListQueueTags: (at, { QueueUrl: url }) => {
      const { tags } = requireQueue(at, url)
      return Object.keys(tags).length > 0 ? { Tags: tags } : {}
    },
  },
}
