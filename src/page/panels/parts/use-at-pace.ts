import { useEffect, useLayoutEffect, useRef, useState } from 'react'

/**
 * Follows a value that may change in every frame, but changes only once in `ms`. A change after a longer pause is shown
 * at once, so that it needs no frame of its own. `value` must stay the same object until it changes.
 */
export function useAtPace<T extends object>(value: T, ms: number): T {
  const [shown, setShown] = useState(value)
  const latest = useRef(value)
  const timer = useRef(0)
  useLayoutEffect(() => {
    latest.current = value
    const show = (next: T): void => {
      setShown(next)
      timer.current = window.setTimeout(() => {
        timer.current = 0
        if (latest.current !== next) show(latest.current)
      }, ms)
    }
    if (timer.current === 0 && value !== shown) show(value)
  }, [value, shown, ms])
  useEffect(
    () => () => {
      clearTimeout(timer.current)
      timer.current = 0
    },
    [],
  )
  return shown
}
