import type { LessonCard } from '../../../contract/lesson.ts'
import type { ClassCard } from '../../../contract/school-lessons.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { useClass } from '../staff/use-class.ts'

/** [SC24] A lesson's card in the class in view. The page's own cards are those of the class that the tab works in. */
export function useClassCard(lesson: string): LessonCard | undefined {
  const [{ cards }, { course }] = [useAppStores(), useSchool()]
  const { data: list } = useResource<ClassCard[] | null>(`${useClass().path}/cards`)
  return list?.find(({ id }) => id === lesson)?.card ?? (course?.ofSite ?? cards).find(({ id }) => id === lesson)
}
