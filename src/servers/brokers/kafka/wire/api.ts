import { structKind, type FieldInput, type Kind, type Value } from './fields.ts'
import type { Reader } from './reader.ts'
import { Writer } from './writer.ts'

/** A request and its answer, in all versions that the broker supports. */
export interface Api<Q, R> {
  name: string
  key: number
  min: number
  max: number
  /** The first version with compact lengths and tagged fields. */
  flexible: number
  request: Kind<Q>
  response: Kind<R>
}

export function api<Q, R>(
  name: string,
  key: number,
  min: number,
  max: number,
  flexible: number,
  request: Q,
  response: R,
): Api<Value<Q>, Value<R>> {
  return { name, key, min, max, flexible, request: structKind(request), response: structKind(response) }
}

export type RequestOf<A> = A extends Api<infer Q, unknown> ? Q : never
type ResponseOf<A> = A extends Api<infer _Q, infer R> ? R : never
export type Answer<A> = FieldInput<ResponseOf<A>>

const ANY = { nullable: false }

export const readRequest = <Q, R>(api: Api<Q, R>, reader: Reader, version: number): Q =>
  api.request.read(reader, { version, flexible: version >= api.flexible, ...ANY })

/** A complete frame: length, correlation id and answer. */
export function responseFrame<Q, R>(
  api: Api<Q, R>,
  version: number,
  correlationId: number,
  answer: FieldInput<R>,
): Uint8Array {
  const writer = new Writer()
  writer.int32(0)
  writer.int32(correlationId)
  const flexible = version >= api.flexible
  // ApiVersions keeps the first header version, so that a client can read it before it knows the broker's versions
  // (KIP-511).
  if (flexible && api.name !== 'ApiVersions') writer.uvarint(0)
  api.response.write(writer, answer as R, { version, flexible, ...ANY })
  writer.setInt32(0, writer.length - 4)
  return writer.done()
}
