import { AWS_ACCOUNTS, type AwsSettings } from '../../../contract/aws.ts'
import type { BusMessage } from '../../../contract/bus.ts'
import {
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type CallTimeout,
  type CompletedCall,
} from '../../http/call.ts'
import { openRequests, serve } from '../../http/serve.ts'
import type { MessageBroker } from '../../message-broker.ts'
import { answer, answerLater, callOperation } from './dispatch.ts'
import { newState } from './dynamodb/state.ts'
import { warnIneffectiveFault } from './faults.ts'
import { parseInitCalls } from './init-scripts.ts'
import { concurrencyChanged } from './lambda-api/concurrency.ts'
import { toInvokeAnswer } from './lambda-api/invoke.ts'
import { batchEnded, onPauseEnd, poll, onBatchWindowEnd, type PauseDue, type WindowDue } from './lambda-api/poll.ts'
import type { Outgoing } from './outgoing.ts'
import { toAwsError, type DeferredAnswer, type OperationContext } from './service.ts'
import { attempt, onDeliveryResult, type DeliveryDue } from './sns/send.ts'
import { publish } from './sns/publish.ts'
import { sendOne } from './sqs/send.ts'
import { becameVisible, type VisibleDue } from './sqs/messages.ts'
import { removeReceiver, serveReceivers, onLongPollTimeout, type WaitDue } from './sqs/receive.ts'
import type { Aws } from './state.ts'
import { scheduleStreamReads, readDue, recordsEnded, type ReadDue } from './streams/poll.ts'
import { expire, planExpiry, type ExpiryDue } from './dynamodb-service.ts'

type Due = VisibleDue | WaitDue | WindowDue | PauseDue | ReadDue | ExpiryDue | DeliveryDue | CallTimeout

const MAX_BODY_BYTES = 8 * 1024 * 1024
const DEFAULT: AwsSettings = { port: 4566 }

/** AWS's services for messages, tables and functions behind one address, as LocalStack and moto's server have them. */
export const aws: MessageBroker<Aws> = {
  system: 'aws',
  start(io, { aws: settings = DEFAULT, functions = {}, env }) {
    const { port, calls = [] } = settings
    const state: Aws = {
      account: AWS_ACCOUNTS[port] ?? AWS_ACCOUNTS[DEFAULT.port]!,
      port,
      requests: new Map(),
      open: new Map(),
      calls: new Map(),
      messages: 0,
      queues: new Map(),
      queued: { messages: 0, characters: 0 },
      receivers: [],
      topics: new Map(),
      mappings: new Map(),
      functions,
      triggered: new Map(),
      tables: newState(),
      expiry: null,
    }
    const scripted = parseInitCalls(io.texts(), env, (text) => io.problem('aws', text))
    const at = own({ io, state })
    for (const { service, action, input, region = at.region } of [...calls, ...scripted]) {
      try {
        callOperation({ ...at, region }, { service, action }, input)
      } catch (error) {
        io.problem('aws', `${service}:${action} failed at the start: ${toAwsError(error).message}`)
      }
    }
    io.listen(port)
    io.log('Ready.')
    // The calls may have sent messages for which functions or others wait.
    act({ io, state }, () => {})
    return state
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd, MAX_BODY_BYTES),
  data(io, state, fd, bytes) {
    act({ io, state }, (at) => {
      if (!serve(io, state.requests, fd, bytes, answer(at, fd))) ended(at, callAnswered(io, state.calls, fd, bytes))
    })
  },
  closed(io, state, fd) {
    act({ io, state }, (at) => {
      if (state.requests.delete(fd)) {
        state.open.delete(fd)
        removeReceiver(at, fd)
      } else ended(at, callClosed(io, state.calls, fd))
    })
  },
  connected(io, state, fd, ok) {
    act({ io, state }, (at) => {
      ended(at, callConnected(io, state.calls, fd, ok))
    })
  },
  timer(io, state, what) {
    act({ io, state }, (at) => {
      fallDue(at, what as Due)
    })
  },
  publish(io, state, message) {
    act({ io, state }, (at) => {
      send(at, message)
    })
  },
  replay: (io) => io.problem('aws', 'SQS keeps no message that was deleted, so nobody can read one again'),
  fault(io, state, id, spec) {
    if (spec.type !== 'poison') return warnIneffectiveFault({ io }, spec)
    io.hit(id, `a message that cannot be read lies in ${spec.channel}`)
    act({ io, state }, (at) => {
      send(at, { channel: spec.channel, key: spec.key ?? null, headers: [], body: spec.body ?? '\u0000{"poison' }, id)
    })
  },
  disk: () => null,
}

type Inside = Pick<OperationContext, 'io' | 'state'>
const own = (at: Inside): OperationContext => ({
  ...at,
  fd: null,
  from: '',
  region: 'us-east-1',
  host: `aws:${at.state.port}`,
})

/** Does something, and then what follows from it. An error is reported, and the server goes on. */
function act(at: Inside, what: (at: Inside) => void): void {
  for (const part of [what, settle]) {
    try {
      part(at)
    } catch (error) {
      at.io.problem('aws', toAwsError(error).message)
    }
  }
}

function fallDue(at: Inside, due: Due): void {
  if ('visible' in due) becameVisible(at, due)
  else if ('waited' in due) tell(at, onLongPollTimeout(at, due))
  else if ('window' in due) onBatchWindowEnd(at, due)
  else if ('paused' in due) onPauseEnd(at, due)
  else if ('reads' in due) readDue(at, due)
  else if ('expires' in due) expire(at)
  else if ('again' in due) attempt(at, due.again)
  else ended(at, callTimedOut(at.io, at.state.calls, due))
}

/** Sends a learner's message to the topic or the queue of that name. */
function send(at: Inside, { channel, key, headers, body }: BusMessage, fault?: string): void {
  const attributes = Object.fromEntries(
    headers.map(([name, value]) => [name, { DataType: 'String', StringValue: value }]),
  )
  const group = key === null ? {} : { MessageGroupId: key }
  const queue = at.state.queues.get(channel)
  const topic = [...at.state.topics.values()].find(({ name }) => name === channel)
  try {
    if (queue) sendOne(own(at), queue, { MessageBody: body, MessageAttributes: attributes, ...group }, fault)
    else if (topic) publish(own(at), topic, { Message: body, MessageAttributes: attributes, ...group }, fault)
    else at.io.problem('aws', `nothing was sent: there is no queue and no topic ${channel}`)
  } catch (error) {
    at.io.problem('aws', `nothing was sent: ${toAwsError(error).message}`)
  }
}

/** A request of the server's own has an outcome. */
function ended(at: Inside, done: CompletedCall<Outgoing> | null): void {
  if (!done) return
  const { what, outcome } = done
  if (what.kind === 'invoke') tell(at, toInvokeAnswer(what.fd, outcome))
  else if (what.kind === 'concurrency') tell(at, concurrencyChanged(what.fd, what.reserved, outcome))
  else if (what.kind === 'batch') batchEnded(at, what.mapping, what.receipts, outcome)
  else if (what.kind === 'records') recordsEnded(at, what.mapping, what.lane, outcome)
  else onDeliveryResult(at, what.delivery, outcome)
}

const tell = (at: Inside, { fd, result }: DeferredAnswer): void => answerLater(at, fd, result)

/**
 * After whatever has happened: those who wait for messages get them. Twice, because either may make dead letters, for
 * which others wait.
 */
function settle(at: Inside): void {
  for (let i = 0; i < 2; i++) {
    for (const answered of serveReceivers(at)) tell(at, answered)
    poll(at)
  }
  scheduleStreamReads(at)
  planExpiry(at)
}
