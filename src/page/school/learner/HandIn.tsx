import { Send } from 'lucide-react'
import { Suspense, useCallback, useEffect, useRef, useState } from 'react'
import type { OwnSubmission } from '../../../contract/school-learner.ts'
import { isComplete } from '../../shared/stores/progress/progress.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLesson, useLessonStores, useUi } from '../../lab/index.ts'
import { Button, IconButton, plainToast, toast } from '../../design/index.ts'
import { useIsPhone } from '../../shared/use-media-query.ts'
import { usePassed } from '../../lesson/use-passed.ts'
import { useAccount, useCurrentClass } from '../use-school.ts'
import { pointsText } from '../grade-text.ts'
import { useHandIn, useLastStep } from './use-hand-in.ts'
import { useIsOwnLesson, useStanding, useStandings } from './use-standings.ts'
import { useSubmissions } from './use-submissions.ts'
import { lazyDialog } from '../../design/lazy.tsx'
import type { SittingStores } from '../../sittings/stores/state.ts'
import styles from './learner.module.css'

const HandInDialog = lazyDialog(async () => ({ default: (await import('./HandInDialog.tsx')).HandInDialog }))
const SignInDialog = lazyDialog(async () => ({ default: (await import('./HandInDialog.tsx')).SignInDialog }))

const NO_GRADE = 'Check is not graded'

/** [SC15] The lesson's way to an official grade. Only a school has it. A drill has it once it is over. */
export default function HandIn({ isDrill }: { isDrill?: boolean }) {
  const { sitting } = useLesson()
  const account = useAccount()
  const [isOpen, setOpen] = useState(false)
  const onOpen = useCallback(() => setOpen(true), [])
  if (!useIsOwnLesson() || (sitting && !isDrill) || account?.classes.every(({ isArchived }) => isArchived)) return null
  const dialog = { isOpen, onOpen, onClose: () => setOpen(false) }
  return (
    <>
      {isDrill ? (
        <Button variant="primary" onPress={onOpen}>
          Get a grade
        </Button>
      ) : (
        <HandInButton onPress={onOpen} />
      )}
      {account !== null ? <AsMember {...dialog} /> : <AsGuest {...dialog} />}
    </>
  )
}

/** On a phone, the results of Check cover the card that asks to hand in. */
function HandInButton({ onPress }: { onPress(): void }) {
  const isOwed = useUi(({ lastStep }) => lastStep !== undefined)
  return useIsPhone() ? (
    <IconButton label="Hand in" variant={isOwed ? 'primary' : 'quiet'} className={styles.button} onPress={onPress}>
      <Send />
    </IconButton>
  ) : (
    <Button size="sm" className={styles.button} onPress={onPress}>
      Hand in
    </Button>
  )
}

interface DialogState {
  isOpen: boolean
  onOpen(): void
  onClose(): void
}

/** Somebody who has forgotten to sign in, or whose session has expired, must not believe that they are done. */
function AsGuest({ isOpen, onOpen, onClose }: DialogState) {
  useLastStep(usePassed() && 'Sign in to hand in', NO_GRADE, onOpen)
  return <Suspense>{isOpen && <SignInDialog onClose={onClose} />}</Suspense>
}

/** It stays when its dialog closes, so that the learner can go on working until the grade arrives. */
function AsMember({ isOpen, onOpen, onClose }: DialogState) {
  const { id } = useLesson()
  const present = useCurrentClass()
  const isKnown = useStanding(id) !== undefined
  const { reload: reloadStandings } = useStandings()
  const { data: submissions, problem: notLoaded, reload } = useSubmissions(id)
  const { isOwed, isBusy, problem, handIn } = useHandIn(reload)
  const step = isBusy ? 'Handing in…' : isKnown ? 'Not handed in yet' : 'Hand in for a grade'
  useLastStep(isOwed && step, problem === '' ? NO_GRADE : 'The hand-in failed', onOpen)

  // Another device may have handed in since, and the deadline may have passed.
  useEffect(() => {
    if (!isOpen) return
    reload()
    void reloadStandings()
  }, [isOpen, reload, reloadStandings])

  const told = useRef('')
  useEffect(() => {
    if (problem !== '' && problem !== told.current && !isOpen)
      toast(`The hand-in failed. ${problem}`, 'failed', { title: 'Hand in again', run: onOpen })
    told.current = problem
  }, [problem, isOpen, onOpen])

  const latest = submissions?.find(({ classId }) => classId === present?.id)
  useArrivingGrade(latest, isOpen)
  return (
    <Suspense>
      {isOpen && (
        <HandInDialog
          latest={latest}
          isBusy={isBusy}
          problem={problem || notLoaded}
          onHandIn={handIn}
          onClose={onClose}
        />
      )}
    </Suspense>
  )
}

/** Acts on the result for which the latest submission was waiting. `isShown`: the dialog shows it. */
function useArrivingGrade(latest: OwnSubmission | undefined, isShown: boolean): void {
  const { progress } = useAppStores()
  const { lesson, sitting, checks } = useLessonStores<SittingStores>()
  const { reload } = useStandings()
  const gradedId = latest?.result ? latest.id : undefined
  const awaited = useRef<string>(undefined)
  const isAwaited = Boolean(useStanding(lesson.id)?.waiting)
  // The standings would take longer to notice.
  useEffect(() => {
    if (gradedId !== undefined && isAwaited) void reload()
  }, [gradedId, isAwaited, reload])
  useEffect(() => {
    const result = latest?.id === awaited.current ? latest?.result : null
    if (result && !isShown) {
      const outcome = result.isUngraded
        ? 'could not be graded'
        : result.isHeld
          ? 'was received. Its result is held back for now'
          : `has earned ${pointsText(result.points, result.pointsMax)}`
      plainToast(`Your submission ${outcome}. “${sitting ? 'Get a grade' : 'Hand in'}” shows the details.`)
    }
    // Only Check marks a lesson as finished, and a learner may have handed in without it.
    const shown = isShown ? latest?.result : result
    const hasPassed = shown && !shown.isUngraded && !shown.isHeld && shown.points === shown.pointsMax
    const isRecorded = isComplete(progress.getState().byLesson[lesson.id])
    if (hasPassed && !sitting && !isRecorded && checks.getState().status !== 'running') void checks.getState().run()
    awaited.current = latest?.result === null ? latest.id : undefined
  }, [latest, isShown, sitting, progress, checks, lesson.id])
}
