import { useState, type ReactNode } from 'react'
import type { Candidate } from '../../../contract/school-exams.ts'
import { plural } from '../../../lib/plural.ts'
import { Button } from '../../design/index.ts'
import { Field } from '../parts.tsx'
import { formatCandidateName } from './exam-text.ts'
import styles from './exams.module.css'

const ROWS = 50

type Listed = Omit<Candidate, 'status' | 'reopened' | 'sittings'> & Partial<Pick<Candidate, 'status'>>

interface Props<One> {
  candidates: readonly One[]
  /** The filters besides All, by their names. */
  groups: Record<string, (candidate: One) => boolean>
  /** What stands beside a name. */
  children(candidate: One): ReactNode
}

/** The candidates of an exam or a defence, with filters and a search. */
export function Candidates<One extends Listed>({ candidates, groups, children }: Props<One>) {
  const [group, setGroup] = useState('All')
  const [sought, setSought] = useState('')
  const [shown, setShown] = useState(ROWS)
  const filters: typeof groups = { All: () => true, ...groups }
  const isSought = (one: One) => formatCandidateName(one).toLowerCase().includes(sought.trim().toLowerCase())
  const found = candidates.filter(filters[group]!).filter(isSought)
  return (
    <>
      <div className={styles.line}>
        <div role="group" aria-label="Show" className={styles.buttons}>
          {Object.entries(filters).map(([name, isIn]) => (
            <Button
              key={name}
              variant={name === group ? 'secondary' : 'quiet'}
              aria-pressed={name === group}
              onPress={() => setGroup(name)}
            >
              {name} <b>{candidates.filter(isIn).length}</b>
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
            {children(candidate)}
          </li>
        ))}
      </ul>
      {found.length === 0 && <p>{candidates.length === 0 ? 'The class has no learners yet.' : 'Nobody matches.'}</p>}
      {found.length > shown && (
        <p>
          <Button onPress={() => setShown(shown + ROWS)}>Show more candidates ({found.length - shown} left)</Button>
        </p>
      )}
    </>
  )
}

function Who({ candidate: { name, identifier, status, extraMinutes, extraAttempts } }: { candidate: Listed }) {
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
