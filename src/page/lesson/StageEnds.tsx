import { ArrowDown, Check } from 'lucide-react'
import { useEffect, useMemo, useRef, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { useLesson } from '../lab/index.ts'
import { goToHeading } from '../course/headings.ts'
import { Button } from '../design/index.ts'
import { listStages, type Stage } from './stages.ts'
import { useDoneSteps } from './use-done-steps.ts'
import { useExercises } from './use-exercises.ts'
import styles from './StageEnds.module.css'
import { ENGLISH } from '../../contract/language.ts'

/** [U86] Below the last check of each finished stage, says what works now and what comes next. */
export function StageEnds({ text }: { text: RefObject<HTMLElement | null> }) {
  const lesson = useLesson()
  const done = useDoneSteps()
  const stages = useMemo(() => listStages(lesson), [lesson])
  const exercises = useExercises(text)
  return stages.map((stage) => {
    const last = exercises.get(stage.steps.at(-1))
    const isDone = stage.steps.every((id) => done.includes(id))
    return last && createPortal(<StageEnd stage={stage} isDone={isDone} />, last, stage.title)
  })
}

function StageEnd({ stage: { title, achievements, next }, isDone }: { stage: Stage; isDone: boolean }) {
  const card = useRef<HTMLDivElement>(null)
  const wasDone = useRef(isDone)
  useEffect(() => {
    // A Check of the whole lesson can finish stages that the reader is nowhere near.
    const step = card.current?.parentElement?.getBoundingClientRect()
    if (!wasDone.current && step && step.bottom > 0 && step.top < innerHeight)
      card.current!.scrollIntoView({ block: 'nearest' })
    wasDone.current = isDone
  }, [isDone])
  if (!isDone) return null
  return (
    <div ref={card} className={styles.card} {...ENGLISH} role="note" aria-label={`Finished: ${title}`}>
      <b>Stage complete{achievements.length > 0 && '. This now works:'}</b>
      {achievements.map((achievement) => (
        <p key={achievement}>
          <Check aria-hidden />
          {achievement}
        </p>
      ))}
      <small>Your work is saved, so this is a good place for a break.</small>
      {next && (
        <Button size="sm" icon={<ArrowDown aria-hidden />} onPress={() => goToHeading(next.id)}>
          {next.title}
        </Button>
      )}
    </div>
  )
}
