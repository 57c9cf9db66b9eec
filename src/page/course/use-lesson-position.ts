import { useMemo } from 'react'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import type { LessonPosition } from './lesson-position.ts'
import { findPositionOnPath } from './next-lesson.ts'
import { usePathName } from './use-path-name.ts'

export function useLessonPosition(id: string): LessonPosition | null {
  const { cards } = useAppStores()
  const name = usePathName()
  const byLesson = useProgress((progress) => progress.byLesson)
  return useMemo(() => findPositionOnPath(cards, id, byLesson, name), [cards, id, name, byLesson])
}
