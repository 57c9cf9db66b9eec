import type { ExamRoll } from '../../../contract/school-exams.ts'
import { Problem } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useIsArchived, useIsInstructor } from '../use-school.ts'
import { Roll } from './Roll.tsx'

/** Milliseconds between two requests. */
const POLL = 10_000

/** [SC36, SC77] Shows the staff who has sat which exam, and lets instructors make exceptions. */
export function Sittings({ classId }: { classId: string }) {
  const { data, problem, reload } = useResource<ExamRoll[]>(`/api/classes/${classId}/candidates`, () => POLL)
  const [isInstructor, isArchived] = [useIsInstructor(classId), useIsArchived(classId)]
  return (
    <>
      <Problem text={problem} />
      {data?.length === 0 && <p>The course has no exam.</p>}
      {data?.map((roll) => (
        <Roll key={roll.lesson} classId={classId} roll={roll} canEdit={isInstructor && !isArchived} onChange={reload} />
      ))}
    </>
  )
}
