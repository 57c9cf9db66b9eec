import { useState } from 'react'
import type { Candidate, ExamRoll } from '../../../../contract/school-exams.ts'
import { MINUTE } from '../../../../course/sitting/plan.ts'
import { plural } from '../../../../lib/plural.ts'
import { Button, Mark, type Meaning } from '../../design/index.ts'
import { Field, Section } from '../parts.tsx'
import { timeText } from '../teach/times.ts'
import { ExceptionDialog, type Exception } from './ExceptionDialog.tsx'
import styles from './exams.module.css'
import { SittingDialog } from './SittingDialog.tsx'
import { formatCandidateName, scoreText } from './exam-text.ts'

const ROWS = 50

type Sat = Candidate['sittings'][number]

const GROUPS = {
  All: () => true,
  'Not begun': ({ sittings }) => sittings.length === 0,
  Running: ({ sittings }) => sittings[0]?.ending === null,
  Finished: ({ sittings }) => Boolean(sittings[0]?.ending),
  Flagged: ({ sittings }) => sittings.some((one) => notesOn(one).length > 0),
} satisfies Record<string, (candidate: Candidate) => boolean>
type Group = keyof typeof GROUPS

interface Props {
  classId: string
  roll: ExamRoll
  isInstructor: boolean
  onChange(): void
}

/** One exam with its candidates. */
export function Roll({ classId, roll, isInstructor, onChange }: Props) {
  const [group, setGroup] = useState<Group>('All')
  const [sought, setSought] = useState('')
  const [shown, setShown] = useState(ROWS)
  const [exception, setException] = useState<Exception | null>(null)
  const [viewed, setViewed] = useState<{ candidate: Candidate; id: string } | null>(null)
  const isSought = (one: Candidate) => formatCandidateName(one).toLowerCase().includes(sought.trim().toLowerCase())
  const found = roll.candidates.filter(GROUPS[group]).filter(isSought)
  return (
    <Section title={roll.title}>
      <div className={styles.line}>
        <p className={styles.faint}>{conditionsText(roll)}</p>
        {isInstructor && <Button onPress={() => setException({ kind: 'time-for-all' })}>Extra time for all…</Button>}
      </div>
      <div className={styles.line}>
        <div role="group" aria-label="Show" className={styles.buttons}>
          {(Object.keys(GROUPS) as Group[]).map((name) => (
            <Button
              key={name}
              variant={name === group ? 'secondary' : 'quiet'}
              aria-pressed={name === group}
              onPress={() => setGroup(name)}
            >
              {name} <b>{roll.candidates.filter(GROUPS[name]).length}</b>
            </Button>
          ))}
        </div>
        <Field
          label="Find a name or a student number"
          type="search"
          value={sought}
          onChange={({ target }) => setSought(target.value)}
        />
      </div>
      <ul className={styles.candidates}>
        {found.slice(0, shown).map((candidate) => (
          <li key={candidate.id}>
            <Who candidate={candidate} />
            <History candidate={candidate} onView={(id) => setViewed({ candidate, id })} />
            {isInstructor && <Actions candidate={candidate} roll={roll} onChoose={setException} />}
          </li>
        ))}
      </ul>
      {found.length === 0 && (
        <p>{roll.candidates.length === 0 ? 'The class has no learners yet.' : 'Nobody matches.'}</p>
      )}
      {found.length > shown && (
        <p>
          <Button onPress={() => setShown(shown + ROWS)}>Show more candidates ({found.length - shown} left)</Button>
        </p>
      )}
      {exception && <ExceptionDialog {...{ classId, roll, exception, onChange }} onClose={() => setException(null)} />}
      {viewed && <SittingDialog classId={classId} {...viewed} onClose={() => setViewed(null)} />}
    </Section>
  )
}

const conditionsText = ({ minutes, extraMinutes, attempts, opens, due }: ExamRoll): string =>
  [
    minutes === null ? 'No longer in the course' : plural(minutes, 'minute'),
    extraMinutes > 0 && `${plural(extraMinutes, 'extra minute')} for all`,
    attempts === null ? 'no limit on attempts' : plural(attempts, 'attempt'),
    opens !== null && `opens ${timeText(opens)}`,
    due !== null && `due ${timeText(due)}`,
  ]
    .filter(Boolean)
    .join(' · ')

function Who({ candidate: { name, identifier, status, extraMinutes, extraAttempts } }: { candidate: Candidate }) {
  const notes = [
    identifier,
    status === 'deleted' && 'account deleted',
    status === 'other' && 'not a learner in this class',
    extraMinutes > 0 && plural(extraMinutes, 'extra minute'),
    extraAttempts > 0 && plural(extraAttempts, 'extra attempt'),
  ]
  return (
    <div>
      <b>{name}</b> <p className={styles.faint}>{notes.filter(Boolean).join(' · ')}</p>
    </div>
  )
}

const notesOn = ({ ending, flags }: Sat): string[] => [
  ...(ending === 'expired' ? ['It was not handed in.'] : []),
  ...(ending === 'outdated' ? ['It ended because the exam had changed.'] : []),
  ...flags,
]

const meaningOf = (score: Sat['score']): Meaning =>
  score === null ? 'degraded' : score !== 'none' && score.passed ? 'healthy' : 'failed'

function History({ candidate: { sittings, reopened }, onView }: { candidate: Candidate; onView(id: string): void }) {
  return (
    <div>
      {sittings.length === 0 && <p className={styles.faint}>Not begun</p>}
      {reopened && (
        <p>
          Reopened with {plural(reopened.minutes, 'minute')}. They can continue until {timeText(reopened.until)}.
        </p>
      )}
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
