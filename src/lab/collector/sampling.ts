import type { SamplingPolicy } from '../../contract/otel-collector.ts'
import { patternProblem } from '../../protocols/re2/regexp.ts'
import { asFlag, asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { readNumber, readComponentSettings } from './settings.ts'

const TYPES = [
  'always_sample',
  'latency',
  'status_code',
  'probabilistic',
  'string_attribute',
  'numeric_attribute',
  'span_count',
  'and',
] as const
const CODES = ['UNSET', 'OK', 'ERROR']

/** One of the policies by which `tail_sampling` keeps a trace. */
export function readPolicy(item: Field): SamplingPolicy | null {
  const fields = readComponentSettings(
    item,
    '{name: errors, type: status_code, status_code: {status_codes: [ERROR]}}',
    ['name', 'type', ...TYPES],
  )
  const type = fields.has('type') ? asText(fields.get('type')!, 'status_code') : ''
  const own = (example: string, names: readonly string[], without: readonly string[] = []): Map<string, Field> =>
    readComponentSettings(fields.get(type ?? ''), example, names, without)
  const texts = (field: Field | undefined): string[] =>
    field ? (asItems(field, '[ERROR]') ?? []).flatMap((one) => asText(one, 'ERROR') ?? []) : []
  const keyOf = (settings: Map<string, Field>): string =>
    settings.has('key') ? (asText(settings.get('key')!, 'team') ?? '') : ''
  switch (type) {
    case 'always_sample':
      return { type }
    case 'latency':
      return { type, threshold: readNumber(own('{threshold_ms: 500}', ['threshold_ms']).get('threshold_ms'), 0) }
    case 'probabilistic':
      return {
        type,
        percentage: readNumber(
          own('{sampling_percentage: 10}', ['sampling_percentage'], ['hash_salt']).get('sampling_percentage'),
          0,
        ),
      }
    case 'span_count':
      return { type, least: readNumber(own('{min_spans: 2}', ['min_spans']).get('min_spans'), 0) }
    case 'status_code': {
      const list = own('{status_codes: [ERROR]}', ['status_codes']).get('status_codes')
      const codes = texts(list).map((text) => CODES.indexOf(text.toUpperCase()))
      if (codes.length === 0 || codes.includes(-1))
        return reportField(
          list ?? item,
          'the policy needs `status_codes`: OK, ERROR or UNSET',
          'For example: status_code: {status_codes: [ERROR]}',
        )
      return { type, codes }
    }
    case 'string_attribute': {
      const settings = own(
        '{key: team, values: [shop]}',
        ['key', 'values', 'enabled_regex_matching'],
        ['cache_max_size'],
      )
      const pattern = settings.get('enabled_regex_matching')
      const isPattern = pattern ? asFlag(pattern) === true : false
      const values = texts(settings.get('values'))
      const [problem] = isPattern ? values.flatMap((value) => patternProblem(value) ?? []) : []
      if (problem !== undefined)
        return reportField(
          settings.get('values')!,
          problem,
          'Write a regular expression of RE2 (github.com/google/re2/wiki/Syntax).',
        )
      return { type, key: keyOf(settings), values, isPattern }
    }
    case 'numeric_attribute': {
      const settings = own('{key: items, min_value: 5}', ['key', 'min_value', 'max_value'])
      return {
        type,
        key: keyOf(settings),
        least: readNumber(settings.get('min_value'), -Infinity),
        most: readNumber(settings.get('max_value'), Infinity),
      }
    }
    case 'and': {
      const list = own('{and_sub_policy: [...]}', ['and_sub_policy']).get('and_sub_policy')
      return {
        type,
        all: (list ? (asItems(list, '[{name: slow, type: latency, latency: {threshold_ms: 500}}]') ?? []) : []).flatMap(
          (one) => readPolicy(one) ?? [],
        ),
      }
    }
    default:
      return reportField(
        fields.get('type') ?? item,
        `a lab's Collector has no policy of the type "${type ?? ''}"`,
        `Write one of these: ${TYPES.join(', ')}.`,
      )
  }
}
