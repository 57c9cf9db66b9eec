import { useAppStores, useSettings } from './hooks.tsx'

/**
 * [A17] Whether somebody grades this learner's work: always on a learning platform and in a school. Otherwise the
 * learner's own choice decides, and until they make one, the course's `audience`.
 */
export function useHasInstructor(): boolean {
  const { platform, school, isForClass } = useAppStores()
  const chosen = useSettings((settings) => settings.inClass)
  return platform !== null || school !== null || (chosen ?? isForClass)
}
