import { useMemo } from 'react'
import { useAppStores, useSettings } from '../../stores/index.ts'
import { placeOf, type LessonPosition } from './lesson-position.ts'

export function useLessonPosition(id: string): LessonPosition | null {
  const { cards } = useAppStores()
  const corePath = useSettings((settings) => settings.corePath)
  return useMemo(() => placeOf(cards, id, corePath), [cards, id, corePath])
}
