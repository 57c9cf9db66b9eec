import { useEffect, useState } from 'react'
import { plainToast } from './Toast.tsx'

type Opened = typeof import('./opened.ts')

export const NOT_LOADED = 'This could not be loaded. Check your connection to this site.'

/** For an action whose code has not arrived. Choosing the action again fetches it again. */
export const reportNotLoaded = (): void => plainToast(NOT_LOADED)

/**
 * Returns the code of controls that open on a click; null until it has loaded. It loads when `isWanted`, unless the
 * dialogs have already loaded it.
 */
export function useOpened(isWanted: boolean, close: () => void): Opened | null {
  const [there, setThere] = useState<Opened | null>(null)
  useEffect(() => {
    if (!isWanted || there !== null) return
    import('./opened.ts').then(setThere, () => {
      close()
      reportNotLoaded()
    })
  }, [isWanted, there, close])
  return there
}
