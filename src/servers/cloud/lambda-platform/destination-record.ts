import { isoMillisecond } from '../../../lib/calendar.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { decodeUtf8 } from '../../payload.ts'
import type { Condition } from './retries.ts'
import type { QueuedEvent } from './state.ts'

/** JSON as it is. A body that is none becomes a text. */
function valueOf(body: Uint8Array): unknown {
  const text = decodeUtf8(body)
  return parseJson(text, text)
}

/**
 * What a destination gets: the event, and what came of it. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
 */
export function buildDestinationRecord(
  { invocation, tries, last }: QueuedEvent,
  condition: Condition | 'Success',
  arn: string,
  wall: number,
): string {
  const { id, version, body } = invocation
  return JSON.stringify({
    version: '1.0',
    timestamp: isoMillisecond(wall),
    requestContext: { requestId: id, functionArn: `${arn}:${version}`, condition, approximateInvokeCount: tries },
    requestPayload: valueOf(body),
    ...(last
      ? {
          responseContext: {
            statusCode: 200,
            executedVersion: version,
            ...(last.error === undefined ? {} : { functionError: 'Unhandled' }),
          },
          responsePayload: valueOf(last.body),
        }
      : {}),
  })
}

/**
 * What a dead-letter queue gets beside the event. Source: the section "Adding a dead-letter queue" of the same page.
 */
export function buildDeadLetterAttributes({
  invocation: { id },
  last,
}: QueuedEvent): Record<string, { DataType: string; StringValue: string }> {
  const error = last && valueOf(last.body)
  const message =
    typeof error === 'object' && error !== null && 'errorMessage' in error
      ? String(error.errorMessage)
      : 'Rate Exceeded.'
  return {
    RequestID: { DataType: 'String', StringValue: id },
    ErrorCode: { DataType: 'Number', StringValue: last ? '200' : '429' },
    ErrorMessage: { DataType: 'String', StringValue: message.slice(0, 1024) || 'Unknown' },
  }
}
