import type { Lesson } from '../../contract/lesson.ts'
import { hasPromise } from '../../contract/promises.ts'

/** [D14] What releases up to 1.1 left unrecorded about a lesson's edition, for the readers of what they stored. */

/** Only checks that stated a promise ran on machines that differ. */
export const withEngineOf1_1 = <L extends Pick<Lesson, 'checks' | 'machinesDiffer'>>(lesson: L) => ({
  ...lesson,
  machinesDiffer: lesson.machinesDiffer ?? Object.values(lesson.checks).some(hasPromise),
})

/** [G81] Nothing says whether the whole service counted then. If it does now, the lesson may have been either edition. */
export function listEditionsOf1_1<L extends Pick<Lesson, 'checks' | 'editable' | 'locked'>>({
  locked: _locked,
  ...lesson
}: L) {
  const { editable = [] } = lesson
  return [...(editable.length > 0 ? [editable] : []), []].map((counted: string[]) => ({
    ...lesson,
    ...withEngineOf1_1({ checks: lesson.checks }),
    isUnnamed: true as const,
    editable: counted,
  }))
}
