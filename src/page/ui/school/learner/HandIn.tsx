import { Send } from 'lucide-react'
import { lazy, Suspense, useEffect, useRef, useState } from 'react'
import type { Account } from '../../../../contract/school.ts'
import { SITTING_FILE } from '../../../../contract/sitting.ts'
import { isComplete, pageTimers, useAppStores, useLessonStores } from '../../../stores/index.ts'
import { createHandIn } from '../../../stores/school/hand-in.ts'
import { Button, IconButton, tell } from '../../design/index.ts'
import { useIsPhone } from '../../common/use-media-query.ts'
import { useAccount, useAction, useSchool } from '../use-school.ts'
import { pointsText } from './grade-text.ts'
import { useSubmissions } from './use-submissions.ts'
import styles from './learner.module.css'

const HandInDialog = lazy(async () => ({ default: (await import('./HandInDialog.tsx')).HandInDialog }))
const SignInDialog = lazy(async () => ({ default: (await import('./HandInDialog.tsx')).SignInDialog }))

/** [SC15] The lesson's way to an official grade. Only a school has it. A drill has it once it is over. */
export default function HandIn({ isDrill }: { isDrill?: boolean }) {
  const { cards } = useAppStores()
  const { lesson, shared, folder, playground } = useLessonStores()
  const account = useAccount()
  const [isOpen, setOpen] = useState(false)
  const isOwnLesson = shared === null && folder === null && playground === undefined && (isDrill || !lesson.sitting)
  if (!isOwnLesson || !cards.some(({ id }) => id === lesson.id) || account?.classes.length === 0) return null
  return (
    <>
      {isDrill ? (
        <Button onPress={() => setOpen(true)}>Get a grade</Button>
      ) : (
        <HandInButton onPress={() => setOpen(true)} />
      )}
      {account !== null ? (
        <AsMember account={account} isOpen={isOpen} onClose={() => setOpen(false)} />
      ) : (
        <Suspense>{isOpen && <SignInDialog onClose={() => setOpen(false)} />}</Suspense>
      )}
    </>
  )
}

function HandInButton({ onPress }: { onPress(): void }) {
  return useIsPhone() ? (
    <IconButton label="Hand in" className={styles.button} onPress={onPress}>
      <Send />
    </IconButton>
  ) : (
    <Button size="sm" className={styles.button} onPress={onPress}>
      Hand in
    </Button>
  )
}

/** It stays when its dialog closes, so that the learner can go on working until the grade arrives. */
function AsMember({ account, isOpen, onClose }: { account: Account; isOpen: boolean; onClose(): void }) {
  const school = useSchool()
  const { schoolWork, progress } = useAppStores()
  const { lesson, workspace, sitting, checks } = useLessonStores()
  const { data: submissions, problem, reload } = useSubmissions(lesson.id)
  const [send] = useState(() =>
    createHandIn(school, lesson.id, { timers: pageTimers, newUuid: () => crypto.randomUUID() }),
  )
  const action = useAction()
  const handIn = (classId: string) =>
    action.run(async () => {
      const files = sitting ? { [SITTING_FILE]: JSON.stringify(sitting.getState().record) } : workspace.getState().files
      await send(classId, files).finally(reload)
      // The school has the file now, so another sitting may replace it.
      sitting?.getState().save()
      void schoolWork?.sync()
    })

  // Another device may have handed in since.
  useEffect(() => {
    if (isOpen) reload()
  }, [isOpen, reload])

  const latest = submissions?.[0]
  const awaited = useRef<string>(undefined)
  useEffect(() => {
    const result = latest?.id === awaited.current ? latest?.result : null
    if (result && !isOpen) {
      const outcome = result.isUngraded ? 'could not be graded' : `has ${pointsText(result.points, result.pointsMax)}`
      tell(`Your submission ${outcome}. “${sitting ? 'Get a grade' : 'Hand in'}” shows the details.`)
    }
    // Only Check marks a lesson as finished, and a learner may have handed in without it.
    const shown = isOpen ? latest?.result : result
    const hasPassed = shown && !shown.isUngraded && shown.points === shown.pointsMax
    const isRecorded = isComplete(progress.getState().byLesson[lesson.id])
    if (hasPassed && !sitting && !isRecorded && checks.getState().status !== 'running') void checks.getState().run()
    awaited.current = latest?.result === null ? latest.id : undefined
  }, [latest, isOpen, sitting, progress, checks, lesson.id])

  return (
    <Suspense>
      {isOpen && (
        <HandInDialog
          classes={account.classes}
          submissions={submissions ?? []}
          isBusy={action.isBusy}
          problem={action.problem || problem}
          onHandIn={handIn}
          onClose={onClose}
        />
      )}
    </Suspense>
  )
}
