import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import type { Account } from '../../../contract/school.ts'
import { SITTING_FILE } from '../../../contract/sitting.ts'
import { hasPassed } from '../../lab/stores/checks.ts'
import { pageTimers, useAppStores } from '../../shared/hooks.tsx'
import { useChecks, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { createHandIn, fingerprintSubmission, isHandedIn } from '../stores/hand-in.ts'
import { canImprove } from '../stores/standings.ts'
import { plainToast } from '../../design/index.ts'
import { usePassed } from '../../lesson/use-passed.ts'
import { useAction, useCurrentClass, useSchool, type Action } from '../use-school.ts'
import { useIsLearner, useStanding, useStandings } from './use-standings.ts'
import type { SittingStores } from '../../sittings/stores/state.ts'

export const handsInByItself = (inClass: Account['classes'][number], { attemptsAllowed }: OwnStanding): boolean =>
  inClass.role === 'learner' && inClass.handsInOnPass && attemptsAllowed === null

interface HandingIn extends Omit<Action, 'run'> {
  /** The files pass their checks, and should go to the present class. */
  isOwed: boolean
  handIn(): void
}

/** [SC15] Hands in the open lesson to the present class: when asked, and by itself where the class wants that. */
export function useHandIn(onSettled: () => void): HandingIn {
  const school = useSchool()
  const { schoolWork } = useAppStores()
  const { lesson, workspace, sitting } = useLessonStores<SittingStores>()
  const present = useCurrentClass()
  const standing = useStanding(lesson.id)
  const { reload } = useStandings()
  const [send] = useState(() =>
    createHandIn(school, lesson.id, { timers: pageTimers, newUuid: () => crypto.randomUUID() }),
  )
  const { run, ...action } = useAction()
  const handIn = (onSent?: () => void) =>
    run(async () => {
      const files = sitting ? { [SITTING_FILE]: JSON.stringify(sitting.getState().record) } : workspace.getState().files
      await send(present!.id, files).finally(onSettled)
      // The school has the file now, so another sitting may replace it.
      sitting?.getState().save()
      void schoolWork?.sync()
      onSent?.()
      await reload()
    })

  const isPassed = usePassed() && !sitting
  const passing = useWorkspace(({ files }) => (isPassed ? files : null))
  const fingerprint = useMemo(() => passing && fingerprintSubmission(passing), [passing])
  const isLearner = useIsLearner()
  const isOwed =
    isLearner && fingerprint !== null && (!standing || (canImprove(standing) && !isHandedIn(standing, fingerprint)))

  // The class may have limited the attempts since the lesson was opened.
  const mayFollow = useChecks(({ status }) => status === 'running') && present?.handsInOnPass
  useEffect(() => {
    if (mayFollow) void reload()
  }, [mayFollow, reload])

  // Only a run of Check on this page counts: an earlier pass may be last term's, or somebody else's on this computer.
  const hasJustPassed = useChecks(hasPassed)
  const isDue = isOwed && hasJustPassed && present && standing && handsInByItself(present, standing) && !action.isBusy
  const tried = useRef(new Set<string | null>())
  useEffect(() => {
    if (!isDue || tried.current.has(fingerprint)) return
    tried.current.add(fingerprint)
    handIn(() => plainToast(`Your work has passed, so it was handed in to ${present.name}.`))
  })

  return { ...action, isOwed, handIn: () => handIn() }
}

/** While there is a `title`, handing in takes the place of the next lesson, on the card and on its key. */
export function useLastStep(title: string | false, note: string, run: () => void): void {
  const { ui } = useLessonStores()
  useLayoutEffect(() => {
    if (title === false) return
    ui.setState({ lastStep: { title, note, button: 'Hand in…', run } })
    return () => ui.setState({ lastStep: undefined })
  }, [ui, title, note, run])
}
