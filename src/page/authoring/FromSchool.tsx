import { useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { editionToCorrect } from '../school/stores/lesson-editions.ts'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import type { Authoring } from './stores/authoring.ts'
import { useAuthoring } from './context.ts'
import { NotOpened } from './NotOpened.tsx'

/** An author who has a draft of this very edition goes on with it, so that no unpublished work is left behind. */
async function draftFor({ app, draftOfEdition }: Authoring, classId: string, lesson: string): Promise<string> {
  if (app.school === null) throw new Error('This site has no classes to open a lesson from.')
  const { folder, published } = await editionToCorrect(app.school, classId, lesson)
  return draftOfEdition(folder, published)
}

/** Opens a class's lesson as a draft. */
export default function FromSchool({ classId, lesson }: { classId: string; lesson: string }) {
  const authoring = useAuthoring()
  const [, navigate] = useLocation()
  const [error, setError] = useState<Error | null>(null)
  useEffect(() => {
    let hasLeft = false
    draftFor(authoring, classId, lesson).then((id) => hasLeft || navigate(`/write/${id}`, { replace: true }), setError)
    return () => void (hasLeft = true)
  }, [authoring, classId, lesson, navigate])
  return error ? <NotOpened title="The lesson could not be opened" error={error} /> : <LessonSkeleton title="Draft" />
}
