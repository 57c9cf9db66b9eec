import type { LoadTest, Scenario } from '../../../contract/k6.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Calls, CallTimeout, OutgoingRequest } from '../../http/call.ts'
import type { Metrics } from './metrics.ts'

/** A virtual user. `begun`: when its present iteration began; null while it rests. */
interface User {
  id: number
  iterations: number
  begun: Ns | null
}

/** A scenario that runs. */
export interface ScenarioRun {
  users: User[]
  /** Users with a higher index stop after their iteration. */
  wanted: number
  begun: number
  phase: 'ahead' | 'running' | 'stopping' | 'over'
}

/** A request of an iteration. `sent`: when its connection stood. */
export interface Step {
  scenario: number
  user: number
  iteration: number
  request: number
  sent: Ns | null
  /** The request as it was last sent, when its time runs out, and how many redirects led to it. */
  hop?: { request: OutgoingRequest; deadline: Ns; redirects: number }
}

export interface State {
  test: LoadTest
  running: ScenarioRun[]
  calls: Calls<Step>
  metrics: Metrics
  checks: Map<string, { passed: number; failed: number }>
  interrupted: number
  nextUser: number
  started: Ns
}

/** Timers. */
export type Due =
  | CallTimeout
  | { begin: number }
  | { arrival: number; n: number }
  | { users: number; scenario: number }
  | { next: Step }
  | { iterate: number; user: number }
  /** The regular time of a scenario is over, or the time that its last iterations had. */
  | { stop: number }
  | { end: number }
  /** The time of a user who is no longer wanted. */
  | { dismiss: number; user: number; iteration: number }

export const getScenario = ({ test }: State, index: number): Scenario => test.scenarios[index]!
