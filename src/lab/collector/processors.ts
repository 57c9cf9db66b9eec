import type {
  AttributeAction,
  CollectorProcessor,
  CollectorSignal,
  Condition,
  Literal,
} from '../../contract/otel-collector.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { ConditionError, readCondition } from './condition.ts'
import { readPolicy } from './sampling.ts'
import { readNumber, readComponentSettings } from './settings.ts'

const MB = 1024 * 1024
/** What limit_percentage is a part of: what a container of a lab has, if its file names no limit. */
const MACHINE = 1024 * MB

export function readProcessor(field: Field, type: string): CollectorProcessor | null {
  switch (type) {
    case 'batch': {
      const settings = readComponentSettings(
        field,
        '{timeout: 1s}',
        ['timeout', 'send_batch_size', 'send_batch_max_size'],
        ['metadata_keys', 'metadata_cardinality_limit'],
      )
      return {
        type,
        timeout: readDuration(settings.get('timeout'), 200),
        size: readNumber(settings.get('send_batch_size'), 8192),
        most: readNumber(settings.get('send_batch_max_size'), 0),
      }
    }
    case 'memory_limiter':
      return readMemoryLimiter(field)
    case 'attributes':
    case 'resource': {
      const name = type === 'attributes' ? 'actions' : 'attributes'
      const list = readComponentSettings(field, `{${name}: [{key: team, value: shop, action: upsert}]}`, [name]).get(
        name,
      )
      if (!list)
        reportField(
          field,
          `the processor has no \`${name}\``,
          `For example: ${name}: [{key: team, value: shop, action: upsert}]`,
        )
      return {
        type,
        actions: (list ? (asItems(list, '[{key: team, value: shop, action: upsert}]') ?? []) : []).flatMap(
          (item) => readAction(item) ?? [],
        ),
      }
    }
    case 'filter':
      return readFilter(field)
    case 'probabilistic_sampler':
      return {
        type,
        percentage: readNumber(
          readComponentSettings(
            field,
            '{sampling_percentage: 10}',
            ['sampling_percentage'],
            ['hash_seed', 'mode', 'fail_closed', 'sampling_precision'],
          ).get('sampling_percentage'),
          0,
        ),
      }
    case 'tail_sampling': {
      const settings = readComponentSettings(
        field,
        '{policies: [{name: errors, type: status_code, status_code: {status_codes: [ERROR]}}]}',
        ['decision_wait', 'policies', 'num_traces'],
        ['expected_new_traces_per_sec', 'decision_cache'],
      )
      const policies = settings.get('policies')
      if (!policies)
        reportField(
          field,
          'the processor has no `policies`',
          'For example: policies: [{name: errors, type: status_code, status_code: {status_codes: [ERROR]}}]',
        )
      return {
        type,
        wait: readDuration(settings.get('decision_wait'), 30_000),
        traces: readNumber(settings.get('num_traces'), 50_000),
        policies: (policies ? (asItems(policies, '[{name: all, type: always_sample}]') ?? []) : []).flatMap(
          (item) => readPolicy(item) ?? [],
        ),
      }
    }
    default:
      return reportField(
        field,
        `a lab's Collector has no processor \`${type}\``,
        'Remove it, also from the pipelines. Supported here: `batch`, `memory_limiter`, `attributes`, `resource`, `filter`, `probabilistic_sampler` and `tail_sampling`.',
      )
  }
}

/** It refuses data above the soft limit: the limit less the spike, which is a fifth by default. */
function readMemoryLimiter(field: Field): CollectorProcessor {
  const example = '{check_interval: 1s, limit_mib: 400}'
  const settings = readComponentSettings(
    field,
    example,
    ['check_interval', 'limit_mib', 'limit_percentage', 'spike_limit_mib', 'spike_limit_percentage'],
    ['min_gc_interval_when_soft_limited', 'min_gc_interval_when_hard_limited'],
  )
  const [unit, bytes] = settings.has('limit_mib') ? ['mib', MB] : ['percentage', MACHINE / 100]
  const limit = readNumber(settings.get(`limit_${unit}`), 0)
  const spike = readNumber(settings.get(`spike_limit_${unit}`), 0) || limit / 5
  if (readDuration(settings.get('check_interval'), 0) <= 0)
    reportField(field, "'check_interval' must be greater than zero", `For example: memory_limiter: ${example}`)
  else if (limit <= 0) reportField(field, 'the memory limiter has no limit', `For example: memory_limiter: ${example}`)
  else if (spike >= limit)
    reportField(field, `'spike_limit_${unit}' must be smaller than 'limit_${unit}'`, 'A fifth of the limit is usual.')
  return { type: 'memory_limiter', limit: (limit - spike) * bytes }
}

const ACTIONS: readonly string[] = [
  'insert',
  'update',
  'upsert',
  'delete',
  'hash',
] satisfies AttributeAction['action'][]

function readAction(item: Field): AttributeAction | null {
  const settings = readComponentSettings(item, '{key: team, value: shop, action: upsert}', [
    'key',
    'value',
    'from_attribute',
    'action',
  ])
  const text = (name: string): string => (settings.has(name) ? (asText(settings.get(name)!, 'team') ?? '') : '')
  const [key, action, from] = [text('key'), text('action').toLowerCase(), text('from_attribute')]
  if (!ACTIONS.includes(action))
    return reportField(
      settings.get('action') ?? item,
      `there is no action "${action}"`,
      'Write insert, update, upsert, delete or hash.',
    )
  if (key === '')
    return reportField(item, 'the action has no `key`', 'For example: {key: team, value: shop, action: upsert}')
  const value = settings.get('value')?.value
  const needsValue = action !== 'delete' && action !== 'hash'
  if (needsValue && from === '' && value?.kind !== 'scalar')
    return reportField(item, `the action ${action} needs a \`value\``, 'Add value: shop, or from_attribute: NAME.')
  return {
    action: action as AttributeAction['action'],
    key,
    ...(from !== '' ? { from } : needsValue ? { value: (value as { value: Literal }).value } : {}),
  }
}

const LEVELS: Readonly<Record<CollectorSignal, string>> = { traces: 'span', metrics: 'metric', logs: 'log_record' }

function readFilter(field: Field): CollectorProcessor {
  const example = '{traces: {span: [\'attributes["http.route"] == "/health"\']}}'
  const settings = readComponentSettings(field, example, ['traces', 'metrics', 'logs'], ['error_mode'])
  const conditionsOf = (signal: CollectorSignal): Condition[] => {
    const list = readComponentSettings(settings.get(signal), `{${LEVELS[signal]}: [...]}`, [LEVELS[signal]]).get(
      LEVELS[signal],
    )
    return (list ? (asItems(list, example) ?? []) : []).flatMap((item) => {
      const text = asText(item, '\'attributes["http.route"] == "/health"\'')
      try {
        return text === null ? [] : readCondition(text, signal)
      } catch (error) {
        if (!(error instanceof ConditionError)) throw error
        return (
          reportField(
            item,
            `the condition cannot be read: ${error.message}`,
            'For example: \'attributes["http.route"] == "/health"\'',
          ) ?? []
        )
      }
    })
  }
  return {
    type: 'filter',
    traces: conditionsOf('traces'),
    metrics: conditionsOf('metrics'),
    logs: conditionsOf('logs'),
  }
}
