import type { OwnStanding } from '../../contract/school-learner.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import { computeLateness } from '../grades/standing.ts'
import { listExplainedStandings, type ExplainedStanding } from '../grades/standings.ts'
import type { School } from '../school.ts'

/** [SC7] [SC19] A member's grades as their own page shows them. */
export async function ownStandings(school: School, class_id: string, user_id: string): Promise<OwnStanding[]> {
  const regrades = await school.db
    .selectFrom('class_events')
    .select(['lesson', 'at', 'text'])
    .where((is) => is.and({ class_id, user_id, kind: 'regrade' }))
    .orderBy('id', 'desc')
    .execute()
  const running = await school.db
    .selectFrom('sittings')
    .select('lesson')
    .where((is) => is.and({ class_id, user_id }))
    .where('ending', 'is', null)
    .where('ends_at', '>', new Date(school.now()))
    .execute()
  return (await listExplainedStandings(school, class_id, user_id)).map((explained) => {
    const own = ownStanding(explained, school.now())
    if (running.some(({ lesson }) => lesson === own.lesson)) own.isSitting = true
    const last = regrades.find(({ lesson }) => lesson === own.lesson)
    if (last === undefined || own.isOverridden || own.isExcused || (own.handedIn ?? 0) > last.at.getTime()) return own
    return { ...own, regrade: { at: last.at.getTime(), text: last.text } }
  })
}

/** [SC19] Adds to a standing what its member's page needs in order to say what to do next. */
function ownStanding({ standing, facts, written, timeZone }: ExplainedStanding, now: number): OwnStanding {
  const { opens, due, points, pointsMax, earned, best, isOverridden } = standing
  const timing = computeLateness(now, due, timeZone, facts.decision.late ?? written.late)
  const credit = creditAfterPenalty(timing, standing)
  const sitting = facts.handIns.find(({ id }) => id === best)?.summary?.sitting
  return {
    ...standing,
    isOpen: now >= (opens ?? 0),
    isPassed: points !== null && (isOverridden ? points >= pointsMax : (sitting?.passed ?? earned! >= pointsMax)),
    lateNow: timing.late ? { days: timing.daysLate, credit: roundPoints(credit * 100) / 100 } : null,
    submissions: facts.handIns
      .filter(({ summary }) => !summary?.isUngraded)
      .map(({ at, fingerprint }) => ({ at, fingerprint })),
  }
}
