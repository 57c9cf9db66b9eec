import type { Lesson } from '../contract/lesson.ts'
import { UsageError } from '../contract/usage-error.ts'
import type { Withheld, WrittenMember } from './grading-yaml.ts'
import type { Learner, Learners } from './roster/match-uploads.ts'

interface Group {
  name: string
  members: Learner[]
}

export type GroupLookup = Pick<Groups, 'of' | 'partnersOf'>

/** [GR13] The groups of grading.yaml, and the lessons in which they work together. */
export class Groups {
  /** What may cost somebody a grade. */
  readonly problems: string[] = []
  readonly notes: string[] = []
  readonly #lessons = new Set<string>()
  readonly #byMember = new Map<string, Group>()

  /** `lessons`: those that are graded. */
  constructor(lessons: readonly Lesson[], withheld: Withheld, learners: Learners) {
    const { groupMembers } = withheld
    for (const { id, sitting } of lessons) {
      const { scheme, placeOf } = withheld.policy(id)
      if (!scheme.isGroupWork) continue
      const place = placeOf('group_work')
      if (sitting) this.problems.push(`${place}: drills and exams are individual work, so this line has no effect.`)
      else if (groupMembers.length > 0) this.#lessons.add(id)
      else this.problems.push(`${place}: the file has no \`groups\`, so each upload counts for one learner only.`)
    }
    if (this.#lessons.size > 0) for (const member of groupMembers) this.#add(member, learners)
    else if (groupMembers.length > 0)
      this.notes.push('`groups` in grading.yaml has no effect, because none of these lessons is `group_work`.')
  }

  #add({ group: groupName, name, place }: WrittenMember, learners: Learners): void {
    const [learner, ...others] = learners.named(name)
    if (!learner)
      return void this.problems.push(
        `${place}: nobody in the class is called ${name}, so they get no grade from ${groupName}. Use a name from the report, or pass the class list with --roster.`,
      )
    if (others.length > 0)
      throw new UsageError(
        `${place}: ${name} could be any of ${[learner, ...others].map((one) => one.name).join(', ')}. Write one of these.`,
      )
    const earlier = this.#byMember.get(learner.name)
    if (earlier)
      throw new UsageError(
        `${place}: ${name} is ${learner.name}, who is already in the group ${earlier.name}. Keep one of the two.`,
      )
    const group = [...this.#byMember.values()].find((one) => one.name === groupName) ?? { name: groupName, members: [] }
    group.members.push(learner)
    this.#byMember.set(learner.name, group)
  }

  /** Undefined if the learner with this name does the lesson alone. */
  of(learner: string, lesson: string): Group | undefined {
    return this.#lessons.has(lesson) ? this.#byMember.get(learner) : undefined
  }

  partnersOf(learner: Learner, lesson: string): Learner[] {
    return this.of(learner.name, lesson)?.members.filter((member) => member !== learner) ?? []
  }
}
