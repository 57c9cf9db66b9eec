import type { Jobs } from '../pg-boss.ts'
import type { School } from '../school.ts'
import { drawSitting } from './draw.ts'
import { replaySitting } from './mark.ts'
import type { SandboxLimits } from './sandbox.ts'

/** Does the work of one job. Throws if the job should be tried again. */
export async function runDefenceJob(
  school: School,
  { sitting: id, task }: Jobs['defence'],
  attempt: SandboxLimits & { isLast: boolean },
): Promise<void> {
  const sitting = await school.db.selectFrom('defence_sittings').selectAll().where('id', '=', id).executeTakeFirst()
  // It has been replaced or erased.
  if (sitting === undefined) return
  await (task === 'draw' ? drawSitting : replaySitting)(school, sitting, attempt)
}
