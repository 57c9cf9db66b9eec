import { resolveRuntimeChoice, useLesson, type RuntimeChoice } from '../../lab/index.ts'
import { useAppStores, useSettings } from '../../shared/hooks.tsx'

/** Returns where the next lab will run. A page whose address names a host always uses it. */
export function usePlace(): RuntimeChoice {
  const { hostAddress } = useAppStores()
  const lesson = useLesson()
  const chosen = useSettings((settings) => resolveRuntimeChoice(settings, lesson))
  return hostAddress === null ? chosen : (hostAddress as RuntimeChoice)
}

export const placeText = (place: RuntimeChoice): string =>
  place === 'local' ? 'in this page' : place === 'webcontainer' ? 'in a WebContainer' : `on ${new URL(place).host}`
