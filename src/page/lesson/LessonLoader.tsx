import { useCallback, useEffect, useState } from 'react'
import { CloudOff } from 'lucide-react'
import type { Lesson } from '../../contract/lesson.ts'
import type { RunLink } from '../../contract/link.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { EarlyLesson } from './early/EarlyLesson.tsx'
import { Message } from '../shared/Message.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import { Opened } from '../workbench/Opened.tsx'
import type { LessonApp } from './stores/ports.ts'

/** Loads a lesson and opens it, or opens a shared run of it. */
export function LessonLoader({ id, link }: { id: string; link?: RunLink }) {
  const { cards, loadLesson, openLesson } = useAppStores<LessonApp>()
  const known = cards.find((card) => card.id === id)
  const open = useCallback(async () => openLesson(await loadLesson(id, link), link), [id, link, loadLesson, openLesson])
  const text = useText(id)
  if (known === undefined) return <NotFound what={link === undefined ? 'This lesson' : 'The lesson in this link'} />
  return (
    <Opened
      title={known.title}
      open={open}
      // The banner of a shared run would move the early text.
      {...(link === undefined && { early: <EarlyLesson id={id} title={known.title} lesson={text} /> })}
      failed={(error, again) => (
        <Message title="The lesson could not be loaded" icon={<CloudOff />} onRetry={again}>
          <p>Check your connection to this site.</p>
          <p>{error.message}</p>
        </Message>
      )}
    />
  )
}

/** Returns the lesson once it has loaded. A failure is reported by the code that opens the lesson. */
function useText(id: string): Lesson | null {
  const { loadLesson } = useAppStores()
  const [lesson, setLesson] = useState<Lesson | null>(null)
  useEffect(() => {
    let left = false
    loadLesson(id).then(
      (loaded) => {
        if (!left) setLesson(loaded)
      },
      () => {},
    )
    return () => {
      left = true
    }
  }, [id, loadLesson])
  return lesson
}
