import { useState } from 'react'
import { CODE_MINUTES, type DefenceCandidate, type DefenceRoll } from '../../../contract/school-defences.ts'
import { plural } from '../../../lib/plural.ts'
import { Button } from '../../design/index.ts'
import { Candidates } from '../exams/Candidates.tsx'
import { conditionsText, formatCandidateName } from '../exams/exam-text.ts'
import exams from '../exams/exams.module.css'
import { ExceptionDialog, type Exception } from '../exams/ExceptionDialog.tsx'
import { Problem, Section } from '../parts.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import { timeText } from '../staff/times.ts'
import { useClass } from '../staff/use-class.ts'
import { useAction, useSchool } from '../use-school.ts'
import { defencePath } from './addresses.ts'
import { CandidateState } from './CandidateState.tsx'
import styles from './defences.module.css'

const GROUPS: Record<string, (candidate: DefenceCandidate) => boolean> = {
  Ready: ({ readiness }) => readiness === 'ready',
  'Not ready': ({ readiness, pointsByHand }) =>
    pointsByHand === null && !['ready', 'used', 'excused'].includes(readiness),
  Running: ({ sittings }) => sittings[0]?.isRunning === true,
  Finished: ({ sittings }) => sittings[0]?.isRunning === false,
  Flagged: ({ sittings }) => sittings.some(({ flags }) => flags.length > 0),
}

interface Props {
  roll: DefenceRoll
  onChange(this: void): void
}

/** [DF22] One defence, with its code and its candidates. */
export function Room({ roll, onChange, onEdit }: Props & { onEdit(this: void): void }) {
  const [school, { id: classId, canEdit, isArchived }] = [useSchool(), useClass()]
  const [exception, setException] = useState<Exception | null>(null)
  const path = defencePath(classId, roll.lesson)
  return (
    <Section title={roll.title}>
      <div className={exams.line}>
        <p className={exams.faint}>
          {plural(roll.challenges, 'challenge')} · {conditionsText(roll)}
        </p>
        {canEdit && (
          <div className={exams.buttons}>
            <Button size="sm" onPress={onEdit}>
              Change…
            </Button>
            <Button size="sm" onPress={() => setException({ kind: 'time-for-all' })}>
              Extra time for all…
            </Button>
            {roll.candidates.every(({ sittings }) => sittings.length === 0) && (
              <Confirm
                opener="Cancel…"
                title="Cancel this defence?"
                button="Cancel the defence"
                preview={() => ['DELETE', path]}
                onConfirm={() => school.request('DELETE', path).then(onChange)}
              >
                This removes the defence’s column from the gradebook, and discards its challenges.
              </Confirm>
            )}
          </div>
        )}
      </div>
      {!isArchived && <Code roll={roll} onChange={onChange} />}
      <Candidates candidates={roll.candidates} groups={GROUPS}>
        {(candidate) => (
          <>
            <CandidateState roll={roll} candidate={candidate} />
            {canEdit && <Actions {...{ roll, candidate, onChange }} onChoose={setException} />}
          </>
        )}
      </Candidates>
      {exception && <ExceptionDialog {...{ classId, roll, exception, onChange }} onClose={() => setException(null)} />}
    </Section>
  )
}

/** [DF23] */
function Code({ roll: { lesson, code, opens }, onChange }: Props) {
  const [school, { id: classId }, { problem, run }] = [useSchool(), useClass(), useAction()]
  const set = (isOpen: boolean) =>
    run(() => school.request('PUT', `${defencePath(classId, lesson)}/code`, { isOpen }).then(onChange))
  const until = code && new Date(code.until).toLocaleTimeString('en-GB', { timeStyle: 'short' })
  return (
    <div className={styles.door}>
      <p role="status">
        {code ? (
          <>
            <output aria-label="Code">{`${code.text.slice(0, 4)} ${code.text.slice(4)}`}</output> This code works until{' '}
            {until}. Press Close once everybody has begun: their sittings will continue.
            {opens !== null &&
              opens > code.until - CODE_MINUTES * 60_000 &&
              ` Nobody can begin before ${timeText(opens)}.`}
          </>
        ) : (
          `Closed. Open the defence in the exam room, and read out the code. A code works for ${CODE_MINUTES} minutes.`
        )}
      </p>
      <div className={exams.buttons}>
        <Button variant={code ? 'secondary' : 'primary'} onPress={() => set(true)}>
          {code ? 'New code' : 'Open with a code'}
        </Button>
        {code && <Button onPress={() => set(false)}>Close</Button>}
      </div>
      <Problem text={problem} />
    </div>
  )
}

function Actions(props: Props & { candidate: DefenceCandidate; onChoose(one: Exception): void }) {
  const { roll, candidate, onChange, onChoose } = props
  const [school, { id: classId }, { problem, run }] = [useSchool(), useClass(), useAction()]
  const [last] = candidate.sittings
  const hasEnded = last?.isRunning === false
  const offered = [
    ['reopen', 'Reopen', hasEnded && last.answered < last.size],
    ['time', 'Extra time', true],
    ['attempts', 'Extra attempt', hasEnded && roll.attempts !== null],
  ] as const
  const drawAgain = () =>
    school.request('POST', `${defencePath(classId, roll.lesson)}/draws/${candidate.id}`).then(onChange)
  return (
    <div role="group" aria-label={formatCandidateName(candidate)} className={exams.buttons}>
      {['drawing', 'too-short', 'broken'].includes(candidate.readiness) && (
        <Button size="sm" onPress={() => run(drawAgain)}>
          Draw again
        </Button>
      )}
      {offered.map(
        ([kind, title, isOffered]) =>
          isOffered && (
            <Button key={kind} size="sm" onPress={() => onChoose({ kind, candidate })}>
              {title}…
            </Button>
          ),
      )}
      <Problem text={problem} />
    </div>
  )
}
