import { Suspense, useEffect, useState, type RefObject } from 'react'
import { useLesson } from '../lab/index.ts'
import { findCurrentStep } from '../course/stores/passed-steps.ts'
import { whenIdle } from '../shared/idle.ts'
import { useDoneSteps } from './use-done-steps.ts'
import { lazyOptional } from '../design/lazy.tsx'

/** It reads the run from its beginning, so it misses nothing by loading late. */
const StepFollower = lazyOptional(() => import('./StepFollower.tsx'), 'The step buttons')

/** Ticks the exercises that are done, and marks the current one. The text was made at build time, so this changes its elements directly. */
export default function StepTicks({ text }: { text: RefObject<HTMLElement | null> }) {
  const done = useDoneSteps()
  const current = findCurrentStep(useLesson().steps ?? [], done)?.id
  const [isIdle, setIdle] = useState(false)
  useEffect(() => whenIdle(() => setIdle(true), 2000), [])
  useEffect(() => {
    for (const exercise of text.current?.querySelectorAll<HTMLElement>('[data-step]') ?? []) {
      const isDone = done.includes(exercise.dataset['step']!)
      exercise.toggleAttribute('data-done', isDone)
      exercise.ariaCurrent = exercise.dataset['step'] === current ? 'step' : null
      exercise.querySelector('.tick')?.setAttribute('aria-label', isDone ? 'Done' : 'To do')
    }
  }, [text, done, current])

  return <Suspense>{isIdle && <StepFollower text={text} />}</Suspense>
}
