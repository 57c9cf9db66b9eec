import type { Broker, Confirm } from '../state.ts'

/** Records that a queue has accepted or refused a publish. */
export function recordConfirm(broker: Broker, confirm: Confirm, taken: boolean): void {
  confirm.waiting--
  if (!taken) confirm.refused = true
  if (confirm.waiting === 0) queueConfirm(broker, confirm)
}

/** Queues the answer to a publish that all queues have handled. Answers are sent together at the end of the step. */
export function queueConfirm(broker: Broker, { channel, sequence, refused }: Confirm): void {
  channel.unconfirmed.delete(sequence)
  if (refused && channel.tx !== null) channel.tx.failed = true
  if (channel.tx === null) (refused ? channel.rejected : channel.confirmed).push(sequence)
  if (!broker.state.speaking.includes(channel)) broker.state.speaking.push(channel)
}
