import { useLayoutEffect } from 'react'
import { useLocation } from 'wouter'
import type { Lesson } from '../../../contract/lesson.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { parseHeadingId } from './use-heading-of-address.ts'
import { endEarlyText, isEarlyTextShown, showEarlyText } from './early-text.ts'
import { useTitle } from '../../shared/use-title.ts'
import { LessonSkeleton } from '../../workbench/LessonSkeleton.tsx'

/** A lesson's text while its page loads. If the page was opened at the lesson's address, the text is already there. */
export function EarlyLesson({ id, title, lesson }: { id: string; title: string; lesson: Lesson | null }) {
  const course = useAppStores()
  const { settings } = course
  const [address] = useLocation()
  useTitle(title)
  useLayoutEffect(() => {
    if (lesson !== null) showEarlyText(lesson, course, settings.getState(), parseHeadingId(address, `/lesson/${id}`))
  }, [lesson, course, settings, address, id])
  useLayoutEffect(
    () => () => {
      const { place, tabs } = endEarlyText()
      const { setReading, chooseTab } = settings.getState()
      for (const name of tabs) chooseTab(name)
      if (place !== undefined) setReading(id, place)
    },
    [id, settings],
  )
  return lesson !== null || isEarlyTextShown(id) ? null : <LessonSkeleton title={title} />
}
