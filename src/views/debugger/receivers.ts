import type { EventOf } from '../../contract/events.ts'
import type { Recording } from '../../contract/recording.ts'
import { firstAfter } from '../reducers/index.ts'

/** How many steps after a delivery its consumer is looked for. */
const MAX_SEARCH_STEPS = 5000
/** How much of a body is looked for. A recorded text is longer than this. */
const [CHARACTERS, WORDS] = [200, 15]

/** A list of messages, or what Kafka's `getmany` returns. */
const BATCH = /^\{"text": "(\[|\{TopicPartition)/
/** The objects in which aio-pika, aiokafka and nats-py deliver a message. */
const DELIVERED = /^\{"text": "(<IncomingMessage>|ConsumerRecord\(|Msg\()/

/** How sure a sign of a delivery a value is; 0 is the surest. */
const rankOf = (value: string): number => (DELIVERED.test(value) ? 0 : BATCH.test(value) ? 2 : 1)

/**
 * Finds the step at which a consumer begins on a message: the first at which a variable takes on its content. Clients
 * read ahead in tasks of their own, so neither the time nor the task tells. `taken` collects the steps and
 * values that have their message.
 */
export function findReceivingStep(
  { calls, steps }: Recording,
  { seq, to, offset, system }: EventOf<'bus.deliver'>,
  { body }: EventOf<'bus.produce'>,
  taken: Set<number | string>,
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
      : (signs.length > 0 || DELIVERED.test(value)) && signs.every((word) => value.includes(word))
  const found: { step: number; value: string; rank: number }[] = []
  const from = firstAfter(steps.length, (step) => steps[step]!.events, seq)
  for (let step = from; step < Math.min(steps.length, from + MAX_SEARCH_STEPS) && found.at(-1)?.rank !== 0; step++) {
    const { call, changes } = steps[step]!
    if (taken.has(step) || calls[call]!.process !== to) continue
    const values = changes.flatMap(([name, value]) =>
      value && !name.startsWith('.') && hasMessage(value) ? value : [],
    )
    const ranked = values.filter((value) => !taken.has(value)).map((value) => ({ step, value, rank: rankOf(value) }))
    found.push(...ranked.sort((a, b) => b.rank - a.rank))
  }
  const [best] = found.sort((a, b) => a.rank - b.rank)
  if (best === undefined) return undefined
  taken.add(best.step)
  // The same object, passed on to a helper, is no further delivery of a message with the same content.
  if (best.rank === 0) taken.add(best.value)
  return best.step
}
