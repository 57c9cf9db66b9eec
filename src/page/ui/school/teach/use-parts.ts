import type { LessonSummary } from '../../../../contract/school-teach.ts'
import { useAppStores } from '../../../stores/index.ts'
import { useClass } from './use-class.ts'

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
  const partOf = ({ lesson, isRetired, part }: LessonSummary) =>
    isRetired ? RETIRED : (part ?? cards.find(({ id }) => id === lesson)?.part ?? ADDED)
  const groups = Map.groupBy(useClass().overview.lessons, (lesson) => partOf(lesson).id)
  return [...groups].map(([id, lessons]) => ({ id, title: partOf(lessons[0]!).title, lessons }))
}
