import { isDefenceId, type DefenceCandidate, type DefenceRoll } from '../../contract/school-defences.ts'
import { describeMoves, settleAttempts } from '../attempts/timed-attempt.ts'
import { identifyCandidates } from '../exams/supervision.ts'
import { loadClassPolicies } from '../grades/class-policies.ts'
import { NO_FACTS } from '../grades/facts.ts'
import type { Call } from '../http/route.ts'
import { getPointsByHand, listCandidacies, readinessOf, type Candidacy } from './candidates.ts'
import { loadCode } from './code.ts'
import { DEFENCES } from './end.ts'
import { refreshDraws } from './refresh-draws.ts'
import { toDefenceSitting, type SittingOutline } from './sittings.ts'

function describeSitting(one: SittingOutline, own: Candidacy, now: number): DefenceCandidate['sittings'][number] {
  const summary = own.defence.facts?.handIns.find(({ id }) => id === one.submission_id)?.summary
  return {
    ...toDefenceSitting(one, now),
    score: summary ? (summary.isUngraded ? 'none' : summary.points) : null,
    flags: [
      describeMoves(one.moves),
      one.repeats > 0 && `They had practised ${one.repeats} of these challenges.`,
      one.work_id !== own.lesson.standing.best && 'The defended hand-in is no longer the one that counts.',
    ].filter((flag) => flag !== false),
  }
}

/** [DF22] Each defence of a class with its candidates. This reads no challenge. */
export async function listDefenceRolls({ school, inClass }: Call<'staff'>): Promise<DefenceRoll[]> {
  await settleAttempts(DEFENCES, school, { class_id: inClass.id })
  const [policyFor, rolls] = [await loadClassPolicies(school.db, inClass.id), [] as DefenceRoll[]]
  for (const entry of school.syllabus.values()) {
    const { id: lesson, title, pointsMax: challenges } = entry
    if (!isDefenceId(lesson)) continue
    if (!inClass.isArchived) await refreshDraws(school, inClass.id, lesson)
    const all = await listCandidacies(school, inClass.id, lesson)
    const listed = all.filter(({ learner, begun }) => learner.deleted === null || begun.length > 0)
    const identifiers = identifyCandidates(listed.map(({ learner }) => learner))
    const candidates = listed.map((own): DefenceCandidate => {
      const { extraMinutes, extraAttempts } = (own.defence.facts ?? NO_FACTS).decision
      return {
        ...{
          id: own.user,
          name: own.learner.name,
          identifier: identifiers.get(own.user)!,
          extraMinutes,
          extraAttempts,
        },
        readiness: readinessOf(own),
        note: own.next?.problem ?? '',
        pointsByHand: getPointsByHand(own),
        sittings: own.begun.map((one) => describeSitting(one, own, school.now())),
      }
    })
    const { extraMinutes, attempts, opens, due } = policyFor(entry)
    const [minutes, code] = [entry.defenceMinutes!, await loadCode(school, inClass.id, lesson)]
    rolls.push({ lesson, title, minutes, challenges, extraMinutes, attempts, opens, due, code, candidates })
  }
  return rolls
}
