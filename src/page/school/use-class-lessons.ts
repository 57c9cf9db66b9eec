import { useEffect } from 'react'
import { useLocation } from 'wouter'
import type { SchoolClient } from '../shared/stores/school/client.ts'
import { closableToast } from '../design/index.ts'
import { useCurrentClass, useSchool } from './use-school.ts'

/** A replay of somebody's work, or a defence. */
const REPLAY = /^\/school\/(?:teach\/[^/]+\/replay|defence)\/[^/]+\/([^/]+\/[^/]+)/

/**
 * [SC103] Follows the lessons of the present class. If they have changed, a list of lessons loads again, and so does a
 * lesson that is being opened. Somebody who is working in it is asked first.
 */
export function useClassLessons(isList: boolean, open: string | undefined): void {
  const school = useSchool()
  const classId = useCurrentClass()?.id
  const [address] = useLocation()
  const lesson = open ?? REPLAY.exec(address)?.[1]
  const isReplay = lesson !== open
  useEffect(() => {
    if (!isList && lesson === undefined) return
    let [isWanted, closeToast] = [true, (): void => {}]
    const restart = () => school.restartAt(location.hash.slice(1))
    const follow = async (isWorking: boolean) => {
      const changes = await school.course?.changes(location.hash.slice(1), lesson).catch(() => undefined)
      if (!isWanted || !changes?.isChanged) return
      // A page that cannot keep the list might not get it in time after a restart either, and so restart for ever.
      if (changes.isKept && !isWorking) return restart()
      const what =
        lesson === undefined ? 'Your class’s lessons have changed.' : 'This lesson has changed in your class.'
      closeToast()
      closeToast = closableToast(`${what} Your work is kept.`, undefined, { title: 'Reload', run: restart })
    }
    const onReturn = () => void follow(!isList)
    void follow(false)
    addEventListener('focus', onReturn)
    return () => {
      isWanted = false
      closeToast()
      removeEventListener('focus', onReturn)
    }
  }, [school, classId, isList, lesson, isReplay])
}

/** Never resolves if `useClassLessons` is about to restart the page, which until then lacks this class's lesson. */
export async function awaitClassLesson({ course }: SchoolClient, lesson: string): Promise<void> {
  const changes = await course?.changes(location.hash.slice(1), lesson)
  if (changes?.isChanged && changes.isKept) await new Promise(() => {})
}
