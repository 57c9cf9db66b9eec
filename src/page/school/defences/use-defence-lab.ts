import { useCallback, useEffect } from 'react'
import type { Code } from '../../../contract/school-teach.ts'
import { applyEdits } from '../../shared/stores/contract.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { toReplayLink } from '../stores/open-replay.ts'
import { useLoaded } from '../../shared/use-loaded.ts'
import { awaitClassLesson } from '../use-class-lessons.ts'
import { useSchool } from '../use-school.ts'
import type { DefenceApp } from '../../practice/defence/stores/defences.ts'

/** Opens the files that a sitting is about. `path`: where the school has the sitting. */
export function useDefenceLab(lessonId: string, path: string) {
  const [app, school] = [useAppStores<DefenceApp>(), useSchool()]
  useEffect(
    () => () =>
      void app.defences!().then(
        ({ release }) => release(),
        () => {},
      ),
    [app],
  )
  return useLoaded(
    useCallback(async () => {
      const [code, defences] = await Promise.all([school.request<Code>('GET', `${path}/work`), app.defences!()])
      await awaitClassLesson(school, lessonId)
      const link = toReplayLink(lessonId, { code })
      const lesson = await app.loadLesson(lessonId, link)
      return defences.openLab(lesson, applyEdits(lesson.start, link.edits))
    }, [app, school, lessonId, path]),
  )
}
