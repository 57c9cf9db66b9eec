import { useEffect, useState, type RefObject } from 'react'

/** How often (ms) the clock updates. Between updates, dots move on their own. */
const BEAT = 100

/**
 * A virtual clock (ns) that runs from 0 to `end` and starts again. It pauses while `box` is out of view. `speed`:
 * virtual seconds per real second.
 */
export function useClock(
  box: RefObject<HTMLElement | null>,
  isRunning: boolean,
  { end, speed, start }: { end: number; speed: number; start: number },
): [now: number, moveTo: (now: number) => void] {
  const [now, moveTo] = useState(start)
  useEffect(() => {
    if (!isRunning || box.current === null) return
    let frame = 0
    let last = 0
    const tick = (wall: number) => {
      frame = requestAnimationFrame(tick)
      if (wall - last < BEAT) return
      const passed = Math.min(wall - last, 2 * BEAT) * 1e6 * speed
      last = wall
      moveTo((before) => (before + passed > end ? 0 : before + passed))
    }
    const sight = new IntersectionObserver(([entry]) => {
      cancelAnimationFrame(frame)
      if (entry?.isIntersecting) frame = requestAnimationFrame(tick)
    })
    sight.observe(box.current)
    return () => {
      cancelAnimationFrame(frame)
      sight.disconnect()
    }
  }, [box, isRunning, end, speed])
  return [now, moveTo]
}
