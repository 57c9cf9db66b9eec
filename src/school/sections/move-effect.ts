import { plural } from '../../lib/plural.ts'
import type { Db } from '../database/tables.ts'
import { loadClassRules } from '../grades/class-policies.ts'
import { readFacts } from '../grades/facts.ts'
import { isHeld } from '../grades/release.ts'
import { loadMemberTotal } from '../grades/totals.ts'
import type { School } from '../school.ts'

/** What a class has of a learner. `school` has that class's lessons, and `db` is a transaction. */
export async function readLearnerState(school: School, db: Db, classId: string, user: string) {
  const { total, outOf, standings } = await loadMemberTotal(school, classId, user, db)
  const rulesFor = await loadClassRules(db, classId)
  return {
    total: { total, outOf },
    standings,
    facts: (await readFacts(db, classId, [user])).get(user)!,
    syllabus: school.syllabus,
    rubricOf: (lesson: string) => rulesFor(school.syllabus.get(lesson)!).rubric,
  }
}

export type LearnerState = Awaited<ReturnType<typeof readLearnerState>>

/** [SC122] What a move does besides changing grades. `there` is the new class afterwards, and `target` its name. */
export function describeMove(here: LearnerState, there: LearnerState, target: string, now: number): string[] {
  const notes = there.standings.flatMap((after) => {
    const { lesson, title, attemptsAllowed } = after
    const [before, own] = [here.standings.find((one) => one.lesson === lesson), here.facts.get(lesson)]
    if (before === undefined || own === undefined) return []
    const [all, rubric] = [there.facts.get(lesson)!, there.rubricOf(lesson)]
    return [
      attemptsAllowed !== null &&
        own.handIns.length > 0 &&
        all.handIns.length > own.handIns.length &&
        `They have handed in “${title}” in both classes. The limit of ${plural(attemptsAllowed, 'attempt')} covers both, earliest first.`,
      own.decision.revision > 0 &&
        all.decision.revision !== own.decision.revision &&
        `Both classes have made a decision about “${title}”. The decisions are combined, and the later override applies.`,
      own.mark !== null &&
        here.rubricOf(lesson) !== null &&
        (rubric === null ||
          all.mark?.adjustment !== own.mark.adjustment ||
          after.marks?.points !== before.marks?.points) &&
        `“${title}” was marked with a rubric that “${target}” does not have. Check its marks there.`,
      after.isLate && !before.isLate && `“${title}” is late by the deadline of “${target}”.`,
      after.points !== null &&
        isHeld(before, now) &&
        !isHeld(after, now) &&
        `The result of “${title}” is held back here, but they will see it in “${target}”.`,
    ].filter((note) => note !== false)
  })
  const staying = [...here.facts.keys()].filter((lesson) => !there.syllabus.has(lesson))
  if (staying.length === 0) return notes
  const titles = staying.map((lesson) => `“${here.syllabus.get(lesson)?.title ?? lesson}”`)
  const list = new Intl.ListFormat('en-GB').format(titles)
  return [`“${target}” does not have ${list}, so that work stays in this class, under its former learners.`, ...notes]
}
