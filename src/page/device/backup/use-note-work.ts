import { useEffect } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import { useLessonStores } from '../../lab/index.ts'
import type { BackupApp } from './stores/reminder.ts'
import type { ProjectStores } from '../../playground/stores/types.ts'

/** A project that is younger than this (ms) was created for this visit. */
const NEW_FOR = 60_000

/** [K16] Tells the reminder whenever the learner changes something that only this browser has. */
export function useNoteWork(): void {
  const { reminder, progress, platform, schoolWork } = useAppStores<BackupApp>()
  const { kind, folder, workspace, playground } = useLessonStores<ProjectStores>()
  useEffect(() => {
    // A learning platform or a school stores the work on lessons, and its own bar says what it lacks.
    const isOnPlatform = (platform ?? schoolWork) !== undefined && kind === 'lesson'
    if (isOnPlatform || kind === 'link' || folder || kind === 'host') return
    const note = () =>
      void reminder().then(
        (store) => store?.getState().noteWork(),
        () => {},
      )
    if (playground && Date.now() - playground.card.getState().created < NEW_FOR) note()
    const stops = [
      workspace.subscribe((now, before) => now.files !== before.files && note()),
      progress.subscribe((now, before) => before.loaded && now.byLesson !== before.byLesson && note()),
    ]
    return () => {
      for (const stop of stops) stop()
    }
  }, [reminder, progress, platform, schoolWork, kind, folder, workspace, playground])
}
