import type { EventOf } from '../../contract/events.ts'
import type { Recording } from '../../contract/recording.ts'
import { firstAfter } from '../reducers/index.ts'

/** How many steps after a delivery its consumer is looked for. */
const MOST_STEPS = 5000
/** How much of a body is looked for. A recorded text is longer than this. */
const [CHARACTERS, WORDS] = [200, 15]

/** A list of messages, or what Kafka's `getmany` returns. */
const BATCH = /^\{"text": "(\[|\{TopicPartition)/

/**
 * Finds the step at which a consumer begins on a message: the first at which a variable takes on its content. Clients
 * read ahead in tasks of their own, so neither the time nor the task tells. `taken`: steps that have their message.
 */
export function receiverOf(
  { calls, steps }: Recording,
  { seq, to, offset, system }: EventOf<'bus.deliver'>,
  { body }: EventOf<'bus.produce'>,
  taken: ReadonlySet<number>,
): number | undefined {
  const words =
    body.text
      .slice(0, CHARACTERS)
      .replaceAll(/\\u\w{4}|\\./g, ' ')
      .match(/\w+/g) ?? []
  const signs = words.filter((word) => !/^(true|false|null)$/.test(word)).slice(0, WORDS)
  const hasMessage = (value: string): boolean =>
    system === 'kafka' && value.includes('["offset", ')
      ? value.includes(`["offset", {"text": "${offset}"}]`)
      : signs.length > 0 && signs.every((word) => value.includes(word))
  let inBatch: number | undefined
  const from = firstAfter(steps.length, (step) => steps[step]!.events, seq)
  for (let step = from; step < Math.min(steps.length, from + MOST_STEPS); step++) {
    const { call, changes } = steps[step]!
    if (taken.has(step) || calls[call]!.process !== to) continue
    const values = changes.flatMap(([name, value]) =>
      value && !name.startsWith('.') && hasMessage(value) ? value : [],
    )
    if (values.some((value) => !BATCH.test(value))) return step
    if (values.length > 0) inBatch ??= step
  }
  return inBatch
}
