import { useMemo } from 'react'
import { useAppStores, useProgress, useSettings } from '../../stores/index.ts'
import { placeOf, type LessonPosition } from './lesson-position.ts'
import { pathThrough } from './next-lesson.ts'

export function useLessonPosition(id: string): LessonPosition | null {
  const { cards } = useAppStores()
  const corePath = useSettings((settings) => settings.corePath)
  const byLesson = useProgress((progress) => progress.byLesson)
  return useMemo(() => placeOf(cards, id, pathThrough(cards, byLesson, corePath, id)), [cards, id, corePath, byLesson])
}
