import { useCallback } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { IsAsked } from '../review/stores/history.ts'
import type { ReviewApp } from './stores/daily-review.ts'
import { dueReviewOf } from './stores/due.ts'

/** Every page plans the review with this, so that all of them count the same items. */
export function useIsAsked(): IsAsked {
  const { loadLesson } = useAppStores()
  return useCallback(
    async ({ lessonId, name }) => {
      const { extractQuestionHtml } = await import('./missed-questions.ts')
      return extractQuestionHtml(await loadLesson(lessonId), name) !== null
    },
    [loadLesson],
  )
}

/** For `useWatchUnfinished`, in a page that shows `ReviewsDue`. */
export function useRefreshReview(): () => Promise<void> {
  const { refresh } = dueReviewOf(useAppStores<ReviewApp>()).getState()
  const isAsked = useIsAsked()
  return useCallback(() => refresh(isAsked), [refresh, isAsked])
}
