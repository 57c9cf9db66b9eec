import { isFailure } from '../../../contract/check-outcome.ts'
import { CHECK_RUN_LIMITS, type CheckRun, type FailedCheck } from '../../../contract/school-teach.ts'
import { summariseChecks } from '../../shared/stores/progress/check-summary.ts'
import type { CheckResult, Lesson, Verdict } from '../../shared/stores/contract.ts'
import { computeFileEdits, type ProjectFiles } from '../../shared/stores/files.ts'
import { getCurrentClass, SchoolError, type SchoolClient } from '../../shared/stores/school/client.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'

/** [SC22] Tells the staff of the learner's present class about a run of Check. Rejects if they could not be told. */
export async function reportCheckRun(
  school: SchoolClient,
  { lesson, verdict, files }: { lesson: Lesson; verdict: Verdict; files: ProjectFiles },
  ports: Pick<LabPorts, 'links'>,
): Promise<void> {
  const inClass = getCurrentClass(school.store.getState())
  if (inClass?.role !== 'learner') return
  const run: CheckRun = {
    lesson: lesson.id,
    points: verdict.points,
    pointsMax: verdict.pointsMax,
    failed: failedIn(verdict),
    code: {
      start: (await ports.links()).computeFilesDigest(lesson.start),
      edits: computeFileEdits(lesson.start, files),
    },
  }
  const path = `/api/classes/${inClass.id}/check-runs`
  await school.request('POST', path, run).catch((error: unknown) => {
    if (!(error instanceof SchoolError && error.status === 413)) throw error
    return school.request('POST', path, { ...run, code: null })
  })
}

const short = (text: string): string => text.slice(0, CHECK_RUN_LIMITS.text)

/** A service that did not start is one mistake, however many checks needed it. */
const mistakeOf = ({ id, title, message, hint, notStarted }: CheckResult): FailedCheck =>
  notStarted
    ? { id: 'not-started', title: `${notStarted.service} did not start`, message: short(message), hint: '' }
    : { id: short(id), title: short(title), message: short(message), hint: short(hint) }

function failedIn({ results }: Verdict): FailedCheck[] {
  const failed = summariseChecks(results).filter(isFailure)
  const distinct = new Map(failed.map(({ shown }) => mistakeOf(shown)).map((one) => [one.id, one]))
  return [...distinct.values()].slice(0, CHECK_RUN_LIMITS.failed)
}
