import { useSyncExternalStore } from 'react'
import { downloads, refresh } from './stores/downloads.ts'

let watchers = 0
const look = () => void refresh()

/** Looks at the cache when the first component appears, and then whenever it may have changed. */
function watchCache(listener: () => void): () => void {
  const each = (change: 'addEventListener' | 'removeEventListener'): void => {
    navigator.serviceWorker[change]('controllerchange', look)
    window[change]('focus', look)
    window[change]('online', look)
  }
  if (watchers++ === 0) {
    each('addEventListener')
    look()
  }
  const unsubscribe = downloads.subscribe(listener)
  return () => {
    unsubscribe()
    if (--watchers === 0) each('removeEventListener')
  }
}

export const useOverview = () => useSyncExternalStore(watchCache, () => downloads.getState().overview)

function watchConnection(listener: () => void): () => void {
  const left = new AbortController()
  for (const event of ['online', 'offline']) addEventListener(event, listener, { signal: left.signal })
  return () => left.abort()
}

export const useIsOnline = (): boolean => useSyncExternalStore(watchConnection, () => navigator.onLine)
