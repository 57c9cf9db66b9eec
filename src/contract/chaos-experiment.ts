import type { FaultScope, FaultSpec } from './faults.ts'
import type { Ns } from '../lib/time.ts'

/** A probe of the hypothesis that was outside its tolerance, or that failed itself. */
export interface Deviation {
  probe: string
  when: 'before' | 'during' | 'after'
  /** The measured and the expected value, in words. */
  saw: string
  /** When the probe had its result, to the microsecond. */
  at: Ns
}

/** The result of an experiment, in words. */
export interface ExperimentVerdict {
  /** Whether the steady state held before the method, and after it. */
  held: boolean
  /** The steady state held before the method but not after it: the experiment has found a weakness. */
  deviated: boolean
  text: string
  /** The probe that decided the result, and what it measured; '' if there is none. */
  reason: string
  /** Includes deviations during the method, which do not decide the result. */
  deviations: Deviation[]
}

/** The parts of an experiment file that the form shows. The rest of the file stays as it is. */
export interface ExperimentForm {
  title: string
  description: string
  /** The title of the steady-state hypothesis. */
  hypothesis: string
  probes: ExperimentStep[]
  method: ExperimentStep[]
  rollbacks: ExperimentStep[]
  /** Whether the rollbacks run even if a probe fails. */
  alwaysRollsBack: boolean
}

export type ExperimentList = 'probes' | 'method' | 'rollbacks'

/** An activity of an experiment. `pause`: seconds after it. */
export type ExperimentStep = { name: string; pause: number } & StepKind

export type StepKind =
  /** A probe: a request, and what its response must be like. `within`: seconds; null is the lab's usual 30. */
  | { kind: 'probe'; method: string; url: string; within: number | null; expects: Expectation }
  | { kind: 'fault'; id: string; spec: FaultSpec; scope: FaultScope }
  | { kind: 'clear'; id: string }
  | { kind: 'crash' | 'stop' | 'restart'; service: string }
  /** Requests whose responses nobody looks at; `every`: seconds. */
  | { kind: 'requests'; method: string; url: string; times: number; every: number }
  | { kind: 'wait'; seconds: number }
  /** One that the form does not know. It can be left out or moved. */
  | { kind: 'other'; says: string }

export type Expectation =
  | { is: 'status'; status: number }
  /** A value in a JSON body, by its JSONPath. */
  | { is: 'json'; path: string; value: string | number | boolean | null }
  /** A regular expression that the body matches. */
  | { is: 'text'; pattern: string }
  /** Any other tolerance, which stays as it is. */
  | { is: 'other'; says: string }

/** What the form does to the file. A step that is null is left out; one at the list's end is added. */
export type ExperimentChange =
  | { set: Partial<Pick<ExperimentForm, 'title' | 'description' | 'hypothesis' | 'alwaysRollsBack'>> }
  | { list: ExperimentList; at: number; step: ExperimentStep | null }
  | { list: ExperimentList; from: number; to: number }
