import type { Answer, Bug, Challenge, Change, Mark, Offers } from '../../../../contract/defence.ts'
import type { Files, Lesson, RunLink } from '../../../shared/stores/contract.ts'
import type { Bench } from '../../trial/stores/bench.ts'

export interface TestRun {
  /** Why no test could run, or ''. */
  problem: string
  passed: string[]
  /** Names of tests, each with its message. */
  failed: [string, string][]
}

/** Runs a candidate's code for a defence, wherever the challenges come from. It writes to none of their files. */
export interface DefenceLab {
  lesson: Lesson
  /** The candidate's project, as it was graded. */
  files: Files
  /** With a change, each move runs without it and with it. */
  openBench(offers: Offers, change?: Change): Promise<Bench>
  /** Runs the candidate's tests on their own code. */
  runTests(source: string): Promise<TestRun>
  mark(challenge: Challenge, answer: Answer): Promise<Mark>
  /** Gives way to the other methods, for which somebody is waiting. */
  draw(options: { seed: string; count: number; practised: string[] }, signal: AbortSignal): AsyncIterable<Challenge>
  /** Returns a run of the changed code that follows the lab's proof. */
  linkToProof(bug: Bug): Promise<RunLink>
}
