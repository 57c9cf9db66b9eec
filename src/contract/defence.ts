import * as z from 'zod/mini'
import { faultScopeSchema, faultSpecSchema } from './faults.ts'
import { TRIAL_LIMITS, type Action } from './review.ts'
import type { SavedFault } from './saved-actions.ts'

/** `moves`: of a proof, the lab's own included. `calls`: of the `lab` fixture, by each of a candidate's `tests`. */
export const DEFENCE_LIMITS = { moves: 8, tests: 4, calls: 16, characters: 20_000 }

/** How many challenges a defence has. */
export const CHALLENGES = { short: 5, full: 10 }

/** The whole new text of one of the learner's files. */
export interface Change {
  file: string
  source: string
}

/** The value of an `Authorization` header, named by its claims. */
export interface Token {
  name: string
  value: string
}

/** What the lab's proofs may use besides the lesson's saved requests and faults, so that candidates can too. */
export interface Offers {
  tokens: Token[]
  faults: SavedFault[]
}

/** [DF3] A pull request. Nothing in it tells whether it has a bug. */
export interface ReviewQuestion {
  kind: 'review'
  change: Change
  /** What callers might see. `code` stands between backticks. */
  options: string[]
  offers: Offers
}

/** [DF4] Asks for tests of a function or class, in which a bug is then hidden. */
export interface CatchQuestion {
  kind: 'catch'
  file: string
  name: string
  /** The first and last line of the definition. */
  lines: [number, number]
  /** A file of tests to begin with. */
  template: string
  offers: Offers
}

/** All that a candidate may see before the end. */
export type Question = ReviewQuestion | CatchQuestion

export interface Bug {
  /** The mistake alone, without the harmless edits around it. */
  mistake: Change
  /** The change on which `proof` runs. */
  change: Change
  /** A harmless change to the same lines. What a candidate's proof or tests show on this too counts for nothing. */
  twin: Change
  /** The first line of `change` that the mistake affects. */
  line: number
  /** What callers see. A review has it among its options. */
  symptom: string
  proof: Action[]
}

export interface Challenge {
  /** Names the mistake, whatever the seed. It is as secret as the bug. */
  id: string
  question: Question
  /** Absent if a review's change is harmless. */
  bug?: Bug
}

const text = z.string().check(z.maxLength(DEFENCE_LIMITS.characters))
const upTo = (most: number) => z.int().check(z.minimum(1), z.maximum(most))

const actionSchema = z.discriminatedUnion('do', [
  z.object({
    do: z.literal('send'),
    request: z.object({
      method: text,
      url: text,
      headers: z.array(z.tuple([text, text])).check(z.maxLength(50)),
      body: text,
      times: z.exactOptional(upTo(TRIAL_LIMITS.times)),
      every: z.exactOptional(upTo(TRIAL_LIMITS.ms)),
      timeout: z.exactOptional(upTo(TRIAL_LIMITS.ms)),
    }),
  }),
  z.object({
    do: z.literal('inject'),
    fault: z.object({ name: text, spec: faultSpecSchema, scope: faultScopeSchema }),
  }),
  z.object({ do: z.literal('clear'), fault: z.exactOptional(text) }),
  z.object({ do: z.literal('wait'), seconds: upTo(TRIAL_LIMITS.seconds) }),
  z.object({ do: z.literal('restart'), service: text }),
])

/** A proof has no kubectl commands, because those can read a container's files. */
export const answerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('approve') }),
  z.object({
    kind: z.literal('bug'),
    /** An index into the question's options. */
    prediction: z.int().check(z.minimum(0)),
    proof: z.array(actionSchema).check(z.maxLength(DEFENCE_LIMITS.moves)),
  }),
  z.object({ kind: z.literal('tests'), source: text }),
  z.object({ kind: z.literal('skip') }),
])
export type Answer =
  | Exclude<z.infer<typeof answerSchema>, { kind: 'bug' }>
  | { kind: 'bug'; prediction: number; proof: Action[] }

export interface Mark {
  /** -1 for approving a bug, or for blocking a harmless change. */
  points: -1 | 0 | 1
  /** A sentence for the candidate. `code` stands between backticks. */
  reason: string
}

/** [DF5] The score of a defence, out of its number of challenges. */
export const scoreOf = (marks: readonly Mark[]): number =>
  Math.max(
    0,
    marks.reduce((sum, { points }) => sum + points, 0),
  )
