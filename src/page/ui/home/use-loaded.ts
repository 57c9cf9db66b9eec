import { useEffect, useState } from 'react'

/** Null until the first result is there. A later one replaces it. */
export function useLoaded<T extends object>(load: () => Promise<T>): T | 'failed' | null {
  const [loaded, setLoaded] = useState<T | 'failed' | null>(null)
  useEffect(() => {
    let left = false
    const show = (result: T | 'failed') => {
      if (!left) setLoaded(result)
    }
    load().then(show, () => show('failed'))
    return () => {
      left = true
    }
  }, [load])
  return loaded
}
