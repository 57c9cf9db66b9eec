import type { ProofRow } from '../../contract/school-lessons.ts'
import { LIMITS, MINUTE } from '../limits.ts'
import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { lessonsOfClass } from './class-view.ts'
import { failure, proveLessonFolder, type ProofLimits } from './prove.ts'

/** How much of a failure is kept. */
const [MAX_STORED_PROBLEMS, MAX_PROBLEM_LENGTH] = [20, 2000]

const shortened = ({ problems, ...row }: ProofRow): ProofRow => ({
  ...row,
  problems: [
    ...problems
      .slice(0, MAX_STORED_PROBLEMS)
      .map((text) => (text.length > MAX_PROBLEM_LENGTH ? `${text.slice(0, MAX_PROBLEM_LENGTH)}…` : text)),
    ...(problems.length > MAX_STORED_PROBLEMS ? [`and ${problems.length - MAX_STORED_PROBLEMS} more`] : []),
  ],
})

/** [SC101] Does the work of one job. Throws if it should be tried again, unless the attempt `isLast`. */
export async function proveUpload(
  school: School,
  { upload }: Jobs['prove'],
  attempt: ProofLimits & { isLast: boolean },
): Promise<void> {
  const own = school.db
    .updateTable('lesson_editions')
    .where('id', '=', upload)
    .where('state', 'in', ['waiting', 'proving'])
  const row = await own.set({ state: 'proving', proof: '[]' }).returning(['class_id', 'folder']).executeTakeFirst()
  // It was discarded, or an earlier attempt got further than the queue knows.
  if (row === undefined) return
  const rows: ProofRow[] = []
  const fail = async (...more: ProofRow[]): Promise<void> =>
    void (await own.set({ state: 'failed', proof: JSON.stringify([...rows, ...more]) }).execute())
  // The lesson itself may be what crashes the workers.
  if (attempt.isLast) return fail(failure('the proof', 'was interrupted too often', ['The school’s log says why.']))

  const [discarded, late] = [new AbortController(), AbortSignal.timeout(LIMITS.minutesToProve * MINUTE)]
  let written: Promise<unknown> = Promise.resolve()
  const onRow = (one: ProofRow): void => {
    if (attempt.ended.aborted || late.aborted) return
    rows.push(shortened(one))
    written = written
      .then(() =>
        own
          .set({ proof: JSON.stringify(rows) })
          .returning('id')
          .executeTakeFirst(),
      )
      .then((kept) => kept ?? discarded.abort())
      .catch((err: unknown) => school.log.warn({ err, upload }, 'recording the progress of a proof failed'))
  }
  const added = (await lessonsOfClass(school, row.class_id))
    .map(({ id }) => id)
    .filter((id) => !school.course.lessons.has(id))
  const ended = AbortSignal.any([attempt.ended, discarded.signal, late])
  try {
    const proved = await proveLessonFolder(school, row.folder, added, { ...attempt, ended }, onRow).finally(
      () => written,
    )
    if (proved === null) return await fail()
    const { built, pointsMax, shown, asEarlier } = proved
    await own
      .set({
        state: 'proved',
        proof: JSON.stringify(rows),
        built: JSON.stringify({ ...built, pointsMax }),
        shown: JSON.stringify(shown),
        as_earlier: JSON.stringify(asEarlier),
      })
      .execute()
  } catch (err) {
    const way = 'Give the lesson fewer seeds or mutants, or shorter checks.'
    if (late.aborted) return fail(failure('the proof', `was stopped after ${LIMITS.minutesToProve} minutes`, [way]))
    if (discarded.signal.aborted) return
    school.log.warn({ err, upload }, 'a proof was interrupted')
    throw err
  }
}
