import type { CollectorProcessor } from '../../../contract/otel-collector.ts'
import { msToNs } from '../../../lib/time.ts'
import { groupBy } from '../../../lib/group-by.ts'
import { countRecords, type Item, type Signal } from '../../../protocols/otlp/telemetry.ts'
import type { ServerIo } from '../../server.ts'
import { exportItems } from './exporters.ts'
import { log } from './log.ts'
import { applyProcessor } from './processors.ts'
import { processorBufferKey, type Alarm, type ProcessorBuffer, type State } from './state.ts'
import { shouldKeepTrace } from './tail-sampling.ts'

/**
 * Takes what a receiver has got through each pipeline that begins with it. Answers why nothing more is taken for now,
 * or ''. `sender`: its key in the state's `senders`.
 */
export function runPipelines(
  io: ServerIo,
  state: State,
  receiver: string,
  signal: Signal,
  items: readonly Item[],
  sender?: number,
): string {
  const refusals = state.config.pipelines.map((pipeline, i) =>
    pipeline.signal === signal && pipeline.receivers.includes(receiver) ? pass(io, state, i, 0, items, sender) : '',
  )
  return refusals.find((reason) => reason !== '') ?? ''
}

/** Passes items on, from the processor at `place` of a pipeline. A processor that holds them back has taken them. */
function pass(
  io: ServerIo,
  state: State,
  pipeline: number,
  place: number,
  items: readonly Item[],
  sender?: number,
): string {
  const { signal, processors, exporters } = state.config.pipelines[pipeline]!
  let rest = items
  for (let i = place; i < processors.length && rest.length > 0; i++) {
    const processor = state.config.processors[processors[i]!]!
    if (processor.type === 'memory_limiter' && waitingBytes(state) > processor.limit) {
      log(io, 'warn', 'Memory usage is above soft limit. Refusing data.', {
        cur_mem_mib: Math.ceil(waitingBytes(state) / 1024 / 1024),
      })
      return 'data refused due to high memory usage'
    }
    if (processor.type === 'batch' || (processor.type === 'tail_sampling' && signal === 'traces')) {
      hold(io, state, { pipeline, place: i }, processor, rest)
      return ''
    }
    rest = applyProcessor(processor, signal, rest)
  }
  if (rest.length === 0) return ''
  return (
    exporters
      .map((exporter) => exportItems(io, state, exporter, signal, rest, sender))
      .find((reason) => reason !== '') ?? ''
  )
}

/** What an item takes that waits in a processor, about. */
const ITEM_BYTES = 1024

const waitingBytes = ({ held, exports }: State): number =>
  [...held.values()].reduce(
    (sum, { items, spans }) => sum + ITEM_BYTES * (items.length + spans),
    [...exports.values()].reduce((sum, { body }) => sum + body.length, 0),
  )

type At = Extract<Alarm, { pass: object }>['pass']

function hold(
  io: ServerIo,
  state: State,
  at: At,
  processor: Extract<CollectorProcessor, { type: 'batch' | 'tail_sampling' }>,
  items: readonly Item[],
): void {
  const key = processorBufferKey(at.pipeline, at.place)
  const held: ProcessorBuffer = state.held.get(key) ?? { items: [], timer: null, traces: new Map(), spans: 0 }
  state.held.set(key, held)
  if (processor.type === 'tail_sampling')
    return sample(io, state, { at, held, wait: processor.wait, most: processor.traces }, items as Item<'traces'>[])
  held.items.push(...items)
  const isFull = countRecords(held.items) >= processor.size
  if (isFull || processor.timeout === 0) letGo(io, state, at, held, processor.most)
  else held.timer ??= io.at(io.now + msToNs(processor.timeout), { pass: at } satisfies Alarm)
}

/** A sampler decides a while after the first span of a trace. Those that come later go the same way. Beyond `most` traces, it forgets the oldest, decided or not. */
function sample(
  io: ServerIo,
  state: State,
  { at, held, wait, most }: { at: At; held: ProcessorBuffer; wait: number; most: number },
  items: readonly Item<'traces'>[],
): void {
  for (const [trace, spans] of groupBy(items, ({ record }) => record.traceId)) {
    const known = held.traces.get(trace)
    if (known === true) pass(io, state, at.pipeline, at.place + 1, spans)
    if (typeof known === 'boolean') continue
    held.spans += spans.length
    if (known) for (const span of spans) known.push(span)
    else {
      held.traces.set(trace, [...spans])
      io.at(io.now + msToNs(wait), { pass: at, trace } satisfies Alarm)
    }
  }
  for (const [trace, known] of held.traces) {
    if (held.traces.size <= most) break
    held.traces.delete(trace)
    if (typeof known !== 'boolean') held.spans -= known.length
  }
}

/** The time of a processor that holds items back has come. */
export function flushProcessor(
  io: ServerIo,
  state: State,
  { pass: at, trace }: Extract<Alarm, { pass: object }>,
): void {
  const held = state.held.get(processorBufferKey(at.pipeline, at.place))
  const processor = state.config.processors[state.config.pipelines[at.pipeline]!.processors[at.place]!]!
  if (!held) return
  if (processor.type !== 'tail_sampling')
    return letGo(io, state, at, held, processor.type === 'batch' ? processor.most : 0)
  const spans = held.traces.get(trace!)
  if (!Array.isArray(spans)) return
  const isKept = processor.policies.some((policy) => shouldKeepTrace(policy, spans))
  held.traces.set(trace!, isKept)
  held.spans -= spans.length
  if (isKept) pass(io, state, at.pipeline, at.place + 1, spans)
}

/** Passes a batch on, in parts of `most` at most; 0: whole. */
function letGo(io: ServerIo, state: State, at: At, held: ProcessorBuffer, most: number): void {
  const { items, timer } = held
  if (timer !== null) io.cancel(timer)
  Object.assign(held, { items: [], timer: null })
  for (let from = 0; from < items.length; from += most || items.length)
    pass(io, state, at.pipeline, at.place + 1, items.slice(from, from + (most || items.length)))
}
