import { useEffect, useState, type ReactNode } from 'react'

/**
 * Shows its children after `count` frames, to spread a long page over short tasks. A transition would not do: each
 * beat of the recorded run restarts it, so on a slow machine it would never end.
 */
export function AfterFrames({ count, children }: { count: number; children: ReactNode }) {
  const [left, setLeft] = useState(count)
  useEffect(() => {
    if (left === 0) return
    const frame = requestAnimationFrame(() => setLeft(left - 1))
    return () => cancelAnimationFrame(frame)
  }, [left])
  return left === 0 && children
}
