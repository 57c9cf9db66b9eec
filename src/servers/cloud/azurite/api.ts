import { toHex } from '../../../lib/bytes.ts'
import { httpDate, isoTime } from '../../../lib/calendar.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { explainOnce, type Explained } from '../../explain-once.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import type { ServerIo } from '../../server.ts'
import { randomUuid } from '../../uuid.ts'
import { hasRoomFor, QUEUES_FULL } from '../queue-limit.ts'
import { measureQueues, listVisibleMessages, type Message, type Queues } from './queue.ts'

/**
 * Azure's REST API for queues. Sources: https://learn.microsoft.com/rest/api/storageservices/queue-service-rest-api,
 * and Azurite 3.35 for the texts.
 */

const XML = 'application/xml'
const HEADER = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>'
const SECOND = 1000
/** 31 December 9999, in ms since 1970. */
const FOREVER = 253_402_214_400_000

/** Error codes with their status and text. */
const ERRORS = {
  QueueNotFound: [404, 'The specified queue does not exist.'],
  MessageNotFound: [404, 'The specified message does not exist.'],
  InvalidResourceName: [400, 'The specified resource name contains invalid characters.'],
  PopReceiptMismatch: [400, 'The specified pop receipt did not match the pop receipt for a dequeued message.'],
  OutOfRangeQueryParameterValue: [
    400,
    'One of the query parameters specified in the request URI is outside the permissible range.',
  ],
  MissingRequiredQueryParameter: [400, "A query parameter that's mandatory for this request is not specified."],
  UnsupportedHttpVerb: [405, "The resource doesn't support specified Http Verb."],
  ServerBusy: [503, 'The server is currently unable to receive requests. Please retry your request.'],
  InvalidXmlDocument: [400, 'XML specified is not syntactically valid.'],
} as const

class Refused extends Error {
  readonly code: keyof typeof ERRORS
  constructor(code: keyof typeof ERRORS) {
    super(code)
    this.code = code
  }
}

export function answer(io: ServerIo, state: Explained & { queues: Queues }, request: ServedRequest): ServedResponse {
  const { queues } = state
  try {
    const [, , name = '', part, id] = decoded(request.path).split('/')
    if (name === '') return list(queues, request)
    if (part === undefined) return ofQueue(queues, name, request)
    const queue = queues.get(name)
    if (!queue) throw new Refused('QueueNotFound')
    if (request.method === 'POST' && !hasRoomFor(measureQueues(queues), textIn(request) ?? '')) {
      explainOnce(io, state, 'limit', QUEUES_FULL)
      throw new Refused('ServerBusy')
    }
    return id === undefined ? ofMessages(io, queue, request) : ofMessage(io, queue, id, request)
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    const [status, text] = ERRORS[error.code]
    const body = `${HEADER}\n<Error>\n  <Code>${error.code}</Code>\n  <Message>${text}\nRequestId:${randomUuid(io)}\nTime:${isoTime(io.wall)}</Message>\n</Error>`
    return { status, type: XML, body, headers: { 'x-ms-error-code': error.code } }
  }
}

function decoded(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    throw new Refused('InvalidResourceName')
  }
}

function list(queues: Queues, request: ServedRequest): ServedResponse {
  const prefix = request.query.get('prefix') ?? ''
  const found = [...queues.keys()]
    .filter((name) => name.startsWith(prefix))
    .sort()
    .map((name) => `<Queue><Name>${name}</Name></Queue>`)
  const host = getHeader(request, 'host') ?? ''
  return xml(
    200,
    `<EnumerationResults ServiceEndpoint="http://${escaped(host)}${escaped(request.path.replace(/\/$/, ''))}">${prefix === '' ? '<Prefix/>' : `<Prefix>${escaped(prefix)}</Prefix>`}<MaxResults>5000</MaxResults><Queues>${found.join('')}</Queues><NextMarker/></EnumerationResults>`,
  )
}

function ofQueue(queues: Queues, name: string, { method }: ServedRequest): ServedResponse {
  const queue = queues.get(name)
  if (method === 'PUT') {
    if (!/^(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) throw new Refused('InvalidResourceName')
    if (!queue) queues.set(name, [])
    return nothing(queue ? 204 : 201)
  }
  if (!queue) throw new Refused('QueueNotFound')
  if (method === 'GET' || method === 'HEAD')
    return nothing(200, { 'x-ms-approximate-messages-count': String(queue.length) })
  if (method !== 'DELETE') throw new Refused('UnsupportedHttpVerb')
  queues.delete(name)
  return nothing(204)
}

function ofMessages(io: ServerIo, queue: Message[], request: ServedRequest): ServedResponse {
  if (request.method === 'POST') return put(io, queue, request)
  if (request.method === 'DELETE') {
    queue.length = 0
    return nothing(204)
  }
  if (request.method !== 'GET') throw new Refused('UnsupportedHttpVerb')
  const found = listVisibleMessages(queue, io.wall, numberIn(request, 'numofmessages', 1, 1, 32))
  const isPeek = request.query.get('peekonly') === 'true'
  const hidden = isPeek ? 0 : numberIn(request, 'visibilitytimeout', 30, 1, 7 * 86_400)
  if (!isPeek)
    for (const message of found)
      Object.assign(message, { visible: io.wall + hidden * SECOND, receipt: receipt(io), count: message.count + 1 })
  return messages(
    200,
    found.map((message) => [
      ...(isPeek ? placed(message) : taken(message)),
      ['DequeueCount', message.count],
      ['MessageText', message.text],
    ]),
  )
}

function put(io: ServerIo, queue: Message[], request: ServedRequest): ServedResponse {
  const text = textIn(request)
  if (text === undefined) throw new Refused('InvalidXmlDocument')
  const life = numberIn(request, 'messagettl', 7 * 86_400, -1, Number.MAX_SAFE_INTEGER)
  const visible = io.wall + numberIn(request, 'visibilitytimeout', 0, 0, 7 * 86_400) * SECOND
  const message: Message = {
    id: randomUuid(io),
    text,
    inserted: io.wall,
    expires: life === -1 ? FOREVER : Math.min(FOREVER, io.wall + life * SECOND),
    visible,
    receipt: receipt(io),
    count: 0,
  }
  queue.push(message)
  return messages(201, [taken(message)])
}

/** Deletes a message, or changes its text and the time until which others do not see it. */
function ofMessage(io: ServerIo, queue: Message[], id: string, request: ServedRequest): ServedResponse {
  const at = queue.findIndex((message) => message.id === id && message.expires > io.wall)
  const message = queue[at]
  const given = request.query.get('popreceipt')
  if (given === null) throw new Refused('MissingRequiredQueryParameter')
  if (!message) throw new Refused('MessageNotFound')
  if (message.receipt !== given) throw new Refused('PopReceiptMismatch')
  if (request.method === 'DELETE') {
    queue.splice(at, 1)
    return nothing(204)
  }
  if (request.method !== 'PUT') throw new Refused('UnsupportedHttpVerb')
  if (!request.query.has('visibilitytimeout')) throw new Refused('MissingRequiredQueryParameter')
  Object.assign(message, {
    text: textIn(request) ?? message.text,
    visible: io.wall + numberIn(request, 'visibilitytimeout', 0, 0, 7 * 86_400) * SECOND,
    receipt: receipt(io),
  })
  return nothing(204, { 'x-ms-popreceipt': message.receipt, 'x-ms-time-next-visible': httpDate(message.visible) })
}

// -- parts
// -----------------------------------------------------------------------------------------------------------------------
type Fields = [name: string, value: string | number][]

const placed = ({ id, inserted, expires }: Message): Fields => [
  ['MessageId', id],
  ['InsertionTime', httpDate(inserted)],
  ['ExpirationTime', httpDate(expires)],
]
const taken = (message: Message): Fields => [
  ...placed(message),
  ['PopReceipt', message.receipt],
  ['TimeNextVisible', httpDate(message.visible)],
]
const messages = (status: number, all: Fields[]): ServedResponse =>
  xml(
    status,
    all.length === 0
      ? '<QueueMessagesList/>'
      : `<QueueMessagesList>${all.map((fields) => `<QueueMessage>${fields.map(([name, value]) => `<${name}>${escaped(String(value))}</${name}>`).join('')}</QueueMessage>`).join('')}</QueueMessagesList>`,
  )

const xml = (status: number, body: string): ServedResponse => ({ status, type: XML, body: HEADER + body })
const nothing = (status: number, headers: Record<string, string> = {}): ServedResponse => ({
  status,
  type: XML,
  body: '',
  headers,
})

function numberIn({ query }: ServedRequest, name: string, otherwise: number, least: number, most: number): number {
  const value = Number(query.get(name) ?? otherwise)
  if (!Number.isInteger(value) || value < least || value > most) throw new Refused('OutOfRangeQueryParameterValue')
  return value
}

const textIn = ({ body }: ServedRequest): string | undefined => {
  const document = new TextDecoder().decode(body)
  const text =
    /<MessageText>([\s\S]*?)<\/MessageText>/.exec(document)?.[1] ??
    (/<MessageText\s*\/>/.test(document) ? '' : undefined)
  return text?.replace(
    /&(lt|gt|quot|apos|amp|#\d+|#x[\da-f]+);/gi,
    (_all, name: string) =>
      ENTITIES[name.toLowerCase()] ?? character(Number(name.replace('#', '').replace(/^x/i, '0x'))),
  )
}
function character(code: number): string {
  if (code > 0x10_ffff) throw new Refused('InvalidXmlDocument')
  return String.fromCodePoint(code)
}
const ENTITIES: Record<string, string> = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' }
const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[sign]!)

/** Real ones are in base64, but nobody reads them. */
const receipt = (io: ServerIo): string => toHex(io.random(12))
