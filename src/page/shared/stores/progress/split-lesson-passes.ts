import { coversUnsplitLesson } from '../../../../contract/course-editions.ts'
import type { LessonCard } from '../contract.ts'
import type { LessonProgress } from '../ports.ts'

/**
 * [D24] The passes that come with a pass of a lesson from before it was split. They have its files, but the results of
 * its checks stay with the first half. A second half that was split again passes them on.
 */
export const deriveSplitPasses = (
  { steps: _steps, defences: _defences, practised: _practised, work, ...pass }: LessonProgress,
  cards: readonly LessonCard[],
): LessonProgress[] =>
  cards
    .filter((card) => card.splitFrom === pass.lessonId && coversUnsplitLesson(pass.passed, card))
    .map(({ id, points }) => ({
      ...pass,
      lessonId: id,
      points,
      pointsMax: points,
      ...(work && { work: { ...work, checks: [] } }),
    }))
    .flatMap((half) => [half, ...deriveSplitPasses(half, cards)])

/** Whether a pass is one of those. Its points are then among those of the first half. */
export const isInherited = ({ splitFrom }: LessonCard, { work }: LessonProgress): boolean =>
  splitFrom !== undefined && work?.checks.length === 0
