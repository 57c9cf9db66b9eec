import type { Expectation, ExperimentForm, ExperimentStep, StepKind } from '../../../contract/chaos-experiment.ts'
import { faultScopeSchema, faultSpecSchema } from '../../../contract/faults.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { readFaultArguments } from '../built-in-functions.ts'

/** Reads the parts of an experiment that the form shows, even if the file is unfinished. */
export function readForm(value: unknown): ExperimentForm {
  const raw = recordOf(value)
  const hypothesis = recordOf(raw['steady-state-hypothesis'])
  return {
    title: textOf(raw['title']),
    description: textOf(raw['description']),
    hypothesis: textOf(hypothesis['title']),
    probes: listOf(hypothesis['probes']).map(readStep),
    method: listOf(raw['method']).map(readStep),
    rollbacks: listOf(raw['rollbacks']).map(readStep),
    alwaysRollsBack: recordOf(recordOf(raw['runtime'])['rollbacks'])['strategy'] === 'always',
  }
}

export function readStep(value: unknown): ExperimentStep {
  const raw = recordOf(value)
  const pause = recordOf(raw['pauses'])['after']
  return { name: textOf(raw['name'] ?? raw['ref']), pause: typeof pause === 'number' ? pause : 0, ...readKind(raw) }
}

function readKind(raw: Record<string, unknown>): StepKind {
  const provider = recordOf(raw['provider'])
  const given = recordOf(provider['arguments'])
  const { url, timeout, func } = provider
  if (raw['type'] === 'probe' && provider['type'] === 'http' && raw['tolerance'] !== undefined) {
    return {
      kind: 'probe',
      method: textOf(provider['method'] ?? 'GET').toUpperCase(),
      url: textOf(url),
      within: typeof timeout === 'number' ? timeout : null,
      expects: readTolerance(raw['tolerance']),
    }
  }
  return (
    (provider['module'] === 'faultline.actions' ? readAction(String(func), given) : null) ?? {
      kind: 'other',
      says: saysOf(raw, provider),
    }
  )
}

function readAction(func: string, given: Record<string, unknown>): StepKind | null {
  const { id, service, url, method = 'GET', times = 10, every = 1, seconds } = given
  switch (func) {
    case 'arm_fault': {
      const fault = readFaultArguments(given)
      const spec = faultSpecSchema.safeParse(fault.spec)
      const scope = faultScopeSchema.safeParse(fault.scope)
      return spec.success && scope.success
        ? { kind: 'fault', id: textOf(id), spec: spec.data, scope: scope.data }
        : null
    }
    case 'clear_fault':
      return { kind: 'clear', id: textOf(id) }
    case 'crash':
    case 'stop':
    case 'restart':
      return { kind: func, service: textOf(service) }
    case 'send_requests':
      return typeof times === 'number' && typeof every === 'number'
        ? { kind: 'requests', method: textOf(method).toUpperCase(), url: textOf(url), times, every }
        : null
    case 'wait':
      return typeof seconds === 'number' ? { kind: 'wait', seconds } : null
    default:
      return null
  }
}

function readTolerance(tolerance: unknown): Expectation {
  if (typeof tolerance === 'number') return { is: 'status', status: tolerance }
  const { type, target, path, pattern, expect } = recordOf(tolerance)
  const isPlain = expect === null || ['string', 'number', 'boolean'].includes(typeof expect)
  if (type === 'jsonpath' && target === 'body' && typeof path === 'string' && isPlain)
    return { is: 'json', path, value: expect as string }
  if (type === 'regex' && target === 'body' && typeof pattern === 'string') return { is: 'text', pattern }
  return { is: 'other', says: JSON.stringify(tolerance) }
}

function saysOf(
  raw: Record<string, unknown>,
  { type, url, method = 'GET', module, func }: Record<string, unknown>,
): string {
  if (typeof raw['ref'] === 'string') return 'a repeat of the activity with this name'
  if (type === 'http') return `${textOf(method)} ${textOf(url)}`
  return type === 'python' ? `${textOf(module)}.${textOf(func)}` : textOf(type) || 'unfinished'
}

const recordOf = (value: unknown): Record<string, unknown> => (isRecord(value) ? value : {})
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : value === undefined || value === null ? '' : JSON.stringify(value)
