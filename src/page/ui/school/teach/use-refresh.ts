import { useEffect } from 'react'

export const REFRESH_MS = 10_000

/**
 * Reloads something while the page is visible; `after` is in ms, or null for never. The wait begins anew with every
 * render, which each response causes.
 */
export function useRefresh(loaded: { reload(): void }, after: number | null): void {
  useEffect(() => {
    if (after === null) return
    const refresh = () => document.hidden || loaded.reload()
    const timer = setTimeout(refresh, after)
    document.addEventListener('visibilitychange', refresh)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('visibilitychange', refresh)
    }
  }, [loaded, after])
}
