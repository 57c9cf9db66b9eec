import { useMemo } from 'react'
import { useAppStores, useProgress, useSettings } from '../../stores/index.ts'
import { findLessonPosition, type LessonPosition } from './lesson-position.ts'
import { getLearnerPath } from './next-lesson.ts'

export function useLessonPosition(id: string): LessonPosition | null {
  const { cards } = useAppStores()
  const corePath = useSettings((settings) => settings.corePath)
  const byLesson = useProgress((progress) => progress.byLesson)
  return useMemo(
    () => findLessonPosition(cards, id, getLearnerPath(cards, byLesson, corePath, id)),
    [cards, id, corePath, byLesson],
  )
}
