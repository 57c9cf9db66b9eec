import type { LessonScheme } from '../../contract/scheme.ts'
import type { CountsFor } from '../../contract/school-lessons.ts'
import type { Decision, Policy } from '../../contract/school-teach.ts'

/** What grading.yaml says about one learner in one lesson. `doubt`: the hand-ins that a line of unclear owner could change. */
export type YamlDecision = Partial<Decision> & { seed?: number; doubt?: 'all' | 'late' }

/** All that grades need to know about a lesson. The database keeps it, so that it outlives the lesson's files. */
export interface SyllabusEntry {
  id: string
  title: string
  /** [SC6] With the withheld checks. */
  pointsMax: number
  /** Digests: of the checks and seeds, of the starter, and of everything that a result depends on ('' until it is proved). */
  checks: string
  starter: string
  digest: string
  /** [G80] As in the lesson; absent if there are none. `checks` changes with them. */
  editable?: string[]
  locked?: string[]
  /** What is wrong with the withheld checks. */
  failures: string[]
  /** The rules in grading.yaml, and what it says about learners, by the name that it gives them. */
  policy: Policy
  named: [name: string, written: YamlDecision][]
  scheme?: Partial<LessonScheme>
  /** [SC174] What its results would give away: the tasks of an official exam or a defence, or withheld checks. */
  secret?: 'tasks' | 'checks'
  /** [DF20] Only for a class's defence of a lesson, whose `pointsMax` is its number of challenges. */
  defenceMinutes?: number
  isRetired: boolean
  /** For a lesson that a class has withdrawn. One that has left the course counts for those with a grade. */
  countsFor?: CountsFor
  formerIds: string[]
}
