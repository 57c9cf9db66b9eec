import { md5 } from '@noble/hashes/legacy.js'
import { toHex } from '../../../../lib/bytes.ts'
import { extractResourceName } from '../ids.ts'
import { AwsError, type OperationContext } from '../service.ts'
import type { Attributes, Queue } from './types.ts'

export const queueNotFoundError = (): AwsError =>
  new AwsError('AWS.SimpleQueueService.NonExistentQueue', 'The specified queue does not exist.', {
    type: 'QueueDoesNotExist',
  })

/** The queue of a URL, or of a name, which AWS takes as well. */
export function requireQueue({ state }: Pick<OperationContext, 'state'>, url: unknown): Queue {
  const queue = state.queues.get(extractResourceName(String(url ?? '')))
  if (!queue) throw queueNotFoundError()
  return queue
}

/** A setting of a queue that is a number. */
export const getNumericAttribute = ({ attributes }: Queue, name: string): number => Number(attributes[name])

const encoder = new TextEncoder()
export const md5Hex = (text: string): string => toHex(md5(encoder.encode(text)))

/**
 * Source:
 * https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-message-metadata.html#sqs-attributes-md5-message-digest-calculation
 */
export function md5OfAttributes(attributes: Attributes): string {
  const digest = md5.create()
  const add = (bytes: Uint8Array): void => {
    digest
      .update(Uint8Array.of(bytes.length >>> 24, bytes.length >>> 16, bytes.length >>> 8, bytes.length))
      .update(bytes)
  }
  for (const name of Object.keys(attributes).sort()) {
    const { DataType: type, StringValue: text, BinaryValue: binary } = attributes[name]!
    add(encoder.encode(name))
    add(encoder.encode(type))
    digest.update(Uint8Array.of(binary === undefined ? 1 : 2))
    add(binary === undefined ? encoder.encode(text) : Uint8Array.from(atob(binary), (letter) => letter.charCodeAt(0)))
  }
  return toHex(digest.digest())
}
