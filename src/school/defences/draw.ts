import { drawChallenges } from '../../checks/defence/draw.ts'
import type { Challenge } from '../../contract/defence.ts'
import { fewestChallenges, toDefendedId } from '../../contract/school-defences.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { plural } from '../../lib/plural.ts'
import { readDefender } from '../../node/python-sources.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import type { School } from '../school.ts'
import { LESSON_GONE, loadDefendedWork } from './defended-work.ts'
import { countRepeats, loadPractice } from './practice.ts'
import { DefenceSandbox, OverLimit, type SandboxLimits } from './sandbox.ts'
import { listOutlines, listPartnerSittings, updateSitting } from './sittings.ts'
import type { SittingRow } from './tables.ts'

/** [DF21] Draws the challenges of a sitting. Throws if the job should be tried again. */
export async function drawSitting(
  school: School,
  sitting: SittingRow,
  attempt: SandboxLimits & { isLast: boolean },
): Promise<void> {
  const { db, log } = school
  const { class_id, user_id, lesson, seed } = sitting
  const count = (await schoolOfClass(school, class_id)).syllabus.get(lesson)?.pointsMax
  if (count === undefined || sitting.challenges !== null || sitting.obstacle !== null) return
  const giveUp = async (problem: string) =>
    void (await updateSitting(db, sitting).set({ obstacle: 'broken', problem }).execute())
  const work = await loadDefendedWork(school, sitting)
  if (work === undefined) return giveUp(LESSON_GONE)

  const practice = await loadPractice(db, user_id, toDefendedId(lesson))
  const others = [
    ...(await listOutlines(db, { class_id, user_id, lesson })),
    ...(await listPartnerSittings(db, sitting)),
  ]
  const practised = [...practice.ids, ...others.flatMap(({ challenge_ids }) => challenge_ids ?? [])]
  const challenges: Challenge[] = []
  try {
    using sandbox = await DefenceSandbox.open(work, attempt)
    const drawing = drawChallenges(sandbox.subject, { program: await readDefender(), seed, count, practised })
    for (let one; !(one = await sandbox.run(() => drawing.next())).done;) challenges.push(one.value)
  } catch (err) {
    log.warn({ err, sitting: sitting.id }, 'drawing a defence failed')
    if (attempt.ended.aborted || !(err instanceof OverLimit || attempt.isLast)) throw err
    return giveUp(getErrorMessage(err).replaceAll('\0', ''))
  }
  await recordDraw(school, sitting, challenges, count, practice)
}

/** If two workers have done the same job, the first draw stands. */
export async function recordDraw(
  { db }: School,
  sitting: { id: string },
  challenges: readonly Challenge[],
  wanted: number,
  practice: { revision: number; ids: readonly string[] },
): Promise<void> {
  const ids = challenges.map(({ id }) => id)
  await updateSitting(db, sitting)
    .where('challenges', 'is', null)
    .set({
      challenges: JSON.stringify(challenges),
      challenge_ids: JSON.stringify(ids),
      obstacle: ids.length < fewestChallenges(wanted) ? 'too-short' : null,
      problem: ids.length < wanted ? `the code yields ${plural(ids.length, 'challenge')} of ${wanted}` : '',
      practice_revision: practice.revision,
      repeats: countRepeats(ids, practice.ids),
    })
    .execute()
}
