import { useEffect, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { followSteps } from '../../stores/steps.ts'
import { useAppStores, useLessonStores, useProgress } from '../../stores/index.ts'

const NONE: readonly string[] = []

/**
 * Ticks the exercises of the text as soon as the lab meets their conditions. The text was made at build time, so this
 * changes its elements directly.
 */
export default function StepTicks({ text }: { text: RefObject<HTMLElement | null> }) {
  const stores = useLessonStores()
  const { progress } = useAppStores()
  const { lesson, shared } = stores
  const done = useProgress((state) => state.byLesson[lesson.id]?.steps ?? NONE)
  const [news, setNews] = useState('')

  // Somebody else's run proves nothing about this learner.
  useEffect(
    () =>
      shared !== null
        ? undefined
        : followSteps(stores, (step) => {
            const { byLesson, tick } = progress.getState()
            if (byLesson[lesson.id]?.steps?.includes(step) === true) return
            void tick(lesson.id, step)
            setNews(`Done: ${lesson.steps!.find(({ id }) => id === step)!.title}`)
          }),
    [stores, progress, lesson, shared],
  )

  useEffect(() => {
    for (const exercise of text.current?.querySelectorAll<HTMLElement>('[data-step]') ?? []) {
      const isDone = done.includes(exercise.dataset['step']!)
      exercise.toggleAttribute('data-done', isDone)
      exercise.querySelector('.tick')?.setAttribute('aria-label', isDone ? 'Done' : 'To do')
    }
  }, [text, done])

  // The text may be hidden when an exercise is done, and a hidden live region says nothing. The attribute keeps
  // React Aria's dialogs from hiding it, after which it would speak again.
  return createPortal(
    <p role="status" className="visually-hidden" data-live-announcer="true">
      {news}
    </p>,
    document.body,
  )
}
