import type { LabEvent } from '../../../contract/events.ts'
import type { Deviation, Expectation, ExperimentStep } from '../../../contract/chaos-experiment.ts'
import { countText, faultText, msText, scopeNote, scopeText } from '../../../views/reducers/index.ts'
import { listWords } from '../../../lib/words.ts'

const secondsText = (seconds: number): string => msText(seconds * 1000)

/** Describes a step in a line. */
export function stepText(step: ExperimentStep): string {
  const pause = step.pause > 0 ? `, then wait ${secondsText(step.pause)}` : ''
  return `${whatText(step)}${pause}`
}

function whatText(step: ExperimentStep): string {
  switch (step.kind) {
    case 'probe':
      return `${step.method} ${step.url} returns ${expectationText(step.expects)}${step.within === null ? '' : ` within ${secondsText(step.within)}`}`
    case 'fault':
      return `${faultText(step.spec)} on ${scopeText(step.scope, step.spec.type)} ${scopeNote(step.scope)}`.trimEnd()
    case 'clear':
      return `clear the fault ${step.id}`
    case 'crash':
    case 'stop':
    case 'restart':
      return `${step.kind} ${step.service}`
    case 'requests':
      return `${countText(step.times, 'request')}: ${step.method} ${step.url}, one every ${secondsText(step.every)}`
    case 'wait':
      return `wait ${secondsText(step.seconds)}`
    case 'other':
      return step.says
  }
}

function expectationText(expects: Expectation): string {
  switch (expects.is) {
    case 'status':
      return String(expects.status)
    case 'json':
      return `${JSON.stringify(expects.value)} in ${expects.path}`
    case 'text':
      return `text matching ${expects.pattern}`
    case 'other':
      return expects.says
  }
}

/** Returns the faults of the method that nothing clears: they have no rollback and no duration. */
export function findUnclearedFaults(method: readonly ExperimentStep[], rollbacks: readonly ExperimentStep[]): string[] {
  const cleared = [...method, ...rollbacks].flatMap((step) => (step.kind === 'clear' ? [step.id] : []))
  return method.flatMap((step) =>
    step.kind === 'fault' && step.scope.duration === undefined && !cleared.includes(step.id) ? [step.id] : [],
  )
}

/** Returns the response, or its absence, that a probe has judged. */
export const findProbedEvent = (events: readonly LabEvent[], { at }: Deviation): LabEvent | undefined =>
  events.findLast(
    (event) =>
      event.t < at + 1000 &&
      (event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed') &&
      event.request !== undefined,
  )

/** Returns an unused name for a new step, in lower case with dashes, as in the file. */
export function suggestStepName(step: ExperimentStep, taken: readonly string[]): string {
  const name = listWords(step.name.trim() || shortText(step)).join('-')
  let n = 1
  while (taken.includes(n === 1 ? name : `${name}-${n}`)) n++
  return n === 1 ? name : `${name}-${n}`
}

function shortText(step: ExperimentStep): string {
  switch (step.kind) {
    case 'probe':
      return `${hostOf(step.url)} responds`
    case 'fault':
      return `${step.spec.type} ${step.scope.to ?? step.scope.from ?? 'everywhere'}`
    case 'requests':
      return `requests to ${hostOf(step.url)}`
    case 'crash':
    case 'stop':
    case 'restart':
      return `${step.kind} ${step.service}`
    case 'clear':
      return `clear ${step.id}`
    default:
      return step.kind
  }
}

const hostOf = (url: string): string => /^https?:\/\/([^/:]+)/.exec(url)?.[1] ?? 'service'
