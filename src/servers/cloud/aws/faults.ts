import type { BrokerFault } from '../../../contract/faults-broker.ts'
import type { OperationContext, Input } from './service.ts'
import { extractResourceName } from './ids.ts'

/** Faults that AWS cannot have, and why. */
const MEANS_NOTHING: Partial<Record<BrokerFault['type'], string>> = {
  leader_election: 'nobody sees who leads its queues',
  rebalance: 'its consumers have no groups',
  full_queue: 'its queues have no limit',
  eviction: 'its queues drop messages by their age only',
}

/** Says if a fault will have no effect. */
export function warnIneffectiveFault({ io }: Pick<OperationContext, 'io'>, { type }: BrokerFault): void {
  const why = MEANS_NOTHING[type]
  if (why !== undefined) io.problem('aws', `${type} means nothing to AWS: ${why}`)
}

/** [F30] Whether the response to a call that has sent messages is lost. boto3 then sends them again. */
export function losesResponse(
  { io, fd }: Pick<OperationContext, 'io' | 'fd'>,
  action: string,
  { QueueUrl: url, TopicArn: arn }: Input,
): boolean {
  if (!/^(SendMessage|Publish)(Batch)?$/.test(action)) return false
  const channel = extractResourceName(String(url ?? arn))
  const fault = io.faults('lost_ack').find(({ spec }) => spec.channel === undefined || spec.channel === channel)
  return fault !== undefined && io.strikes(fault, `the response to a message for ${channel} is lost`, fd ?? undefined)
}
