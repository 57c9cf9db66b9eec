import type { LessonCard } from '../../../contract/lesson.ts'
import type { AdvancedControl } from '../../../contract/workbench.ts'
import { useAppStores, useLesson } from '../../stores/index.ts'

/** [U28] A control is hidden only in the lessons before the first one that introduces it. */
export function isIntroduced(control: AdvancedControl, cards: readonly LessonCard[], lessonId: string): boolean {
  const here = cards.findIndex(({ id }) => id === lessonId)
  return here < 0 || here >= cards.findIndex(({ introduces }) => introduces?.includes(control))
}

export const useIsIntroduced = (control: AdvancedControl): boolean =>
  isIntroduced(control, useAppStores().cards, useLesson().id)
