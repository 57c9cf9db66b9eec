import { useSyncExternalStore } from 'react'
import { PHONE_MEDIA_QUERY, TABLET_MEDIA_QUERY } from './phone.ts'

export function useMediaQuery(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = window.matchMedia(query)
      list.addEventListener('change', changed)
      return () => list.removeEventListener('change', changed)
    },
    () => window.matchMedia(query).matches,
  )
}

/** Whether the main pointer is a finger instead of a mouse. */
export const useIsTouch = (): boolean => useMediaQuery('(pointer: coarse)')

export const useIsPhone = (): boolean => useMediaQuery(PHONE_MEDIA_QUERY)

export const useIsTablet = (): boolean => useMediaQuery(TABLET_MEDIA_QUERY)
