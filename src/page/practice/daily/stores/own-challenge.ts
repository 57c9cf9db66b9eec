import { crc32 } from '../../../../lib/crc32.ts'
import { hasOwnPython } from '../../defence/stores/invitation.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { groupReviewAttempts } from '../../review/stores/history.ts'
import type { Scheduled } from './schedule.ts'

/** [DF17] One item for each lesson whose passing code is the learner's own, unless that has proved too short. */
export function listOwnItems(results: readonly LessonProgress[]): Scheduled[] {
  return results.flatMap((result) => {
    if (!hasOwnPython(result)) return []
    const name = crc32(new TextEncoder().encode(JSON.stringify(result.work!.edits))).toString(16)
    const history = groupReviewAttempts(result).filter(({ kind }) => kind === 'own')
    if (history.some((one) => one.name === name && one.attempts.some(({ grade }) => grade === 'missed'))) return []
    const attempts = history.flatMap((one) => one.attempts).sort((a, b) => a.at - b.at)
    return { lessonId: result.lessonId, kind: 'own', name, attempts }
  })
}
