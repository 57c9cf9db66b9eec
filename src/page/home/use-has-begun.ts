import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { hasChosenPath } from '../shared/stores/settings.ts'
import { useUnfinished } from '../course/use-unfinished.ts'

/**
 * [D29] Whether the learner has a result or unfinished work, or has chosen a path and opened a lesson. Null while that depends on progress
 * that is still being read. Nobody waits for that on a first visit.
 */
export function useHasBegun(): boolean | null {
  const { cards, schoolWork } = useAppStores()
  const isLoaded = useUnfinished((unfinished) => unfinished.isLoaded)
  const hasResult = useProgress(({ byLesson }) => Object.keys(byLesson).length > 0)
  const hasWork = useUnfinished(({ lessons, sittings }) => lessons.length + sittings.length > 0)
  const hasOpened = useSettings(({ lastLesson }) => cards.some(({ id }) => id === lastLesson))
  const isChosen = useSettings(hasChosenPath)
  if (hasOpened && !isLoaded) return null
  // A browser's settings are shared by all who sign in there.
  return hasResult || hasWork || (hasOpened && isChosen && schoolWork === undefined)
}
