import { useEffect, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { followSteps, type Wait } from './stores/steps.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { StageEnds } from './StageEnds.tsx'
import { StepButtons } from './StepButtons.tsx'
import { StepWait } from './StepWait.tsx'
import { useStepClock } from './use-step-clock.ts'
import { listDoneSteps } from '../course/stores/passed-steps.ts'

/** Records each exercise as soon as the lab meets its conditions, and gives the coding steps their buttons. */
export default function StepFollower({ text }: { text: RefObject<HTMLElement | null> }) {
  const stores = useLessonStores()
  const { progress } = useAppStores()
  const { lesson, shared } = stores
  const clock = useStepClock()
  const [news, setNews] = useState('')
  const [waits, setWaits] = useState<Wait[]>([])

  useEffect(() => {
    // Somebody else's run proves nothing about this learner.
    if (shared !== null) return
    const record = (step: string): void => {
      const { byLesson, tick } = progress.getState()
      if (listDoneSteps(lesson, byLesson[lesson.id]?.steps).includes(step)) return
      void tick(lesson.id, step)
      clock.current?.done(step)
      setNews(`Done: ${lesson.steps!.find(({ id }) => id === step)!.title}`)
    }
    return followSteps(stores, record, setWaits)
  }, [stores, progress, lesson, shared, clock])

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
      <StepWait text={text} waits={waits} />
      {shared === null && <StepButtons text={text} />}
      {shared === null && lesson.milestone && <StageEnds text={text} />}
    </>
  )
}
