import { useCallback } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { IsAsked } from '../../course/stores/history.ts'

/** Every page plans the review with this, so that all of them count the same items. */
export function useIsAsked(): IsAsked {
  const { loadLesson } = useAppStores()
  return useCallback(
    async ({ lessonId, name }) => {
      const { extractQuestionHtml } = await import('../../lesson/missed-questions.ts')
      return extractQuestionHtml(await loadLesson(lessonId), name) !== null
    },
    [loadLesson],
  )
}
