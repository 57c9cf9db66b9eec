import { Link, useLocation } from 'wouter'
import { useStore } from 'zustand/react'
import { selectServiceFiles } from '../../../contract/folder.ts'
import { listUncountedEdits } from '../../../contract/uncounted-edits.ts'
import type { OwnStanding, OwnSubmission } from '../../../contract/school-learner.ts'
import { useLesson, useWorkspace } from '../../lab/index.ts'
import { fingerprintSubmission, isHandedIn } from '../stores/hand-in.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'
import { Problem } from '../parts.tsx'
import { SignIn } from '../SignIn.tsx'
import { useCurrentClass, useSchool } from '../use-school.ts'
import { ClassChoice } from '../ClassChoice.tsx'
import { checksMaxOf, gradeText, rulesText, warningText } from '../grade-text.ts'
import { SubmissionResult } from './SubmissionResult.tsx'
import { useStanding, useStandings } from './use-standings.ts'
import styles from './learner.module.css'

interface HandInDialogProps {
  /** In the present class. */
  latest: OwnSubmission | undefined
  isBusy: boolean
  problem: string
  onHandIn(): void
  onClose(): void
}

export function HandInDialog({ latest, isBusy, problem, onHandIn, onClose }: HandInDialogProps) {
  const { id, sitting } = useLesson()
  const present = useCurrentClass()
  const standing = useStanding(id)
  const isUnknown = useStandings().problem !== '' && standing === undefined
  return (
    <Dialog title="Hand in" size="md" isOpen onClose={onClose}>
      <div className={styles.stack}>
        <p>
          {sitting
            ? 'The school replays your sitting to grade it. That can take a few minutes.'
            : 'The school grades your files as they are now. It may run extra checks, and use other random seeds.'}{' '}
          Your instructors see what you hand in.
        </p>
        <ClassChoice />
        {present && (
          <p className={styles.soft}>
            <Link href={`/school/grades/${present.id}`}>Your grade in {present.name}</Link>
            {standing && `: ${gradeText(standing).toLowerCase()}. ${rulesText(standing, { withPrice: false })}`}
            {standing?.due && !standing.lateNow && ' Work is on time until the end of the deadline’s minute.'}
            {isUnknown && ' could not be loaded, nor could the deadline and your attempts.'}
          </p>
        )}
        <UncountedEdits />
        {standing && <Cost standing={standing} />}
        <div>
          <Button
            variant="primary"
            isDisabled={present === undefined}
            aria-busy={isBusy}
            onPress={() => !isBusy && onHandIn()}
          >
            {isBusy ? 'Sending…' : `Hand in my ${sitting ? 'sitting' : 'files'}`}
          </Button>
        </div>
        <Problem text={problem} />
        {latest && (
          <section className={styles.latest} aria-label="Your latest submission">
            <h3>Your latest submission</h3>
            <SubmissionResult submission={latest} pointsMax={standing && checksMaxOf(standing)} />
          </section>
        )}
      </div>
    </Dialog>
  )
}

/** [SC131] */
function UncountedEdits() {
  const lesson = useLesson()
  const files = useWorkspace((workspace) => workspace.files)
  const uncounted = listUncountedEdits(lesson, selectServiceFiles(files))
  if (uncounted.length === 0) return null
  return (
    <p className={styles.warning} role="alert">
      Your edits to {uncounted.join(', ')} will not count: the school, like Check, uses the lesson’s original files. If
      your work needs those edits, move them to an unlocked file first.
    </p>
  )
}

/** [SC15] What handing in now would cost. */
function Cost({ standing }: { standing: OwnStanding }) {
  const { sitting } = useLesson()
  const files = useWorkspace((workspace) => workspace.files)
  if (!sitting && isHandedIn(standing, fingerprintSubmission(files)))
    return <p>You have already handed in these files. Resending them does not use an attempt.</p>
  const warning = warningText(standing)
  return warning === '' ? null : <p className={styles.warning}>{warning}</p>
}

export function SignInDialog({ onClose }: { onClose(): void }) {
  const isExpired = useStore(useSchool().store, (state) => state.isExpired)
  const [location] = useLocation()
  return (
    <Dialog title="Sign in to hand in" size="md" isOpen onClose={onClose}>
      <div className={styles.stack}>
        <p>{isExpired && 'Your session has expired. '}Your work stays in this browser while you sign in.</p>
        <SignIn then={location} />
        <p className={styles.soft}>
          If you came from a learning platform, open the course there again. If you have no account yet, open your
          invitation link, or <Link href="/school">look for an open class</Link>.
        </p>
      </div>
    </Dialog>
  )
}
