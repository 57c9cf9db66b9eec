import type { BusMessage, BusReplay } from '../../../contract/bus.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { reportProblem } from '../../message-broker.ts'
import { append, makeStream, nextId } from './commands/streams.ts'
import { newList, pushItem } from './data/list.ts'
import { notifyKeyChanged, readOrCreate, peek } from './keys/keyspace.ts'
import { newClient } from './server/clients.ts'
import { createCall } from './server/execute.ts'
import { publish } from './server/pubsub.ts'
import type { Broker, Call } from './state.ts'
import { emitGroup } from './events/groups.ts'
import { emitProduced } from './events/messages.ts'
import { fromText } from './wire/text.ts'
import { parseStrictId } from './commands/stream-ids.ts'
import { Fail } from './wire/reply.ts'

/** A call by the server itself instead of a client. */
const ownCall = (broker: Broker): Call => createCall(broker, newClient(broker, -1, 0), [])

/**
 * Publishes a learner's message (SPEC B4) to whatever has the name: a list, a stream, or a channel that somebody has
 * used before. Otherwise creates a stream.
 */
export function publishManually(broker: Broker, message: BusMessage, fault?: string): void {
  const call = ownCall(broker)
  const key = fromText(message.channel)
  const by = { from: '', ...(fault === undefined ? {} : { fault }) }
  const value = peek(broker, broker.state.dbs[0]!, key)?.value
  if (value?.type === 'list') {
    const text = fromText(message.body)
    pushItem(readOrCreate(call, key, 'list', newList), 'right', {
      text,
      message: emitProduced(broker, { channel: key, text, by, list: true }),
    })
    notifyKeyChanged(call, key, 'l', 'rpush')
  } else if (value === undefined && broker.state.heardOf.has(key)) publish(broker, key, fromText(message.body), by)
  else if (value !== undefined && value.type !== 'stream')
    reportProblem(broker, `nothing was published: ${message.channel} is a ${value.type}, not a stream, list or channel`)
  else {
    const stream = makeStream(call, key)
    append(call, key, stream, nextId(stream, { ms: null, seq: null }, broker.io.wall), fieldsOf(message), by)
    notifyKeyChanged(call, key, 't', 'xadd')
  }
}

/**
 * The fields of a stream's entry: the members of a JSON object, or the field `data` with any other text. Headers and a
 * key become fields, too.
 */
function fieldsOf({ body, headers, key }: BusMessage): string[] {
  const given = [...(key === null ? [] : [['key', key] as const]), ...headers]
  const fields = [...given, ...membersOf(body)].flatMap(([name, value]) => [fromText(name), fromText(value)])
  return fields.length > 0 ? fields : ['data', '']
}

function membersOf(body: string): [string, string][] {
  if (body === '') return []
  try {
    const read: unknown = JSON.parse(body)
    if (isRecord(read) && Object.keys(read).length > 0) {
      return Object.entries(read).map(([name, value]) => [
        name,
        typeof value === 'string' ? value : JSON.stringify(value),
      ])
    }
  } catch {
    /* Text that is not JSON stays text. */
  }
  return [['data', body]]
}

/** Makes a group read again from an entry, with XGROUP SETID to just before it. */
export function replayManually(broker: Broker, from: BusReplay): void {
  const key = fromText(from.channel)
  const value = peek(broker, broker.state.dbs[0]!, key)?.value
  if (value?.type !== 'stream') return reportProblem(broker, `nothing to replay: there is no stream ${from.channel}`)
  const group = value.groups.get(fromText(from.queue))
  if (group === undefined) return reportProblem(broker, `nothing to replay: ${from.channel} has no group ${from.queue}`)
  const id =
    from.offset === 'earliest' ? 0n : from.offset === 'latest' ? value.lastId + 1n : idFrom(String(from.offset))
  if (id === null)
    return reportProblem(
      broker,
      `nothing to replay: ${from.offset} is not the id of an entry, such as 1700000000000-0, nor earliest or latest`,
    )
  group.lastId = id === 0n ? 0n : id - 1n
  group.read = null
  notifyKeyChanged(ownCall(broker), key, 't', 'xgroup-setid')
  emitGroup(broker, key, fromText(from.queue), group, `reads from ${from.offset} on`)
}

function idFrom(text: string): bigint | null {
  try {
    return parseStrictId(text)
  } catch (error) {
    if (error instanceof Fail) return null
    throw error
  }
}
