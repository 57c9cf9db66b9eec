import type { FaultSpec } from './faults.ts'
import type { Hunk } from './sitting.ts'

/**
 * A condition in a lesson. A step of the text is done once each of its conditions has come true. `while` names faults
 * that have to be active at that moment. Plain data, which the page compares with the event log, the files and the
 * checks.
 */
export type Condition = (
  | { on: 'fault'; is: 'armed' | 'cleared'; fault: FaultPattern }
  | { on: 'call'; to: CallPattern; gets: Outcome }
  | { on: 'service'; service: string; is: 'ready' | 'crashed' | 'stopped' | 'restarted' }
  /** The service has written this text to its output. */
  | { on: 'log'; service: string; text: string }
  | { on: 'message'; channel: string; is: 'sent' | 'delivered' | 'acknowledged' | 'dead-lettered' }
  /** A kubectl command that has all these words has ended. */
  | { on: 'kubectl'; words: string[]; succeeds: boolean }
  /** A Deployment's first rollout does not count as `complete`, because the learner did nothing for it. */
  | { on: 'rollout'; deployment: string; is: 'complete' | 'stalled' }
  /** `status`: as `kubectl get pods` shows it, or `ready`, `unready` (having been ready) or `restarted`. */
  | { on: 'pod'; workload: string; status: string }
  | { on: 'file'; path: string }
  /** `name` of the test function; null stands for all checks. */
  | { on: 'check'; name: string | null }
) & { while?: FaultPattern[] }
export type ConditionOf<K extends Condition['on']> = Extract<Condition, { on: K }>

/**
 * Matches a fault of this type with these parameters. The ends must agree only where both name one, because the fault
 * may have been armed from the map.
 */
export interface FaultPattern {
  spec: Partial<FaultSpec> & Pick<FaultSpec, 'type'>
  from?: string
  to?: string
}

/** Matches a request to a service. Omitted fields match anything. */
export interface CallPattern {
  service: string
  method?: string
  path?: string
  body?: string
  /** By their names in lower case. '' stands for a header that is absent. */
  headers?: Record<string, string>
}

/**
 * `status`: a number or a class such as 5xx; 'none' if no answer came, 'any' if one did. Limits in ms of virtual time.
 */
export interface Outcome {
  status: string
  /** JSON that the body must contain: an object with at least these fields, or a list of just these items. */
  body?: unknown
  within?: number
  after?: number
}

/** An exercise in a lesson's text that is ticked off automatically. The learner's progress stores its `id`. */
export interface LessonStep {
  id: string
  /** [D71] Its id in a to z alone, if that differs. Earlier ticks are stored under it. */
  formerId?: string
  title: string
  when: Condition[]
  /** [D43] Its text states the goal, and has the directions in a folded box. */
  hasDirections?: true
  /** [D40] What the step's solution changes in the files that the steps before it have left. */
  change?: Hunk[]
}

/**
 * A question about the learner's own files. The lab injects the faults and sends the requests. The first choice whose
 * conditions all hold is right.
 */
export interface Prediction {
  title: string
  /** Names of the lesson's saved faults and requests, in order. */
  faults: string[]
  requests: string[]
  /** A choice without conditions is right if no other is. */
  choices: { text: string; when: Condition[] }[]
}

/** [D71] Returns today's id of the step that a stored id stands for. */
export const currentStepId = (steps: readonly LessonStep[] | undefined, stored: string): string =>
  steps?.find(({ formerId }) => formerId === stored)?.id ?? stored
