import type { LabEvent } from '../../contract/events.ts'
import type { Finding, Trial } from '../../contract/swarm.ts'
import type { LabClaim } from '../generate/lab-claims.ts'
import type { ResponseClaim } from '../generate/response-claims.ts'
import type { TrialRunner, Run } from './trial-runner.ts'
import type { FixAdviceId } from './fix-advice.ts'
import type { Survey } from './survey.ts'

/** Something that holds for any system. It chooses the few trials that could break it, and judges only those. */
export interface Rule {
  name: Finding['rule']
  /** The most promising first. */
  aims(survey: Survey, runner: TrialRunner): Aim[]
  /** Returns null unless the run proves that the rule is broken. It may make further runs to compare with. */
  judge(run: Run, runner: TrialRunner): Promise<RuleViolation | null>
  /** Trials to try instead of one that has broken the rule, the simplest first. */
  simpler?(trial: Trial): Trial[]
}

export interface Aim {
  /** What would be at fault. Aims with the same subject share one finding. */
  subject: string
  /** Set if the rule is known to be broken here. Such aims come before all others. */
  isSure?: true
  /** Null if a first look shows that there is nothing to try. */
  trial(): Trial | null | Promise<Trial | null>
}

export interface RuleViolation {
  /** One plain sentence. */
  title: string
  fix: FixAdviceId
  /** The event that shows it. */
  event: LabEvent
  /** The trial's request that shows it, and an earlier write that was acknowledged. */
  request?: number
  write?: number
  clue: Clue
  /** What its check demands: of the response to `request`, or of the lab since the trial began. */
  claim: { response: ResponseClaim[] } | { lab: LabClaim }
}

/** Where to look for the line of code: in what a service does from one of the trial's requests on. */
export interface Clue {
  service?: string
  request?: number
  /** The dotted name of a task's function, if the log has it. */
  task?: string | undefined
  /**
   * `traceback`: where a printed exception was raised. `raised`: where the first exception was, printed or not.
   * `reply`: what was raised or returned last. `call`: where it last called another service. `handler`: the function
   * that handled the request. `task`: the first function that ran. `event`: the violation's event names the line.
   * `connect`: where the service connects to a broker.
   */
  line: 'traceback' | 'raised' | 'reply' | 'call' | 'handler' | 'task' | 'event' | 'connect'
}
