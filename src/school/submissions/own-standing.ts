import type { OwnStanding } from '../../contract/school-learner.ts'
import { roundPoints } from '../../grading/best-attempt.ts'
import { creditAfterPenalty } from '../../grading/lateness/penalty.ts'
import { IS_IN_FORCE } from '../actions/chain.ts'
import { listReopened } from '../defences/sittings.ts'
import { isPassed } from '../grades/pass.ts'
import { isHeld, withoutHeldResult } from '../grades/release.ts'
import { computeLateness } from '../grades/standing.ts'
import { listExplainedStandings, type ExplainedStanding } from '../grades/standings.ts'
import { listPartners } from '../groups/holders.ts'
import { withNews } from '../marking/notices.ts'
import type { School } from '../school.ts'

/** [SC7] [SC19] A member's grades as their own page shows them. */
export async function ownStandings(
  school: School,
  class_id: string,
  user_id: string,
  seenNews: readonly string[] = [],
): Promise<OwnStanding[]> {
  const regrades = await school.db
    .selectFrom('class_events')
    .select(['lesson', 'at', 'text'])
    .where((is) => is.and({ class_id, user_id, kind: 'regrade' }))
    .where(IS_IN_FORCE)
    .orderBy('id', 'desc')
    .execute()
  const running = await school.db
    .selectFrom('sittings')
    .select('lesson')
    .where((is) => is.and({ class_id, user_id }))
    .where('ending', 'is', null)
    .where('ends_at', '>', new Date(school.now()))
    .execute()
  const reopened = await listReopened(school.db, { class_id, user_id }, school.now())
  const all = await listExplainedStandings(school, class_id, user_id)
  const partnersIn = await listPartners(school.db, class_id, user_id)
  const standings = all.map((explained) => {
    const own = ownStanding(explained, school.now())
    if (running.some(({ lesson }) => lesson === own.lesson)) own.isSitting = true
    if (reopened.includes(own.lesson)) own.isReopened = true
    if (own.isGroupWork) own.partners = partnersIn(own.lesson)
    const last = regrades.find(({ lesson }) => lesson === own.lesson)
    const isReplaced = own.isOverridden || own.isExcused || (own.handedIn ?? 0) > (last?.at.getTime() ?? 0)
    if (last && !own.isHeld && !isReplaced) own.regrade = { at: last.at.getTime(), text: last.text }
    return [own, explained.facts] as const
  })
  return withNews(school, { class_id, user_id }, standings, seenNews)
}

/** [SC19] Adds to a standing what its member's page needs in order to say what to do next. */
function ownStanding({ standing: whole, facts, written, timeZone }: ExplainedStanding, now: number): OwnStanding {
  const standing = withoutHeldResult(whole, now)
  const { opens, due } = standing
  const timing = computeLateness(now, due, timeZone, facts.decision.late ?? written.late)
  const credit = creditAfterPenalty(timing, standing)
  return {
    ...standing,
    ...(isHeld(standing, now) && { isHeld: true }),
    isOpen: now >= (opens ?? 0),
    isPassed: isPassed(standing, facts),
    lateNow: timing.late ? { days: timing.daysLate, credit: roundPoints(credit * 100) / 100 } : null,
    submissions: facts.handIns
      .filter(({ summary }) => !summary?.isUngraded)
      .map(({ at, fingerprint }) => ({ at, fingerprint })),
  }
}
