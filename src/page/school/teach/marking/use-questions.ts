import { useCallback, useState } from 'react'
import type { LearnerInLesson, Person } from '../../../../contract/school-teach.ts'
import { useLoaded } from '../../../shared/use-loaded.ts'
import { useSchool } from '../../use-school.ts'
import { lessonPath } from '../../staff/addresses.ts'
import { useClass } from '../../staff/use-class.ts'

/** [SC118] What a submission's authors have asked. It is loaded only if the lesson has a question without an answer. */
export function useQuestions(lesson: string, authors: Person[]) {
  const school = useSchool()
  const { id, overview } = useClass()
  const [people] = useState(
    overview.attention.some((one) => one.kind === 'question' && one.lesson === lesson) ? authors : [],
  )
  const load = useCallback(() => {
    const loadOne = async (person: Person) => {
      const { questions } = await school.request<LearnerInLesson>('GET', lessonPath(id, person.id, lesson))
      return { person, questions }
    }
    return Promise.all(people.map(loadOne))
  }, [school, id, lesson, people])
  const { data = [], problem, reload } = useLoaded(load)
  return { threads: data.filter(({ questions }) => questions.length > 0), problem, reload }
}
