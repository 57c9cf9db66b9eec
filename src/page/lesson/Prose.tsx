import { Suspense, useEffect, useLayoutEffect, useRef, useState, type MouseEvent, type RefObject } from 'react'
import { useAppStores } from '../shared/hooks.tsx'
import { useLesson, useLessonStores } from '../lab/index.ts'
import { replayEarlyClick } from './text/early-clicks.ts'
import { findArmedFaultId, useArmedFaults } from '../workbench/active-faults.ts'
import { rememberAnswers } from './answers.ts'
import { copyCode } from '../shared/copy-code.ts'
import { LessonText } from './LessonText.tsx'
import { PANE_ATTRIBUTE } from '../workbench/panes.ts'
import type { Guess } from './Predictions.tsx'
import { followProseLink } from './prose-links.ts'
import type { LessonApp } from './stores/ports.ts'
import { followStep } from '../workbench/layout-mode.ts'
import { reportNotLoaded } from '../design/index.ts'
import { lazyOptional } from '../design/lazy.tsx'

const StepTicks = lazyOptional(() => import('./StepTicks.tsx'), 'The step buttons')
const ShowCodeButtons = lazyOptional(() => import('./ShowCodeButtons.tsx'))
const Predictions = lazyOptional(() => import('./Predictions.tsx'), 'The lesson’s predictions')

/** The lesson's text, whose links act on the lab. */
export function Prose() {
  const app = useAppStores<LessonApp>()
  const lesson = useLesson()
  const stores = useLessonStores()
  const text = useRef<HTMLElement>(null)
  const [guess, setGuess] = useState<Guess | null>(null)
  const { answers } = app
  // An opened answer makes the text longer, so this runs before the pane restores the reading position.
  useLayoutEffect(() => {
    if (answers === null) return
    return rememberAnswers(text.current!, answers.read(lesson.id), (now) => void answers.write(lesson.id, now))
  }, [answers, lesson])
  useEffect(() => {
    if (text.current !== null) replayEarlyClick(text.current)
  }, [])
  const onClick = (event: MouseEvent<HTMLElement>) => {
    if (!(event.target instanceof Element)) return
    const copy = event.target.closest('button.copy')
    if (copy !== null) return void copyCode(copy)
    // Only the first answer to a question counts. The click has not opened it yet.
    const wrong = event.target.closest('.callout:not(:has(> .choice[open])) > .choice:not([data-right]) > summary')
    const at = Date.now()
    const noteMiss = (): void =>
      void app
        .noteWrongAnswer?.(app.progress, lesson.id, wrong!, at)
        .catch(() => (reportNotLoaded(), addEventListener('online', noteMiss, { once: true })))
    if (wrong !== null) noteMiss()
    const link = event.target.closest('a')
    const { predict, choice } = link?.dataset ?? {}
    if (link?.matches('[data-request], [data-fault], [data-panel], [data-kubectl]')) followStep(link, app, stores)
    if (predict !== undefined) setGuess({ prediction: Number(predict), choice: Number(choice) })
    if (predict !== undefined || (link !== null && followProseLink(link, stores))) event.preventDefault()
  }
  return (
    <LessonText lesson={lesson} ref={text} onClick={onClick} {...{ [PANE_ATTRIBUTE]: 'prose' }}>
      <ArmedLinks text={text} />
      <Suspense fallback={null}>
        <ShowCodeButtons text={text} />
      </Suspense>
      {lesson.steps !== undefined && (
        <Suspense fallback={null}>
          <StepTicks text={text} />
        </Suspense>
      )}
      {guess !== null && (
        <Suspense fallback={null}>
          <Predictions text={text} guess={guess} />
        </Suspense>
      )}
    </LessonText>
  )
}

/**
 * Marks the links of active faults. The text was made at build time, so this changes its elements directly, and the
 * text does not render again with every batch of events.
 */
function ArmedLinks({ text }: { text: RefObject<HTMLElement | null> }) {
  const { faults } = useLesson()
  const armed = useArmedFaults()
  useEffect(() => {
    for (const link of text.current?.querySelectorAll<HTMLElement>('a[data-fault]') ?? []) {
      const fault = faults.find((fault) => fault.name === link.dataset['fault'])
      const isArmed = fault !== undefined && findArmedFaultId(fault, armed) !== undefined
      link.toggleAttribute('data-armed', isArmed)
      link.title = isArmed ? 'Active. Click to clear this fault.' : 'Click to inject this fault.'
    }
  }, [text, faults, armed])
  return null
}
