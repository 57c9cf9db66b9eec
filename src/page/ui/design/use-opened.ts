import { useEffect, useState } from 'react'
import { plainToast } from './Toast.tsx'

type Opened = typeof import('./opened.ts')

export const NOT_LOADED = 'This could not be loaded. Check the connection to the server that this page came from.'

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
      plainToast(NOT_LOADED)
    })
  }, [isWanted, there, close])
  return there
}
