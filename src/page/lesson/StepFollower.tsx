import { useEffect, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { followSteps } from './stores/steps.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { StageEnds } from './StageEnds.tsx'
import { StepButtons } from './StepButtons.tsx'
import { useStepClock } from './use-step-clock.ts'

/** Records each exercise as soon as the lab meets its conditions, and gives the coding steps their buttons. */
export default function StepFollower({ text }: { text: RefObject<HTMLElement | null> }) {
  const stores = useLessonStores()
  const { progress } = useAppStores()
  const { lesson, shared } = stores
  const clock = useStepClock()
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
            clock.current?.done(step)
            setNews(`Done: ${lesson.steps!.find(({ id }) => id === step)!.title}`)
          }),
    [stores, progress, lesson, shared, clock],
  )

  // The text may be hidden when an exercise is done, and a hidden live region says nothing. The attribute keeps
  // React Aria's dialogs from hiding it, after which it would speak again.
  const status = createPortal(
    <p role="status" className="visually-hidden" data-live-announcer="true">
      {news}
    </p>,
    document.body,
  )
  return (
    <>
      {status}
      {shared === null && <StepButtons text={text} />}
      {shared === null && lesson.milestone && <StageEnds text={text} />}
    </>
  )
}
