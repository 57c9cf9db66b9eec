import { useAppStores, useSettings } from '../shared/hooks.tsx'
import type { PathName } from '../shared/stores/settings.ts'
import { getPathName } from './path-name.ts'

export function usePathName(): PathName {
  const { cards } = useAppStores()
  return useSettings((settings) => getPathName(cards, settings))
}
