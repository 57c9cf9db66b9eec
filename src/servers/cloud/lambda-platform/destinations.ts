import { call, type CompletedCall, type OutgoingRequest } from '../../http/call.ts'
import { encodeUtf8, decodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import { buildDeadLetterAttributes, buildDestinationRecord } from './destination-record.ts'
import type { Condition } from './retries.ts'
import type { Delivery, QueuedEvent, State } from './state.ts'

type Attributes = ReturnType<typeof buildDeadLetterAttributes>

const TIMEOUT_MS = 60_000

/**
 * Sends an event that is over to where the settings say: its record to a destination, the event itself to a dead-letter
 * queue. Returns the names of both.
 */
export function forward(io: ServerIo, state: State, event: QueuedEvent, condition: Condition | 'Success'): string[] {
  const { onSuccess, onFailure, deadLetters } = state.settings.asynchronous ?? {}
  const record = (): string => buildDestinationRecord(event, condition, state.arn, io.wall)
  if (condition === 'Success') return onSuccess === undefined ? [] : [deliver(io, state, event, onSuccess, record())]
  return [
    ...(deadLetters === undefined
      ? []
      : [deliver(io, state, event, deadLetters, decodeUtf8(event.invocation.body), buildDeadLetterAttributes(event))]),
    ...(onFailure === undefined ? [] : [deliver(io, state, event, onFailure, record())]),
  ]
}

function deliver(
  io: ServerIo,
  state: State,
  { invocation: { id } }: QueuedEvent,
  arn: string,
  message: string,
  attributes: Attributes = {},
): string {
  const [, service = '', region = '', account = '', name = ''] =
    /^arn:aws[\w-]*:(\w+):([\w-]*):(\d*):(.+)$/.exec(arn) ?? []
  const request = Object.hasOwn(REQUESTS, service)
    ? REQUESTS[service]!({ arn, region, account, name, aws: state.aws }, message, attributes)
    : null
  const to = name === '' ? arn : name.replace(/^function:/, '')
  if (request && URL.canParse(request.url))
    call(io, state.calls, { method: 'POST', ...request, timeout: TIMEOUT_MS }, { id, to })
  else
    io.problem(
      'function_destination',
      `${state.name} cannot hand ${id} on to ${arn}: a lab has queues (arn:aws:sqs:...), topics (arn:aws:sns:...) and functions (arn:aws:lambda:...:function:NAME).`,
    )
  return to
}

interface Target {
  arn: string
  region: string
  account: string
  name: string
  aws: string
}
type Request = Pick<OutgoingRequest, 'url' | 'headers' | 'body'>

/** By these headers the services of AWS, which share an address in a lab, know what is meant for them. */
const signed = (service: string, { region }: Target): Record<string, string> => ({
  Authorization: `AWS4-HMAC-SHA256 Credential=lambda/20260101/${region || 'us-east-1'}/${service}/aws4_request, SignedHeaders=host, Signature=0`,
})

const REQUESTS: Record<string, (to: Target, message: string, attributes: Attributes) => Request> = {
  sqs: (to, message, attributes) => ({
    url: `${to.aws}/`,
    headers: {
      ...signed('sqs', to),
      'Content-Type': 'application/x-amz-json-1.0',
      'X-Amz-Target': 'AmazonSQS.SendMessage',
    },
    body: encodeUtf8(
      JSON.stringify({
        QueueUrl: `${to.aws}/${to.account}/${to.name}`,
        MessageBody: message,
        MessageAttributes: attributes,
      }),
    ),
  }),
  sns(to, message, attributes) {
    const fields: [string, string][] = Object.entries(attributes).flatMap(
      ([name, { DataType, StringValue }], i): [string, string][] => {
        const entry = `MessageAttributes.entry.${i + 1}`
        return [
          [`${entry}.Name`, name],
          [`${entry}.Value.DataType`, DataType],
          [`${entry}.Value.StringValue`, StringValue],
        ]
      },
    )
    const form = new URLSearchParams([
      ['Action', 'Publish'],
      ['Version', '2010-03-31'],
      ['TopicArn', to.arn],
      ['Message', message],
      ...fields,
    ])
    return {
      url: `${to.aws}/`,
      headers: { ...signed('sns', to), 'Content-Type': 'application/x-www-form-urlencoded; charset=utf-8' },
      body: encodeUtf8(form.toString()),
    }
  },
  lambda({ name }, message) {
    const [, target = ''] = /^function:([^:]+)/.exec(name) ?? []
    return {
      url: `http://${target}:8080/2015-03-31/functions/${target}/invocations`,
      headers: { 'Content-Type': 'application/json', 'X-Amz-Invocation-Type': 'Event' },
      body: encodeUtf8(message),
    }
  },
}

/** Lambda drops what it cannot deliver, and only counts it. A learner is told. */
export function onDeliveryResult(
  io: ServerIo,
  { name }: State,
  { what: { id, to }, outcome }: CompletedCall<Delivery>,
): void {
  if ('status' in outcome && outcome.status < 300) return
  const why = 'error' in outcome ? outcome.error : `status ${outcome.status}: ${outcome.body.slice(0, 500)}`
  io.problem('function_destination', `${name} could not hand ${id} on to ${to}, so it is lost: ${why}`)
}
