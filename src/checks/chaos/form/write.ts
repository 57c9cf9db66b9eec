import { isMap, isScalar, isSeq, type Document } from 'yaml'
import type {
  Expectation,
  ExperimentChange,
  ExperimentList,
  ExperimentStep,
} from '../../../contract/chaos-experiment.ts'
import { parseYaml } from '../../../lab/yaml/parse.ts'
import { isRecord } from '../../../lib/is-record.ts'
import type { Path } from '../parse-source.ts'
import { readStep } from './read.ts'

type Raw = Record<string, unknown>

const PLACES: Record<ExperimentList, Path> = {
  probes: ['steady-state-hypothesis', 'probes'],
  method: ['method'],
  rollbacks: ['rollbacks'],
}
const KEYS = {
  title: ['title'],
  description: ['description'],
  hypothesis: ['steady-state-hypothesis', 'title'],
} as const

/** The content of a new file. `chaos run` requires all of it, and a probe. */
export const NEW_EXPERIMENT = `title: New experiment
description: What the experiment should find out.
steady-state-hypothesis:
  title: What must always be true
  probes: []
method: []
rollbacks: []
runtime:
  rollbacks:
    strategy: always
`

/**
 * Applies a change in the form to the file. Only the changed part is written: comments, and everything that the form
 * does not show, stay.
 */
export function applyExperimentChange(text: string, file: string, change: ExperimentChange): string {
  const { doc } = parseYaml(text)
  if ('set' in change) {
    for (const [key, path] of Object.entries(KEYS)) {
      const value = change.set[key as keyof typeof KEYS]
      if (value !== undefined) doc.setIn(path, value)
    }
    if (change.set.alwaysRollsBack !== undefined)
      doc.setIn(['runtime', 'rollbacks', 'strategy'], change.set.alwaysRollsBack ? 'always' : 'default')
  } else if ('from' in change) {
    const items = listAt(doc, change.list)
    items.splice(change.to, 0, ...items.splice(change.from, 1))
  } else changeStep(doc, change)
  return write(doc, text, file)
}

function changeStep(doc: Document, { list, at, step }: Extract<ExperimentChange, { at: number }>): void {
  const items = listAt(doc, list)
  const path = [...PLACES[list], at]
  if (step === null) items.splice(at, 1)
  else if (at >= items.length) items.push(doc.createNode(rawOf(step)))
  else {
    const steps = PLACES[list].reduce<unknown>((value, key) => (value as Raw)[key], doc.toJS()) as unknown[]
    replaceStep(doc, path, steps[at], step)
  }
}

const OWN_KEYS = ['type', 'name', 'tolerance', 'provider', 'pauses']

function replaceStep(doc: Document, path: Path, old: unknown, step: ExperimentStep): void {
  const before = readStep(old)
  const from = /"from":/.test(JSON.stringify(old)) ? 'from' : 'from_'
  const after = rawOf(step, from)
  if (before.kind === step.kind) change(doc, path, rawOf(before, from), after)
  // An activity of another kind does not use the arguments of the old one.
  else for (const key of OWN_KEYS) set(doc, [...path, key], after[key])
}

/** Writes the parts in which two values differ. */
function change(doc: Document, path: Path, before: Raw, after: Raw): void {
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [was, is] = [before[key], after[key]]
    if (isRecord(was) && isRecord(is)) change(doc, [...path, key], was, is)
    else if (JSON.stringify(was) !== JSON.stringify(is)) set(doc, [...path, key], is)
  }
}

/** Replaces a plain value in its node, so that the node's comment stays. */
function set(doc: Document, path: Path, value: unknown): void {
  if (value === undefined) doc.deleteIn(path)
  else doc.setIn(path, typeof value === 'object' ? doc.createNode(value) : value)
}

/** The items of a list. An empty list is created again, because it may be written as []. */
function listAt(doc: Document, list: ExperimentList): unknown[] {
  const path = PLACES[list]
  const node = doc.getIn(path, true)
  if (isSeq(node) && node.items.length > 0) return node.items
  const fresh = doc.createNode([])
  doc.setIn(path, fresh)
  return fresh.items
}

function write(doc: Document, text: string, file: string): string {
  if (file.endsWith('.json')) return `${JSON.stringify(doc.toJS(), null, /^[ \t]+/m.exec(text)?.[0] ?? 2)}\n`
  const style = { lineWidth: 0, flowCollectionPadding: /\{ \S/.test(text), indentSeq: !/^[\w-]+:\s*\n- /m.test(text) }
  return withPartsOf(text, parseYaml(text).doc.toString(style), doc.toString(style))
}

/**
 * Writing YAML changes its layout, for example that of a text over several lines. So each unchanged part is copied from
 * the original file.
 */
function withPartsOf(text: string, before: string, after: string): string {
  const [own, old, now] = [partsOf(text), partsOf(before), partsOf(after)]
  if (own === null || old === null || now === null) return after
  return [...now]
    .map(([key, part]) => (old.get(key) === part ? own.get(key)! : part))
    .map((part) => (part.endsWith('\n') ? part : `${part}\n`))
    .join('')
}

/** The text of each top-level key, up to the next one; '' is the text before the first. */
function partsOf(text: string): Map<string, string> | null {
  const { contents } = parseYaml(text).doc
  if (!isMap(contents) || contents.flow === true) return null
  const starts = contents.items.map(({ key }) => ({ key: String(key), at: isScalar(key) ? (key.range?.[0] ?? 0) : 0 }))
  const head = text.slice(0, starts[0]?.at ?? 0)
  return new Map([
    ...(head === '' ? [] : [['', head] as const]),
    ...starts.map(({ key, at }, i) => [key, text.slice(at, starts[i + 1]?.at)] as const),
  ])
}

/** Converts a step to the form of the file. `from`: the key under which its faults name the caller. */
function rawOf(step: ExperimentStep, from: 'from' | 'from_' = 'from_'): Raw {
  const pauses = step.pause > 0 ? { pauses: { after: step.pause } } : {}
  if (step.kind === 'other') return { name: step.name, ...pauses }
  if (step.kind === 'probe') {
    const { method, url, within, expects } = step
    const provider = {
      type: 'http',
      url,
      ...(method === 'GET' ? {} : { method }),
      ...(within === null ? {} : { timeout: within }),
    }
    return { type: 'probe', name: step.name, ...toleranceOf(expects), provider, ...pauses }
  }
  const [func, given] = callOf(step, from)
  return {
    type: 'action',
    name: step.name,
    provider: { type: 'python', module: 'faultline.actions', func, arguments: given },
    ...pauses,
  }
}

function callOf(step: Exclude<ExperimentStep, { kind: 'probe' | 'other' }>, from: string): [func: string, given: Raw] {
  switch (step.kind) {
    case 'fault': {
      const { from: caller, ...scope } = step.scope
      return ['arm_fault', { id: step.id, ...step.spec, ...(caller === undefined ? {} : { [from]: caller }), ...scope }]
    }
    case 'clear':
      return ['clear_fault', { id: step.id }]
    case 'requests':
      return [
        'send_requests',
        {
          url: step.url,
          ...(step.method === 'GET' ? {} : { method: step.method }),
          times: step.times,
          every: step.every,
        },
      ]
    case 'wait':
      return ['wait', { seconds: step.seconds }]
    default:
      return [step.kind, { service: step.service }]
  }
}

function toleranceOf(expects: Expectation): Raw {
  switch (expects.is) {
    case 'status':
      return { tolerance: expects.status }
    case 'json':
      return { tolerance: { type: 'jsonpath', target: 'body', path: expects.path, expect: expects.value } }
    case 'text':
      return { tolerance: { type: 'regex', target: 'body', pattern: expects.pattern } }
    case 'other':
      return {}
  }
}
