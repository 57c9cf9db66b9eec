import { isoMillisecond, isoSecond } from '../../../../lib/calendar.ts'
import { formatSequenceNumber, type Stream } from '../dynamodb/data/stream.ts'
import type { DiscardedBatch } from './reader.ts'

interface LastCall {
  functionArn: string
  requestId: string
  now: number
}

/**
 * What a destination gets of records that were given up: where they are in the stream, not the records themselves.
 * https://docs.aws.amazon.com/lambda/latest/dg/services-dynamodb-errors.html
 */
export function failureMessage(
  { arn, shard }: Stream,
  { records, condition, calls }: DiscardedBatch,
  { functionArn, requestId, now }: LastCall,
): Record<string, unknown> {
  const [first, last] = [records[0]!, records.at(-1)!]
  return {
    requestContext: { requestId, functionArn, condition, approximateInvokeCount: calls },
    responseContext: { statusCode: 200, executedVersion: '$LATEST', functionError: 'Unhandled' },
    version: '1.0',
    timestamp: isoMillisecond(now),
    DDBStreamBatchInfo: {
      shardId: shard,
      startSequenceNumber: formatSequenceNumber(first.number),
      endSequenceNumber: formatSequenceNumber(last.number),
      approximateArrivalOfFirstRecord: isoSecond(first.at),
      approximateArrivalOfLastRecord: isoSecond(last.at),
      batchSize: records.length,
      streamArn: arn,
    },
  }
}
