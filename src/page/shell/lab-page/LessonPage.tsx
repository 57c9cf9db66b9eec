import { Suspense, useEffect, useMemo } from 'react'
import { pageTimers } from '../../shared/hooks.tsx'
import { useLesson, useLessonStores } from '../../lab/index.ts'
import { watchAttention } from '../../shared/detect-unattended.ts'
import { useNoteWork } from '../../device/backup/use-note-work.ts'
import { LessonCommands } from './commands/LessonCommands.tsx'
import { useHeadingOfAddress } from '../../lesson/early/use-heading-of-address.ts'
import { Toasts } from '../../design/index.ts'
import { ServiceFailureToasts } from './notices/ServiceFailureToasts.tsx'
import { LessonHeader } from './LessonHeader.tsx'
import { whenIdle } from '../../shared/idle.ts'
import { useTitle } from '../../shared/use-title.ts'
import styles from '../../workbench/Page.module.css'
import { PARTS } from './parts.ts'
import { useMetControls } from '../../workbench/introduced-controls.ts'
import { Workbench } from '../../workbench/Workbench.tsx'
import { lazyOptional, lazyPart } from '../../design/lazy.tsx'
import type { LabPageProps } from '../../workbench/Opened.tsx'

const SharedBanner = lazyPart(() => import('../../workbench/share/SharedBanner.tsx'))
const Introductions = lazyOptional(() => import('./introductions/Introductions.tsx'), 'Some controls')

export default function LessonPage({ aboutShared, sharedActions, header, banner, changeParts }: LabPageProps) {
  const parts = useMemo(() => changeParts?.(PARTS) ?? PARTS, [changeParts])
  const { shared } = useLessonStores()
  const { id, title } = useLesson()
  useTitle(title)
  useHeadingOfAddress(`/lesson/${id}`)
  useWarmSandbox()
  useAttention()
  useAnnouncements()
  useKeepOnLeave()
  useNoteWork()
  const isGradual = useMetControls() !== null
  return (
    <LessonCommands>
      <div className={styles.page}>
        {header ?? <LessonHeader />}
        {banner}
        {shared !== null && (
          <Suspense>
            <SharedBanner shared={shared} about={aboutShared} actions={sharedActions} />
          </Suspense>
        )}
        <Workbench parts={parts} />
        <Suspense>{isGradual && <Introductions />}</Suspense>
      </div>
      <ServiceFailureToasts />
      <Toasts />
    </LessonCommands>
  )
}

/** Loads the sandbox once the page is complete and the browser is idle. Run loads it at once. */
function useWarmSandbox(): void {
  const { run } = useLessonStores()
  useEffect(() => whenIdle(() => void run.getState().warm(), 2000), [run])
}

function useAnnouncements(): void {
  const stores = useLessonStores()
  useEffect(() => {
    let started: Promise<() => void> | undefined
    const cancel = whenIdle(() => {
      started = import('./announce-lab.ts').then(
        ({ announceLab }) => announceLab(stores),
        // If this cannot be loaded, neither can the lab, which reports it.
        () => () => {},
      )
    }, 2000)
    return () => {
      cancel()
      void started?.then((stop) => stop())
    }
  }, [stores])
}

function useAttention(): void {
  const { run } = useLessonStores()
  useEffect(() => watchAttention(document, pageTimers, run.getState().setUnattended), [run])
}

/** Saves unsaved edits when the tab is hidden, because it may never become visible again. */
function useKeepOnLeave(): void {
  const { autosave } = useLessonStores()
  useEffect(() => {
    const flush = () => autosave.flushNow()
    const onHidden = () => {
      if (document.visibilityState === 'hidden') flush()
    }
    window.addEventListener('pagehide', flush)
    document.addEventListener('visibilitychange', onHidden)
    return () => {
      window.removeEventListener('pagehide', flush)
      document.removeEventListener('visibilitychange', onHidden)
    }
  }, [autosave])
}
