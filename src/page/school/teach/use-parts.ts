import { isDefenceId, toDefendedId } from '../../../contract/school-defences.ts'
import type { LessonSummary } from '../../../contract/school-teach.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useClass } from '../staff/use-class.ts'

export interface Part {
  id: string
  title: string
  lessons: LessonSummary[]
}

const RETIRED = { id: '/retired', title: 'No longer in the course' }
/** The school has been restarted with more lessons since this page was loaded. */
const ADDED = { id: '/added', title: 'New in the course' }

/** The class's lessons by part. */
export function useParts(): Part[] {
  const { cards } = useAppStores()
  const { lessons } = useClass().overview
  function partOf({ lesson, isRetired, part }: LessonSummary): Omit<Part, 'lessons'> {
    if (isDefenceId(lesson)) return partOf(lessons.find((one) => one.lesson === toDefendedId(lesson))!)
    return isRetired ? RETIRED : (part ?? cards.find(({ id }) => id === lesson)?.part ?? ADDED)
  }
  const groups = Map.groupBy(lessons, (lesson) => partOf(lesson).id)
  return [...groups].map(([id, own]) => ({ id, title: partOf(own[0]!).title, lessons: own }))
}
