import { UsageError } from '../contract/usage-error.ts'
import { findClosestName } from '../lab/problems.ts'
import type { Deadline, Override, Withheld } from './grading-yaml.ts'
import { NO_EXCEPTIONS, type LessonTerms } from './lesson-grade.ts'
import type { Learner, Learners } from './roster/match-uploads.ts'

/** What grading.yaml says about one learner in one lesson. */
export interface Decision {
  extension?: Deadline
  override?: Override
  overridePlace?: string
  seed?: number
}

export type DecisionLookup = Pick<Decisions, 'byHand' | 'unmatched' | 'isSettled' | 'termsOf'>

/** [GR5] Finds the learners whom grading.yaml names. */
export class Decisions {
  /** How an instructor gives points, to end a piece of advice. */
  readonly byHand: string = 'as an override in grading.yaml'
  readonly #unmatched: { lesson: string; section: string; text: string }[] = []
  readonly #byLearner = new Map<Learner, Map<string, Decision>>()
  readonly #withheld: Withheld

  constructor(lessons: readonly string[], withheld: Withheld, learners: Learners) {
    this.#withheld = withheld
    for (const lesson of lessons) {
      const { extensions, overrides, seeds = {}, placeOf } = withheld.policy(lesson)
      const decide = (section: string, name: string, decision: Decision): void => {
        const place = placeOf(section, name)
        const [learner, ...others] = learners.named(name)
        if (!learner)
          return void this.#unmatched.push({ lesson, section, text: `${place}: ${describeUnknown(name, learners)}` })
        if (others.length > 0)
          throw new UsageError(
            `${place}: ${name} could be any of ${[learner, ...others].map((one) => one.name).join(', ')}. Write one of these.`,
          )
        const before = this.about(learner, lesson)
        if (Object.keys(decision).some((key) => key in before))
          throw new UsageError(
            `${place}: ${name} is ${learner.name}, who is already listed under \`${section}\`. Keep one of the two.`,
          )
        this.#byLearner.set(
          learner,
          (this.#byLearner.get(learner) ?? new Map<string, Decision>()).set(lesson, { ...before, ...decision }),
        )
      }
      for (const [name, extension] of Object.entries(extensions)) decide('extensions', name, { extension })
      for (const [name, override] of Object.entries(overrides))
        decide('overrides', name, { override, overridePlace: placeOf('overrides', name) })
      for (const [name, seed] of Object.entries(seeds)) decide('seeds', name, { seed })
    }
  }

  /** The lines that name nobody in the class. A candidate without a seed is reported when their sitting is graded. */
  unmatched(lesson: string, section: 'extensions' | 'overrides'): string[] {
    return this.#unmatched.filter((one) => one.lesson === lesson && one.section === section).map(({ text }) => text)
  }

  about(learner: Learner, lesson: string): Decision {
    return this.#byLearner.get(learner)?.get(lesson) ?? {}
  }

  /** The instructor's points or an excuse replace whatever the work has earned. */
  isSettled(learner: Learner, lesson: string): boolean {
    const { points, excused = false } = this.about(learner, lesson).override ?? {}
    return points !== undefined || excused
  }

  termsOf(learner: Learner, lesson: string, checksMax: number): LessonTerms & Pick<Override, 'comment'> {
    const { override: { points = null, excused = false, comment } = {}, overridePlace } = this.about(learner, lesson)
    if (!excused && (points ?? 0) > checksMax)
      throw new UsageError(
        `${overridePlace}: ${points} points are more than the ${checksMax} that ${lesson} has. An override is in the lesson's points, not in the gradebook's.`,
      )
    const { late, penaltyPerDay, attempts } = this.#withheld.policy(lesson)
    return { ...NO_EXCEPTIONS, checksMax, late, penaltyPerDay, attempts, override: points, isExcused: excused, comment }
  }
}

function describeUnknown(name: string, { all }: Learners): string {
  const names = all.map((one) => one.name)
  const near = findClosestName(name, names)
  return `nobody in the class is called ${name}. ${near ? `Did you mean ${near}? ` : ''}Use a name from the report, or pass the class list with --roster.`
}
