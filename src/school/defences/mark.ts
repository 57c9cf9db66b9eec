import { markAnswer } from '../../checks/defence/mark.ts'
import { scoreOf, type Answer, type Challenge, type Mark } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import type { DefenceReplay } from '../../contract/school-defences.ts'
import { digest } from '../../grading/grader.ts'
import type { School } from '../school.ts'
import { recordGrade, ungraded } from '../submissions/record-grade.ts'
import { LESSON_GONE, loadDefendedWork, type DefendedWork } from './defended-work.ts'
import { ANSWERS_FILE } from './end.ts'
import { DefenceSandbox, OverLimit, type SandboxLimits } from './sandbox.ts'
import { updateSitting } from './sittings.ts'
import { DEFENCE_CHECKS } from './syllabus.ts'
import type { SittingRow } from './tables.ts'

type Attempt = SandboxLimits & { isLast: boolean }

async function markAll(
  work: DefendedWork,
  challenges: readonly Challenge[],
  answers: readonly Answer[],
  limits: SandboxLimits,
): Promise<Mark[]> {
  const marks: Mark[] = []
  while (marks.length < answers.length) {
    using sandbox = await DefenceSandbox.open(work, limits)
    try {
      for (const answer of answers.slice(marks.length)) {
        marks.push(await sandbox.run(() => markAnswer(sandbox.subject, challenges[marks.length]!, answer)))
        // The candidate's tests have run beside the judge, so it marks nothing else.
        if (answer.kind === 'tests') break
      }
    } catch (error) {
      if (!(error instanceof OverLimit)) throw error
      marks.push({ points: 0, reason: `Your answer could not be run: ${error.message}.` })
    }
  }
  return marks
}

/** Throws if the job should be tried again. */
async function tryMarking(
  school: School,
  sitting: SittingRow,
  answers: readonly Answer[],
  attempt: Attempt,
): Promise<Omit<DefenceReplay, 'at'>> {
  const work = await loadDefendedWork(school, sitting)
  if (work === undefined) return { marks: null, problem: LESSON_GONE }
  try {
    return { marks: await markAll(work, sitting.challenges!, answers, attempt), problem: '' }
  } catch (err) {
    school.log.error({ err, sitting: sitting.id }, 'marking a defence failed')
    if (attempt.ended.aborted || !attempt.isLast) throw err
    return { marks: null, problem: 'the grader failed' }
  }
}

/** [DF26] Grades a submission that the school has made of a sitting's answers. */
export async function gradeDefence(
  school: School,
  { id, fingerprint, files }: { id: string; fingerprint: string; files: Files },
  attempt: Attempt,
): Promise<void> {
  const { db } = school
  const sitting = await db.selectFrom('defence_sittings').selectAll().where('id', '=', fingerprint).executeTakeFirst()
  if (sitting === undefined) return
  // The sitting may have been reopened, and have more answers by now.
  const answers = JSON.parse(files[ANSWERS_FILE] as string) as Answer[]
  const { marks, problem } = await tryMarking(school, sitting, answers, attempt)
  if (marks === null) return recordGrade(school, id, '', ungraded(problem))
  await updateSitting(db, sitting)
    .where('submission_id', '=', id)
    .set({ marks: JSON.stringify(marks) })
    .execute()
  // The marks stay out of the grade, whose checks a learner can see while its points are held back.
  const grade = { points: scoreOf(marks), pointsMax: sitting.challenges!.length, problem: '', checks: [] }
  await recordGrade(school, id, digest(id), grade, DEFENCE_CHECKS)
}

/** [DF27] Marks a sitting again, for an appeal. Its marks and its grade stay as they are. */
export async function replaySitting(school: School, sitting: SittingRow, attempt: Attempt): Promise<void> {
  if (sitting.replay === null) return
  const replay = { at: school.now(), ...(await tryMarking(school, sitting, sitting.answers, attempt)) }
  const same = updateSitting(school.db, sitting).where('submission_id', '=', sitting.submission_id)
  await same.set({ replay: JSON.stringify(replay) }).execute()
}
