import { useSyncExternalStore } from 'react'

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed)
  return () => window.removeEventListener('resize', changed)
}

export const useWindowSize = (side: 'innerWidth' | 'innerHeight'): number =>
  useSyncExternalStore(onResize, () => window[side])
