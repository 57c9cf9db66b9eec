import { useState } from 'react'
import type { MarkedDefence } from '../../../contract/school-defences.ts'
import { signedPoints } from '../../../lib/signed-points.ts'
import { Revealed } from '../../practice/defence/Revealed.tsx'
import { Button, InlineCode, Mark, type Meaning } from '../../design/index.ts'
import exams from '../exams/exams.module.css'
import { Warning } from '../staff/controls.tsx'
import styles from './defences.module.css'
import { GivenProof } from './GivenProof.tsx'
import { LabLoading } from './LabLoading.tsx'
import { useDefenceLab } from './use-defence-lab.ts'

const MEANINGS: Record<-1 | 0 | 1, Meaning> = { 1: 'healthy', 0: 'degraded', '-1': 'failed' }

/** [DF27] A sitting's answers, one at a time, each with the lab's proof. */
export function Answers({
  lesson,
  path,
  result: { answers, replay },
}: {
  lesson: string
  path: string
  result: MarkedDefence
}) {
  const loaded = useDefenceLab(lesson, path)
  const [shown, setShown] = useState(0)
  if (answers.length === 0) return null
  const [{ challenge, answer, mark }, again, lab] = [answers[shown]!, replay?.marks?.[shown], loaded.data]
  return (
    <>
      <div role="group" aria-label="Challenges" className={exams.buttons}>
        {answers.map(({ mark: { points } }, i) => (
          <Button
            key={i}
            variant={i === shown ? 'secondary' : 'quiet'}
            aria-pressed={i === shown}
            onPress={() => setShown(i)}
          >
            <Mark meaning={MEANINGS[points]} /> Challenge {i + 1} ({signedPoints(points)})
          </Button>
        ))}
      </div>
      {again && again.points !== mark.points && (
        <Warning>
          Points when marked again: {again.points}. This does not change the grade. <InlineCode text={again.reason} />
        </Warning>
      )}
      {challenge === null ? (
        <p>This challenge stays hidden while a classmate may still have to answer it.</p>
      ) : lab ? (
        <div key={shown} className={styles.challenge}>
          <Revealed {...{ lab, challenge, answer, mark }} />
          {answer.kind === 'bug' && challenge.question.kind === 'review' && (
            <GivenProof lab={lab} question={challenge.question} answer={answer} />
          )}
        </div>
      ) : (
        <LabLoading {...loaded} />
      )}
    </>
  )
}
