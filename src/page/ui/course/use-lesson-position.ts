import { useMemo } from 'react'
import { useAppStores } from '../../stores/index.ts'
import { placeOf, type LessonPosition } from './lesson-position.ts'

export function useLessonPosition(id: string): LessonPosition | null {
  const { cards } = useAppStores()
  return useMemo(() => placeOf(cards, id), [cards, id])
}
