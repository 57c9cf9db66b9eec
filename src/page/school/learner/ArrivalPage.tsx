import { useCallback } from 'react'
import { useLoaded } from '../../shared/use-loaded.ts'
import { SchoolPage } from '../parts.tsx'
import { useSchool } from '../use-school.ts'
import { receiveHandover } from './new-tab.ts'

/** [SC79] What a tab shows that was opened from a frame, until it has that frame's session. */
export function ArrivalPage() {
  const school = useSchool()
  const frame = window.opener as Window | null
  useLoaded(
    useCallback(async () => {
      if (frame === null) return
      const { session, classId, path } = await receiveHandover(frame)
      window.opener = null
      school.keep(session)
      if (classId !== undefined) school.chooseClass(classId)
      school.restartAt(path)
    }, [school, frame]),
  )
  return (
    <SchoolPage title={frame === null ? 'This tab could not be signed in' : 'Opening the course…'}>
      <p>
        {frame === null ? 'Close' : 'If nothing happens, close'} this tab, and continue on your learning platform’s
        page.
      </p>
    </SchoolPage>
  )
}
