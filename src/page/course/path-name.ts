import type { LessonCard } from '../shared/stores/contract.ts'
import type { PathName, Settings } from '../shared/stores/settings.ts'

/** [D27] [D31] The paths that pick lessons from several parts, and end with a record. In addresses, their ids take the place of a part's. */
export const RECORD_IDS: Partial<Record<PathName, string>> = { short: 'short-course', 'on-call': 'on-call' }

/** Such a path counts its lessons across parts, and has neither reviews of parts nor testing out. */
export const hasOwnRecord = (name: PathName): boolean => name in RECORD_IDS

/** The paths within a sentence. */
export const PATH_WORDS: Record<PathName, string> = {
  short: 'the short course',
  'on-call': 'the on-call path',
  core: 'the core path',
  all: 'the course',
}

/** [D28] The learner's path in this course. If it lacks the one that they have chosen, it is the next longer one. */
export function getPathName(
  cards: readonly LessonCard[],
  { path, corePath }: Partial<Pick<Settings, 'path' | 'corePath'>>,
): PathName {
  if (path && hasOwnRecord(path) && cards.some((card) => isOnPath(card, path))) return path
  return (path ? path !== 'all' : corePath) && cards.some(({ isFurther }) => isFurther) ? 'core' : 'all'
}

export const isOnPath = (card: LessonCard, name: PathName): boolean =>
  ({ short: card.isInShortCourse, 'on-call': card.isOnCall, core: !card.isFurther, all: true })[name] === true
