import { isBrokerFault, isProcessFault } from '../../../contract/fault-targets.ts'
import type { FaultType } from '../../../contract/faults.ts'
import { FAULT_DESCRIPTIONS } from '../shared-state/descriptions.ts'

/** A number parameter of a fault, as shown in the form. */
export interface NumberInput {
  key: string
  label: string
  unit: string
  initial: string
  min?: number
  max?: number
  optional?: boolean
}
/** A choice of words. The first is the fault's default, and is omitted from its parameters. */
interface ChoiceInput {
  key: string
  label: string
  choices: readonly { id: string; title: string }[]
}
/** A text, or a list of texts separated by commas. If the field is empty, the parameter is omitted. */
interface TextInput {
  key: string
  label: string
  placeholder: string
  list?: boolean
  initial?: string
}

export interface FaultKind {
  type: FaultType
  title: string
  says: string
  numbers?: readonly NumberInput[]
  choices?: readonly ChoiceInput[]
  texts?: readonly TextInput[]
}

/** Returns what a fault's share refers to; null for faults in a process, which always apply fully. */
export function getShareLabel({ type }: FaultKind): string | null {
  if (isProcessFault(type) || isBrokerFault(type)) return null
  if (type === 'dns') return 'Share of lookups'
  return REQUESTS.has(type) ? 'Share of requests' : 'Share of connections'
}
const REQUESTS: ReadonlySet<FaultType> = new Set(['http_abort', 'http_delay', 'duplicate', 'reorder', 'throttle'])

const ms = (key: string, label: string, initial = ''): NumberInput => ({
  key,
  label,
  unit: 'ms',
  initial,
  ...(initial === '' && { optional: true }),
})
const percent = (key: string, label: string, initial = ''): NumberInput => ({
  key,
  label,
  unit: '%',
  initial,
  max: 100,
  ...(initial === '' && { optional: true }),
})
const count = (key: string, label: string, unit: string, initial = ''): NumberInput => ({
  key,
  label,
  unit,
  initial,
  ...(initial === '' && { optional: true }),
})

const STREAM: ChoiceInput = {
  key: 'direction',
  label: 'Direction',
  choices: [
    { id: '', title: 'both ways' },
    { id: 'upstream', title: 'requests only' },
    { id: 'downstream', title: 'responses only' },
  ],
}
const PATH: TextInput = { key: 'path', label: 'Only paths starting with', placeholder: 'all' }
const CORRELATION = percent('correlation', 'Correlation with previous')
const AFTER = ms('after', 'After')
const AT: ChoiceInput = {
  key: 'at',
  label: 'At',
  choices: [
    { id: '', title: 'now' },
    { id: 'http.request', title: 'a request to it' },
    { id: 'http.response', title: 'its response' },
    { id: 'process.ready', title: 'when it is ready' },
    { id: 'step', title: 'its next step' },
  ],
}
const NTH = count('nth', 'Occurrence', 'th')
const CHANNEL: TextInput = { key: 'channel', label: 'Only in', placeholder: 'every topic, queue or stream' }
const QUEUE: TextInput = { key: 'queue', label: 'Only group or queue', placeholder: 'all' }
const TRIGGER = { choices: [AT] }

export const FAULT_KINDS: readonly FaultKind[] = [
  // on a link
  {
    type: 'latency',
    title: 'Latency',
    says: FAULT_DESCRIPTIONS.latency,
    numbers: [ms('latency', 'Latency', '3000'), ms('jitter', 'Jitter, plus or minus'), CORRELATION],
    choices: [
      {
        key: 'distribution',
        label: 'Jitter is spread',
        choices: [
          { id: '', title: 'evenly' },
          { id: 'normal', title: 'normally' },
          { id: 'pareto', title: 'with a long tail' },
        ],
      },
      STREAM,
    ],
  },
  {
    type: 'loss',
    title: 'Loss',
    says: FAULT_DESCRIPTIONS.loss,
    numbers: [percent('percent', 'Lost', '30'), CORRELATION],
    choices: [STREAM],
  },
  {
    type: 'bandwidth',
    title: 'Bandwidth',
    says: 'Limits the speed of each connection.',
    numbers: [{ key: 'rate', label: 'At most', unit: 'KB/s', initial: '10' }],
    choices: [STREAM],
  },
  {
    type: 'slicer',
    title: 'Slicer',
    says: 'Data arrives in small pieces.',
    numbers: [
      count('average_size', 'Piece size', 'bytes', '64'),
      count('size_variation', 'Plus or minus', 'bytes'),
      { key: 'delay', label: 'Time between pieces', unit: '\u00b5s', initial: '1000', optional: true },
    ],
    choices: [STREAM],
  },
  {
    type: 'limit_data',
    title: 'Data limit',
    says: 'Closes a connection after a number of bytes.',
    numbers: [count('bytes', 'After', 'bytes', '1000')],
    choices: [STREAM],
  },
  {
    type: 'slow_close',
    title: 'Slow close',
    says: 'Closing a connection takes longer.',
    numbers: [ms('delay', 'Delay', '1000')],
    choices: [STREAM],
  },
  {
    type: 'partition',
    title: 'Cut',
    says: FAULT_DESCRIPTIONS.partition,
    choices: [
      {
        key: 'direction',
        label: 'Direction',
        choices: [
          { id: '', title: 'both ways' },
          { id: 'to', title: 'requests only' },
          { id: 'from', title: 'responses only' },
        ],
      },
      {
        key: 'hold',
        label: 'Packets are',
        choices: [
          { id: '', title: 'dropped' },
          { id: 'true', title: 'held until the fault is cleared' },
        ],
      },
    ],
  },
  { type: 'down', title: 'Down', says: FAULT_DESCRIPTIONS.down },
  {
    type: 'timeout',
    title: 'Black hole',
    says: FAULT_DESCRIPTIONS.timeout,
    numbers: [{ ...ms('timeout', 'Closed after (0: never)', '0'), optional: true }],
    choices: [STREAM],
  },
  {
    type: 'reset_peer',
    title: 'Reset',
    says: 'Resets connections after their first byte.',
    numbers: [{ ...ms('timeout', 'After', '0'), optional: true }],
  },
  {
    type: 'dns',
    title: 'DNS',
    says: 'Host names are not found, or the resolver does not respond.',
    texts: [{ key: 'names', label: 'Names', placeholder: 'all', list: true }],
    choices: [
      {
        key: 'action',
        label: 'The resolver',
        choices: [
          { id: '', title: 'responds with NXDOMAIN' },
          { id: 'timeout', title: 'does not respond' },
        ],
      },
    ],
  },
  // before a service
  {
    type: 'http_abort',
    title: 'HTTP abort',
    says: FAULT_DESCRIPTIONS.http_abort,
    numbers: [
      { key: 'httpStatus', label: 'Status', unit: '', initial: '503', max: 599 },
      { ...percent('percentage', 'Of requests', '100'), optional: true },
    ],
    texts: [PATH],
  },
  {
    type: 'http_delay',
    title: 'HTTP delay',
    says: 'A proxy delays requests.',
    numbers: [ms('fixedDelay', 'Delay', '3000'), { ...percent('percentage', 'Of requests', '100'), optional: true }],
    texts: [PATH],
  },
  {
    type: 'duplicate',
    title: 'Duplicate',
    says: 'A proxy sends each request twice.',
    numbers: [percent('percent', 'Of requests', '100'), ms('delay', 'Duplicate sent after'), CORRELATION],
    texts: [PATH],
  },
  {
    type: 'reorder',
    title: 'Reorder',
    says: 'A proxy delivers requests out of order.',
    numbers: [
      percent('percent', 'Of requests', '50'),
      count('gap', 'Overtaken by', 'requests'),
      ms('delay', 'Held for at most'),
      CORRELATION,
    ],
    texts: [PATH],
  },
  {
    type: 'throttle',
    title: 'Throttle',
    says: 'Limits how many requests are handled at once. The rest are refused.',
    numbers: [
      count('limit', 'At once', 'requests', '1'),
      count('queue', 'Queue length', 'requests'),
      { key: 'httpStatus', label: 'Status when refused', unit: '', initial: '429', max: 599 },
    ],
    texts: [PATH],
  },
  // in a process
  { type: 'crash', title: 'Crash', says: 'Kills the process with SIGKILL.', numbers: [AFTER, NTH], ...TRIGGER },
  {
    type: 'restart',
    title: 'Restart',
    says: 'Kills the process with SIGKILL and starts it again.',
    numbers: [ms('delay', 'Down for'), AFTER, NTH],
    ...TRIGGER,
  },
  {
    type: 'hang',
    title: 'Hang',
    says: 'Freezes the process until the fault is cleared.',
    numbers: [AFTER, NTH],
    ...TRIGGER,
  },
  {
    type: 'slow',
    title: 'Slow processor',
    says: 'Everything that the process does takes longer.',
    numbers: [
      { ...ms('delay', 'Added per step', '20'), optional: true },
      { key: 'factor', label: 'Times slower', unit: '', initial: '', min: 1, optional: true },
      AFTER,
      NTH,
    ],
    ...TRIGGER,
  },
  {
    type: 'clock_skew',
    title: 'Clock skew',
    says: 'The process’s clock is wrong, or runs too fast or too slow.',
    numbers: [
      { key: 'offset', label: 'Wall clock off by', unit: 'ms', initial: '60000', min: -3.2e11, optional: true },
      { key: 'rate', label: 'Clocks run at', unit: 'times', initial: '', optional: true },
    ],
  },
  {
    type: 'clock_jump',
    title: 'Clock jump',
    says: 'Moves the process’s clock permanently.',
    numbers: [{ key: 'offset', label: 'Moved by', unit: 'ms', initial: '3600000', min: -3.2e11 }],
  },
  {
    type: 'memory_limit',
    title: 'Memory limit',
    says: 'Limits the process’s memory.',
    numbers: [count('limit', 'At most', 'MiB', '64')],
  },
  {
    type: 'disk_full',
    title: 'Disk full',
    says: 'Fills the process’s disk.',
    numbers: [count('free', 'Free space', 'KiB', '0')],
  },
  {
    type: 'cold_start',
    title: 'Cold start',
    says: 'The process takes longer to start.',
    numbers: [ms('startupDelay', 'Delay', '5000')],
  },
  {
    type: 'thread_switches',
    title: 'Thread switches',
    says: 'Concurrent requests interrupt each other.',
    numbers: [ms('pause', 'Each pause', '1')],
    texts: [{ key: 'at', label: 'Only at', placeholder: 'main.py:12', list: true }],
  },
  {
    type: 'call_error',
    title: 'Failing calls',
    says: 'Calls to SQLite, files or a function raise errors.',
    numbers: [count('times', 'Only the first', 'calls')],
    texts: [
      { key: 'calls', label: 'Calls', placeholder: 'sqlite, file', list: true },
      { key: 'line', label: 'Only at', placeholder: 'main.py:12' },
      { key: 'error', label: 'Error', placeholder: 'SQLITE_FULL' },
    ],
  },
  // in a broker
  {
    type: 'leader_election',
    title: 'Leader election',
    says: 'Partitions lose their leader for a while.',
    numbers: [ms('downtime', 'Leaderless for', '2000'), count('partition', 'Only partition', '')],
    texts: [CHANNEL],
  },
  {
    type: 'slow_broker',
    title: 'Slow broker',
    says: 'Delays each response and delivery.',
    numbers: [ms('delay', 'Delay', '500')],
  },
  {
    type: 'rebalance',
    title: 'Rebalance',
    says: 'Forces the members of a group to rejoin.',
    numbers: [ms('every', 'Repeat every')],
    texts: [QUEUE],
  },
  {
    type: 'redelivery',
    title: 'Redelivery',
    says: 'Redelivers messages that were already acknowledged.',
    numbers: [{ ...percent('percentage', 'Of deliveries', '100'), optional: true }, ms('delay', 'Delay')],
    texts: [CHANNEL, QUEUE],
  },
  {
    type: 'lost_ack',
    title: 'Lost acknowledgement',
    says: 'The write succeeds, but its confirmation is lost.',
    numbers: [{ ...percent('percentage', 'Of writes', '100'), optional: true }],
    texts: [CHANNEL],
  },
  {
    type: 'poison',
    title: 'Poison message',
    says: 'Publishes a message that no consumer can read.',
    texts: [
      { key: 'channel', label: 'In', placeholder: 'a topic, queue or stream', initial: 'orders' },
      { key: 'key', label: 'Key', placeholder: 'none' },
      { key: 'body', label: 'Payload', placeholder: 'binary data' },
    ],
  },
  { type: 'full_queue', title: 'Full queue', says: 'Rejects writes, as if the queue were full.', texts: [CHANNEL] },
  {
    type: 'eviction',
    title: 'Eviction',
    says: 'Deletes keys, as if memory were low.',
    numbers: [{ ...percent('percentage', 'Of the keys', '100'), optional: true }],
    texts: [{ key: 'keys', label: 'Keys that match', placeholder: 'all' }],
  },
]
