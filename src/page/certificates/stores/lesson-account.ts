import { findBestDefence, type LessonAccount } from '../../../course/certify/account.ts'
import type { LessonCard } from '../../shared/stores/contract.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'

/** [A23] What this browser knows of how a lesson was passed. A sitting has never shown a solution while it ran. */
export function accountFor(
  { title, isSitting }: LessonCard,
  progress: (Pick<LessonAccount, 'aid'> & Pick<LessonProgress, 'defences'>) | undefined,
): Omit<LessonAccount, 'supervisedDefence'> {
  const [aid, defence] = [isSitting ? 'none' : progress?.aid, findBestDefence(progress?.defences)]
  return { title, ...(aid && { aid }), ...(defence && { defence }) }
}
