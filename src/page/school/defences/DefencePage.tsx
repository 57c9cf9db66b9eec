import { Link } from 'wouter'
import { toDefenceId, type OwnDefence } from '../../../contract/school-defences.ts'
import { plural } from '../../../lib/plural.ts'
import { pointsText, timeText } from '../grade-text.ts'
import { Field, Form, SchoolPage, Section } from '../parts.tsx'
import { Loading, Stale, Warning } from '../staff/controls.tsx'
import { useResource } from '../use-resource.ts'
import { useIsArchived, useSchool } from '../use-school.ts'
import { defencePath, sittingPath } from './addresses.ts'
import styles from './defences.module.css'
import { Answers } from './Answers.tsx'
import { Running } from './Running.tsx'
import { scoreText, unmarkedText, useResult } from './use-result.ts'

/** Milliseconds between two requests: for extra time or a reopening, and once the time is up. */
const POLL = { usual: 10_000, end: 2000 }

const OBSTACLES: Partial<Record<OwnDefence['readiness'], string>> = {
  missing: 'You have not handed in this lesson, so there is nothing to defend yet.',
  grading: 'Your work is waiting for its grade.',
  failing: 'The work that you handed in fails a check. Hand in work that passes, or ask your instructor.',
  'too-short': 'Your code is too short for a defence. Ask your instructor what to do instead.',
  broken: 'The school could not prepare your challenges. Tell your instructor.',
  excused: 'You do not have to sit this defence.',
}

/** [DF24] A candidate's defence: its conditions, the running sitting, or the marks. */
export default function DefencePage({ classId, lesson }: { classId: string; lesson: string }) {
  const path = defencePath(classId, toDefenceId(lesson))
  const {
    data: own,
    problem,
    reload,
  } = useResource<OwnDefence>(path, (known) =>
    known?.sitting?.isRunning && known.sitting.left === 0 ? POLL.end : POLL.usual,
  )
  const isArchived = useIsArchived(classId)
  const sitting = own?.sitting
  if (own === undefined)
    return (
      <SchoolPage title="Defence">
        <Loading what="the defence" problem={problem} />
      </SchoolPage>
    )
  if (sitting && own.present)
    return (
      <SchoolPage title={own.title} isWide>
        <Stale problem={problem} />
        <Running {...{ lesson, sitting, reload }} path={sittingPath(classId, sitting.id)} present={own.present} />
      </SchoolPage>
    )
  const hasEnded = sitting?.isRunning === false && sitting.reopened === null
  return (
    <SchoolPage title={own.title} isWide={hasEnded}>
      <Stale problem={problem} />
      {own.pointsByHand !== null && (
        <p>
          <b>An instructor has set your grade to {pointsText(own.pointsByHand, own.challenges)}</b>. Sitting the defence
          does not change it.
        </p>
      )}
      {isArchived ? (
        <p>This class is archived, so no defence can begin.</p>
      ) : (
        <Entry own={own} path={path} onEntered={reload} />
      )}
      {hasEnded && (
        <Marks key={`${sitting.id} ${sitting.answered}`} lesson={lesson} path={sittingPath(classId, sitting.id)} />
      )}
      <p>
        <Link href={`/school/grades/${classId}`}>Your grades</Link>
      </p>
    </SchoolPage>
  )
}

function Entry({ own, path, onEntered }: { own: OwnDefence; path: string; onEntered(): void }) {
  const school = useSchool()
  const { sitting, readiness } = own
  const form = (button: string) => (
    <Form
      button={button}
      isPrimary
      onSubmit={(code) => school.request('POST', `${path}/entries`, code).then(onEntered)}
    >
      <Field label="The supervisor’s code" name="code" required inputMode="numeric" autoComplete="off" />
    </Form>
  )
  if (sitting?.isRunning)
    return (
      <Section title="Your defence is running on another device">
        <p>The timer is still running. To continue here with your answers so far, type the supervisor’s code again.</p>
        {form('Continue here')}
      </Section>
    )
  if (sitting?.reopened)
    return (
      <Section title="Your defence has been reopened">
        <p>
          You have {plural(sitting.reopened.minutes, 'minute')} for{' '}
          {plural(sitting.size - sitting.answered, 'challenge')}, from when you continue. Continue by{' '}
          {timeText(sitting.reopened.until)}.
        </p>
        {form('Continue')}
      </Section>
    )
  const obstacle = OBSTACLES[readiness]
  if (readiness === 'used' || (obstacle && own.pointsByHand !== null)) return null
  return (
    <Section title={sitting ? 'Another attempt' : 'Before you begin'}>
      <Conditions {...own} />
      {obstacle ? <Warning>{obstacle}</Warning> : form('Begin')}
    </Section>
  )
}

const Conditions = ({ challenges, minutes, extraMinutes, opens }: OwnDefence) => (
  <>
    <p>
      The school has made small changes to the code that you handed in. You get up to {plural(challenges, 'challenge')}{' '}
      in <b>{plural(minutes + extraMinutes, 'minute')}</b>
      {extraMinutes > 0 && ', with your extra time'}.{opens !== null && <b> You can begin on {timeText(opens)}.</b>}
    </p>
    <ul className={styles.rules}>
      <li>
        <b>Review it:</b> approve a change, or predict what it breaks and prove that. Approving a bug, or blocking a
        harmless change, costs a point.
      </li>
      <li>
        <b>Catch it:</b> write tests that pass on your code, and fail on a hidden bug.
      </li>
      <li>The challenges come one at a time. Answers are final, and you cannot return to a skipped challenge.</li>
      <li>The clock starts when you press Begin, and never pauses. Reloading keeps your answers.</li>
    </ul>
  </>
)

/** [DF27] A candidate's own marks. */
function Marks({ lesson, path }: { lesson: string; path: string }) {
  const { data, problem } = useResult(path)
  if (data === undefined) return <Loading what="your marks" problem={problem} />
  return (
    <Section title="Your result">
      <p role="status">{'answers' in data ? <b>You scored {scoreText(data)}</b> : unmarkedText(data)}</p>
      {'answers' in data && <Answers {...{ lesson, path }} result={data} />}
    </Section>
  )
}
