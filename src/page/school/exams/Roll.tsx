import { useState } from 'react'
import type { Candidate, ExamRoll } from '../../../contract/school-exams.ts'
import { MINUTE } from '../../../course/sitting/plan.ts'
import { plural } from '../../../lib/plural.ts'
import { Button, Mark, type Meaning } from '../../design/index.ts'
import { Section } from '../parts.tsx'
import { timeText } from '../staff/times.ts'
import { Candidates } from './Candidates.tsx'
import { ExceptionDialog, type Exception } from './ExceptionDialog.tsx'
import styles from './exams.module.css'
import { SittingDialog } from './SittingDialog.tsx'
import { conditionsText, formatCandidateName, reopeningText, scoreText } from './exam-text.ts'

type Sat = Candidate['sittings'][number]

const GROUPS: Record<string, (candidate: Candidate) => boolean> = {
  'Not begun': ({ sittings }) => sittings.length === 0,
  Running: ({ sittings }) => sittings[0]?.ending === null,
  Finished: ({ sittings }) => Boolean(sittings[0]?.ending),
  Flagged: ({ sittings }) => sittings.some((one) => notesOn(one).length > 0),
}

interface Props {
  classId: string
  roll: ExamRoll
  canEdit: boolean
  onChange(): void
}

/** One exam with its candidates. */
export function Roll({ classId, roll, canEdit, onChange }: Props) {
  const [exception, setException] = useState<Exception | null>(null)
  const [viewed, setViewed] = useState<{ candidate: Candidate; id: string } | null>(null)
  return (
    <Section title={roll.title}>
      <div className={styles.line}>
        <p className={styles.faint}>{conditionsText(roll)}</p>
        {canEdit && <Button onPress={() => setException({ kind: 'time-for-all' })}>Extra time for all…</Button>}
      </div>
      <Candidates candidates={roll.candidates} groups={GROUPS}>
        {(candidate) => (
          <>
            <History candidate={candidate} onView={(id) => setViewed({ candidate, id })} />
            {canEdit && <Actions candidate={candidate} roll={roll} onChoose={setException} />}
          </>
        )}
      </Candidates>
      {exception && <ExceptionDialog {...{ classId, roll, exception, onChange }} onClose={() => setException(null)} />}
      {viewed && <SittingDialog classId={classId} {...viewed} onClose={() => setViewed(null)} />}
    </Section>
  )
}

const notesOn = ({ ending, flags }: Sat): string[] => [
  ...(ending === 'expired' ? ['The sitting was not handed in.'] : []),
  ...(ending === 'outdated' ? ['The sitting ended because the exam had changed.'] : []),
  ...flags,
]

const meaningOf = (score: Sat['score']): Meaning =>
  score === null ? 'degraded' : score !== 'none' && score.passed ? 'healthy' : 'failed'

function History({ candidate: { sittings, reopened }, onView }: { candidate: Candidate; onView(id: string): void }) {
  return (
    <div>
      {sittings.length === 0 && <p className={styles.faint}>Not begun</p>}
      {reopened && <p>{reopeningText(reopened)}</p>}
      {sittings.map((one) => (
        <div key={one.id}>
          <button type="button" className={styles.outcome} onClick={() => onView(one.id)}>
            <Mark meaning={meaningOf(one.score)} />
            {one.ending === null
              ? `Running, ${plural(Math.ceil(one.left / MINUTE), 'minute')} left`
              : scoreText(one.score)}
          </button>{' '}
          <span className={styles.faint}>Began {timeText(one.begun)}</span>
          <p className={styles.flags}>{notesOn(one).join(' ')}</p>
        </div>
      ))}
    </div>
  )
}

function Actions({
  candidate,
  roll,
  onChoose,
}: {
  candidate: Candidate
  roll: ExamRoll
  onChoose(one: Exception): void
}) {
  const isLearner = candidate.status === 'learner'
  const offered = [
    ['reopen', 'Reopen', isLearner && Boolean(candidate.sittings[0]?.ending)],
    ['time', 'Extra time', isLearner],
    ['attempts', 'Extra attempt', isLearner && roll.attempts !== null && roll.minutes !== null],
  ] as const
  return (
    <div role="group" aria-label={formatCandidateName(candidate)} className={styles.buttons}>
      {offered.map(
        ([kind, title, isOffered]) =>
          isOffered && (
            <Button key={kind} size="sm" onPress={() => onChoose({ kind, candidate })}>
              {title}…
            </Button>
          ),
      )}
    </div>
  )
}
