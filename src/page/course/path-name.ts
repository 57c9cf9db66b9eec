import type { LessonCard } from '../shared/stores/contract.ts'
import type { PathName, Settings } from '../shared/stores/settings.ts'

/** [D28] The learner's path in this course. If it lacks the one that they have chosen, it is the next longer one. */
export function getPathName(
  cards: readonly LessonCard[],
  { path, corePath }: Partial<Pick<Settings, 'path' | 'corePath'>>,
): PathName {
  if (path === 'short' && cards.some(({ isInShortCourse }) => isInShortCourse)) return path
  return (path ? path !== 'all' : corePath) && cards.some(({ isFurther }) => isFurther) ? 'core' : 'all'
}

export const isOnPath = ({ isInShortCourse, isFurther }: LessonCard, name: PathName): boolean =>
  name === 'short' ? isInShortCourse === true : name === 'all' || !isFurther
