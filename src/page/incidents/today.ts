import { sortLessonCards } from '../course/lesson-position.ts'
import { isOnPath } from '../course/path-name.ts'
import type { AppStores } from '../shared/stores/app-stores.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import type { BasePorts, LessonProgress } from '../shared/stores/ports.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { awaitsResult, KeptSitting, TODAY } from '../sittings/stores/saved-sitting.ts'
import { readOpenIncident } from './stores/kept-incident.ts'
import { findProject } from './stores/projects.ts'

/**
 * [IP7] The milestones that suit the incident of the day, the best first: those that the learner has passed, and then
 * those that their path leaves out, once they have passed the path's lessons up to there. A milestone that lies ahead
 * of them is never offered, because that would give its solution away. `cards` are in the order of the course.
 */
function listDailyMilestones(
  cards: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
  path: PathName,
): LessonCard[] {
  const isPassed = ({ id }: LessonCard): boolean => isComplete(byLesson[id])
  const isReadyFor = (milestone: LessonCard): boolean => {
    const before = cards.slice(0, cards.indexOf(milestone)).filter((card) => isOnPath(card, path))
    return !isOnPath(milestone, path) && before.length > 0 && before.every(isPassed)
  }
  const milestones = cards.filter(({ hasIncidents }) => hasIncidents).toReversed()
  const passed = milestones.filter(isPassed)
  return [...new Set([...passed.filter(({ id }) => byLesson[id]!.work), ...passed, ...milestones.filter(isReadyFor)])]
}

/** [IP7] Returns a function that finds the milestone for the incident of the day; null for the drill. For `storeOf`. */
export const createDailyChoice =
  ({ cards, progress, loadLesson, school }: AppStores, { activity, now }: BasePorts) =>
  async (path: PathName): Promise<string | null> => {
    const drill = new KeptSitting(activity, TODAY).read()?.record
    const isDrilling = drill && awaitsResult(drill) && drill.day === new Date(now()).toISOString().slice(0, 10)
    if (school || isDrilling) return null
    const open = readOpenIncident(activity)
    if (cards.some(({ id }) => id === open?.lessonId)) return open!.lessonId
    const { byLesson } = progress.getState()
    for (const { id } of listDailyMilestones(sortLessonCards(cards), byLesson, path))
      if (findProject(await loadLesson(id), byLesson[id])) return id
    return null
  }
