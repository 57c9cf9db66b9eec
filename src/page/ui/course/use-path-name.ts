import { useAppStores, useSettings } from '../../stores/app-hooks.tsx'
import type { PathName } from '../../stores/settings.ts'
import { getPathName } from './path-name.ts'

export function usePathName(): PathName {
  const { cards } = useAppStores()
  return useSettings((settings) => getPathName(cards, settings))
}
