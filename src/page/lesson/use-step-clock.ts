import { useEffect, useRef, type RefObject } from 'react'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import type { StepClock } from './stores/step-clock.ts'

const SIGNS_OF_LIFE = ['keydown', 'pointerdown', 'wheel']

/** [SC90] Runs the clock in a school, until the learner has passed the lesson. */
export function useStepClock(): RefObject<StepClock | null> {
  const { school } = useAppStores()
  const { lesson, shared } = useLessonStores()
  const isOpen = useProgress(({ byLesson, loaded }) => loaded && !isComplete(byLesson[lesson.id]))
  const clock = useRef<StepClock | null>(null)
  useEffect(() => {
    if (!school || shared !== null || lesson.sitting || !isOpen) return
    const ending = new AbortController()
    const { signal } = ending
    void import('./stores/step-clock.ts').then(
      ({ startStepClock }) => {
        if (signal.aborted) return
        const started = (clock.current = startStepClock(school, lesson.id, Date))
        for (const name of SIGNS_OF_LIFE)
          addEventListener(name, started.active, { signal, capture: true, passive: true })
      },
      () => {
        /* The page itself reports code that it cannot load. */
      },
    )
    return () => {
      ending.abort()
      clock.current?.stop()
      clock.current = null
    }
  }, [school, lesson, shared, isOpen])
  return clock
}
