import { MS, SECOND, type Ns } from '../../../../lib/time.ts'
import type { Broker, Consumer, Stream } from '../state.ts'
import { countFrom, findLastMessage, listLastPerSubject, seqFromTime } from '../stream/store.ts'
import { parseTime, currentStamp } from '../time.ts'
import type { ConsumerConfig } from './config.ts'

export const getFilterSubjects = ({ config }: Consumer): string[] =>
  config.filter_subjects ?? (config.filter_subject ? [config.filter_subject] : [])
export const isPush = ({ config }: Consumer): boolean => config.deliver_subject !== undefined
const isDurable = ({ config }: Consumer): boolean => config.durable_name !== undefined
export const isPaused = ({ io }: Broker, { config }: Consumer): boolean =>
  config.pause_until !== undefined && (parseTime(config.pause_until) ?? 0) > io.wall + (io.now % MS) / MS

/** The maximum of a flow-control window. It begins small and doubles with each answer. */
export const MAX_FLOW_WINDOW_BYTES = 32 * 1024 * 1024
const EPHEMERAL_INACTIVE = 5 * SECOND

export function newConsumer(broker: Broker, stream: Stream, name: string, config: ConsumerConfig): Consumer {
  const { io } = broker
  const consumer: Consumer = {
    name,
    config,
    created: currentStamp(io),
    nextDelivery: 1,
    nextSeq: 1,
    delivered: { consumer: 0, stream: 0, at: null },
    floor: { consumer: 0, stream: 0, at: null },
    pending: new Map(),
    pendingTimer: null,
    again: new Map(),
    redeliver: [],
    skipList: null,
    left: 0,
    waiting: [],
    waitTimer: null,
    lastRequest: io.now,
    active: false,
    heartbeat: null,
    flow: config.flow_control ? { window: MAX_FLOW_WINDOW_BYTES / 16, bytes: 0, id: '', upTo: 0 } : null,
    inactiveAfter: 0,
    inactiveTimer: null,
    replayUntil: config.replay_policy === 'original' ? stream.last : 0,
    lastReplayed: null,
    notBefore: 0,
  }
  setInactive(broker, consumer)
  startAt(stream, consumer)
  consumer.left = consumer.skipList?.seqs.length ?? countFrom(stream, consumer.nextSeq, getFilterSubjects(consumer))
  return consumer
}

/**
 * Sets the time after which an unused consumer is deleted. The real server adds up to a second at random, except for
 * push consumers with a threshold of their own.
 */
export function setInactive({ io }: Broker, consumer: Consumer): void {
  const { config } = consumer
  const jitter = (): Ns => 100 * MS + Math.floor(io.dice() * 900) * MS
  if (!config.inactive_threshold && !isDurable(consumer)) {
    config.inactive_threshold = EPHEMERAL_INACTIVE
    consumer.inactiveAfter = EPHEMERAL_INACTIVE + jitter()
  } else
    consumer.inactiveAfter = config.inactive_threshold
      ? config.inactive_threshold + (isPush(consumer) ? 0 : jitter())
      : 0
}

function startAt(stream: Stream, consumer: Consumer): void {
  const { config } = consumer
  const chosen = startingSeq(stream, consumer)
  const mayBeAhead = (config.opt_start_seq ?? 0) > 0
  consumer.nextSeq =
    stream.last === 0 && !mayBeAhead
      ? 1
      : chosen > stream.last && !mayBeAhead
        ? stream.last + 1
        : Math.max(chosen, stream.first, 1)
  consumer.floor.stream = consumer.delivered.stream = consumer.nextSeq - 1
}

function startingSeq(stream: Stream, consumer: Consumer): number {
  const { config } = consumer
  const filters = getFilterSubjects(consumer)
  switch (config.deliver_policy) {
    case 'all':
      return stream.first
    case 'last':
      return filters.length === 0
        ? stream.last
        : Math.max(...filters.map((filter) => findLastMessage(stream, filter)?.seq ?? 0))
    case 'new':
      return stream.last + 1
    case 'by_start_sequence':
      return config.opt_start_seq!
    case 'by_start_time':
      return seqFromTime(stream, parseTime(config.opt_start_time!)!)
    case 'last_per_subject': {
      if (stream.config.max_msgs_per_subject === 1) return stream.first
      const seqs = listLastPerSubject(stream, filters)
      consumer.skipList = seqs.length === 0 ? null : { seqs, resume: stream.last + 1 }
      return seqs[0] ?? stream.last + 1
    }
  }
}

/** Notes that a consumer may have something to deliver. The step checks this before it ends. */
export function markReady({ state }: Broker, { config }: Stream, { name }: Consumer): void {
  state.ready.push([config.name, name])
}
