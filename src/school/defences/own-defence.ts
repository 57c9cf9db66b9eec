import type { OwnDefence, PresentChallenge } from '../../contract/school-defences.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import { isHeld } from '../grades/release.ts'
import type { Call } from '../http/route.ts'
import { getPointsByHand, loadCandidacy, readinessOf } from './candidates.ts'
import { isRunning, toDefenceSitting } from './sittings.ts'

async function loadPresent({ school, caller }: Call<'member'>, id: string): Promise<PresentChallenge | null> {
  const found = await school.db
    .selectFrom('defence_sittings')
    .select(['challenges', 'answered', 'prediction'])
    .where((is) => is.and({ id, session_hash: caller.session }))
    .where('ended_at', 'is', null)
    .executeTakeFirst()
  if (found === undefined) return null
  const { challenges, answered: number, prediction } = found
  return { number, question: challenges![number]!.question, prediction }
}

/** [DF24] All that a candidate is told before their marks: of the challenges, only the question that is being asked. */
export async function loadOwnDefence(call: Call<'member'>, defence: SyllabusEntry): Promise<OwnDefence> {
  const { school, inClass, caller } = call
  const own = await loadCandidacy(school, inClass.id, defence.id, caller.id)
  const [{ opens, extraMinutes }, [last], readiness] = [own.defence.standing, own.begun, readinessOf(own)]
  return {
    title: defence.title,
    minutes: defence.defenceMinutes!,
    challenges: defence.pointsMax,
    extraMinutes,
    opens: school.now() < (opens ?? 0) ? opens : null,
    readiness: readiness === 'drawing' ? 'ready' : readiness,
    pointsByHand: isHeld(own.defence.standing, school.now()) ? null : getPointsByHand(own),
    sitting: last ? toDefenceSitting(last, school.now()) : null,
    present: last && isRunning(last) ? await loadPresent(call, last.id) : null,
  }
}
