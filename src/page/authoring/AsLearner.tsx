import { useCallback, useMemo, type ReactNode } from 'react'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import { asShared } from '../../authoring/sharing/for-learners.ts'
import { readUntrusted } from '../../course/lesson/untrusted/read-folder.ts'
import { AppStoresProvider } from '../shared/hooks.tsx'
import { SchoolSlotsContext } from '../shared/school-slots.ts'
import { Opened } from '../workbench/Opened.tsx'
import { createIsolatedStores, openAsLearner } from './stores/open-as-learner.ts'
import { useAuthoring } from './context.ts'
import styles from '../workbench/share/Share.module.css'

interface AsLearnerProps {
  /** Must be the same function on every render. */
  folder(): Promise<LessonFolder>
  /** Set for the author's own draft, which may be a milestone, and starts afresh each time. */
  draftId?: string
  /** What the banner above the lesson says and offers. */
  about: ReactNode
  actions: ReactNode
  failed(error: Error): ReactNode
}

const NO_SLOTS = {}

/** Shows a lesson from outside the course in the learners' own page, under a banner that stays. */
export function AsLearner({ folder, draftId, about, actions, failed }: AsLearnerProps) {
  const authoring = useAuthoring()
  const app = useMemo(() => createIsolatedStores(authoring, draftId === undefined), [authoring, draftId])
  const open = useCallback(async () => {
    const isOwn = draftId !== undefined
    const [given, library] = await Promise.all([
      folder(),
      isOwn ? authoring.read(draftId).then((draft) => authoring.library(draft)) : authoring.library({}),
    ])
    const around = isOwn
      ? { ...library.around('Your draft'), filesOf: library.filesOf }
      : library.around('Shared lesson')
    const loaded = asShared(await readUntrusted(given, around))
    return openAsLearner(loaded, authoring, { app, files: given.files, isKept: !isOwn })
  }, [folder, draftId, authoring, app])
  const banner = (
    <section className={`${styles.banner} ${styles.degraded}`} aria-label="About this lesson">
      <p className={styles.words}>{about}</p>
      <div className={styles.actions}>{actions}</div>
    </section>
  )
  return (
    <AppStoresProvider stores={app}>
      <SchoolSlotsContext value={NO_SLOTS}>
        <Opened title="Lesson" open={open} failed={failed}>
          {(Page) => <Page banner={banner} />}
        </Opened>
      </SchoolSlotsContext>
    </AppStoresProvider>
  )
}
