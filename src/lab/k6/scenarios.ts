import type { Executor, LoadRequest, Scenario, Stage } from '../../contract/k6.ts'
import { SERVER_LIMITS } from '../../contract/limits.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asInteger, asItems, asText, note, createField, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList, findClosestName } from '../problems.ts'
import { readK6Fields } from './fields.ts'
import { readRequest } from './requests.ts'

const MAX_ITERATIONS = 1_000_000
const MAX_VUS: number = SERVER_LIMITS.virtualUsers

/**
 * The settings of each executor, and those that it needs. Source:
 * https://grafana.com/docs/k6/latest/using-k6/scenarios/executors/
 */
const EXECUTORS = {
  'constant-arrival-rate': {
    names: ['rate', 'timeUnit', 'duration', 'preAllocatedVUs', 'maxVUs'],
    needs: ['rate', 'duration', 'preAllocatedVUs'],
  },
  'ramping-arrival-rate': {
    names: ['startRate', 'timeUnit', 'stages', 'preAllocatedVUs', 'maxVUs'],
    needs: ['stages', 'preAllocatedVUs'],
  },
  'constant-vus': { names: ['vus', 'duration'], needs: ['duration'] },
  'ramping-vus': { names: ['startVUs', 'stages', 'gracefulRampDown'], needs: ['stages'] },
  'per-vu-iterations': { names: ['vus', 'iterations', 'maxDuration'], needs: [] },
  'shared-iterations': { names: ['vus', 'iterations', 'maxDuration'], needs: [] },
}
type ExecutorName = keyof typeof EXECUTORS
const isExecutor = (name: string): name is ExecutorName => Object.hasOwn(EXECUTORS, name)

/** A file without `scenarios` may have these at its top, as k6's own options. */
export const EXECUTOR_OPTIONS = ['vus', 'duration', 'iterations', 'stages']
const VALUES: Record<string, string> = {
  rate: '20',
  duration: '30s',
  preAllocatedVUs: '10',
  stages: '[{target: 50, duration: 30s}]',
}

/**
 * Reads a scenario, or the options at the top of a file. `common`: the requests of those that have none of their own.
 */
export function readScenario(field: Field, name: string, common: readonly LoadRequest[]): Scenario[] {
  const isTop = field.key === ''
  const entries = field.value.kind === 'map' ? field.value.entries : new Map<string, never>()
  const wanted = isTop
    ? entries.has('stages')
      ? 'ramping-vus'
      : entries.has('duration') && !entries.has('iterations')
        ? 'constant-vus'
        : 'shared-iterations'
    : executorOf(field)
  if (wanted === null) return []
  const { names, needs } = EXECUTORS[wanted]
  const fields = readK6Fields(
    field,
    '{executor: constant-vus, vus: 10, duration: 30s}',
    isTop
      ? ['scenarios', 'requests', 'thresholds', 'maxRedirects', ...EXECUTOR_OPTIONS]
      : ['executor', 'startTime', 'gracefulStop', 'requests', ...names],
  )
  for (const need of needs)
    if (!fields.has(need))
      reportField(
        field,
        `the scenario ${name} has no \`${need}\``,
        `${wanted} needs it. For example: ${need}: ${VALUES[need]}`,
      )
  const own = isTop ? undefined : fields.get('requests')
  const requests = own ? (asItems(own, '[{url: "http://orders:8001/health"}]') ?? []).flatMap(readRequest) : [...common]
  if (requests.length === 0 && field.problems.list.length === 0)
    reportField(
      field,
      `the scenario ${name} has no requests`,
      'Say what a virtual user does: requests: [{url: "http://orders:8001/health"}]',
    )
  const executor = readExecutor(wanted, fields)
  if (executor.kind === 'vus' && requests.every(({ sleep: [, longest] }) => longest === 0))
    note(
      own ?? fields.get('requests') ?? field,
      `the scenario ${name} has no \`sleep\`. Services compute in no time in a lab, so each virtual user may send about 1,000 requests a second, and the run will be slow. Add \`sleep: 1s\` to a request, or use the executor constant-arrival-rate`,
    )
  const gracefulStop = readDuration(fields.get('gracefulStop'), 30_000)
  return [
    {
      name,
      plan: planOf(wanted, executor),
      startTime: readDuration(fields.get('startTime'), 0),
      gracefulStop,
      executor,
      requests,
    },
  ]
}

function executorOf(field: Field): ExecutorName | null {
  const entry = field.value.kind === 'map' ? field.value.entries.get('executor') : undefined
  const place = entry ? createField(field.key, 'executor', entry, field.problems) : field
  const name = entry ? asText(place, 'constant-vus') : ''
  if (name === null || isExecutor(name)) return name
  const near = findClosestName(name, Object.keys(EXECUTORS))
  return reportField(
    place,
    name === '' ? 'a scenario has no `executor`' : `there is no executor "${name}"`,
    `${near ? `Did you mean ${near}? ` : ''}There are ${formatCodeList(Object.keys(EXECUTORS))}.`,
  )
}

function readExecutor(name: ExecutorName, fields: Map<string, Field>): Executor {
  const count = (key: string, fallback: number, most = MAX_VUS): number =>
    fields.has(key) ? (asInteger(fields.get(key)!, 0, most) ?? fallback) : fallback
  const time = (key: string, fallback: number): number => readDuration(fields.get(key), fallback)
  const vus = Math.max(1, count('vus', 1))
  switch (name) {
    case 'constant-arrival-rate':
    case 'ramping-arrival-rate': {
      const unit = Math.max(1, time('timeUnit', 1000))
      const allocated = count('preAllocatedVUs', 1)
      const isConstant = name === 'constant-arrival-rate'
      const start = count(isConstant ? 'rate' : 'startRate', 0, MAX_ITERATIONS) / unit
      const stages = isConstant
        ? [{ target: start, duration: time('duration', 0) }]
        : readStages(fields.get('stages')).map(({ target, duration }) => ({ target: target / unit, duration }))
      return {
        kind: 'arrivals',
        start,
        stages,
        atOnce: isConstant,
        vus: allocated,
        maxVUs: Math.max(allocated, count('maxVUs', allocated)),
      }
    }
    case 'constant-vus':
      return { kind: 'vus', start: vus, stages: [{ target: vus, duration: time('duration', 0) }], gracefulRampDown: 0 }
    case 'ramping-vus':
      return {
        kind: 'vus',
        start: count('startVUs', 1),
        stages: readStages(fields.get('stages'), MAX_VUS),
        gracefulRampDown: time('gracefulRampDown', 30_000),
      }
    case 'per-vu-iterations':
    case 'shared-iterations':
      return {
        kind: 'iterations',
        vus,
        iterations: count('iterations', 1, MAX_ITERATIONS),
        isShared: name === 'shared-iterations',
        maxDuration: time('maxDuration', time('duration', 600_000)),
      }
  }
}

const readStages = (field: Field | undefined, most = MAX_ITERATIONS): Stage[] =>
  (field ? (asItems(field, VALUES['stages']!) ?? []) : []).map((item) => {
    const fields = readK6Fields(item, '{target: 50, duration: 30s}', ['target', 'duration'])
    for (const name of ['target', 'duration'])
      if (!fields.has(name)) reportField(item, `a stage has no \`${name}\``, 'For example: {target: 50, duration: 30s}')
    return {
      target: fields.has('target') ? (asInteger(fields.get('target')!, 0, most) ?? 0) : 0,
      duration: readDuration(fields.get('duration'), 0),
    }
  })

/** The scenario as k6 announces it. */
function planOf(name: ExecutorName, executor: Executor): string {
  if (executor.kind === 'iterations')
    return `${executor.iterations} iterations ${executor.isShared ? 'shared among' : 'for each of'} ${executor.vus} VUs (maxDuration: ${executor.maxDuration / 1000}s)`
  const seconds = executor.stages.reduce((sum, { duration }) => sum + duration, 0) / 1000
  if (executor.kind === 'vus')
    return name === 'constant-vus'
      ? `${executor.start} looping VUs for ${seconds}s`
      : `Up to ${Math.max(executor.start, ...executor.stages.map(({ target }) => target))} looping VUs for ${seconds}s over ${executor.stages.length} stages`
  const rate = (perMs: number): string => `${(perMs * 1000).toFixed(2)} iterations/s`
  const most = rate(Math.max(executor.start, ...executor.stages.map(({ target }) => target)))
  return `${executor.atOnce ? most : `Up to ${most}`} for ${seconds}s (maxVUs: ${executor.vus}-${executor.maxVUs})`
}
