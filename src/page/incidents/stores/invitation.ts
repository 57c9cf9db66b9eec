import type { FollowUp } from '../../lesson/stores/ports.ts'
import type { LessonCard } from '../../shared/stores/contract.ts'
import type { ActivityStorage, LessonProgress } from '../../shared/stores/ports.ts'

/** The name under which the log of incidents is stored. */
export const LOG = 'incident-log'

/**
 * [IP6] A milestone ends with an incident, which is due until one is closed. After a pass with the solution, it is only
 * offered.
 */
export function inviteToIncident(
  card: LessonCard | undefined,
  progress: LessonProgress | undefined,
  storage: ActivityStorage,
): FollowUp {
  if (!card?.hasIncidents || !progress?.finished) return {}
  const link = { path: `/incident/${card.id}`, title: 'Go on call' }
  if (progress.aid === 'solution') return { offer: { ...link, question: 'Could you keep it running?' } }
  const log = [storage.read(LOG)].flat() as ({ lessonId?: string } | null)[]
  return log.some((one) => one?.lessonId === card.id)
    ? {}
    : { due: { ...link, note: 'Next, 20 min', button: link.title } }
}
