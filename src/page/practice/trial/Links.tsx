import { useLayoutEffect, useRef, useState } from 'react'
import type { Link } from '../../../course/review/lab-state.ts'
import styles from './MoveMap.module.css'

interface Arrow extends Link {
  path: string
}

/** Returns the path of an arrow between the sides of two boxes that face each other. */
function drawArrow(from: DOMRect, to: DOMRect, frame: DOMRect): string {
  const isStacked = to.left < from.right && to.right > from.left
  const span = (box: DOMRect, isX: boolean) =>
    isX ? [box.left - frame.left, box.right - frame.left] : [box.top - frame.top, box.bottom - frame.top]
  const [[a0, a1], [b0, b1]] = [span(from, !isStacked), span(to, !isStacked)] as [[number, number], [number, number]]
  const [[c0, c1], [d0, d1]] = [span(from, isStacked), span(to, isStacked)] as [[number, number], [number, number]]
  const [start, end, head] = b0 >= a1 ? [a1, b0, -6] : [a0, b1, 6]
  // Boxes that overlap when seen along the arrow get a straight one.
  const shared = (Math.max(c0, d0) + Math.min(c1, d1)) / 2
  const [p, q] = Math.min(c1, d1) - Math.max(c0, d0) > 16 ? [shared, shared] : [(c0 + c1) / 2, (d0 + d1) / 2]
  const at = (along: number, across: number) => (isStacked ? `${across} ${along}` : `${along} ${across}`)
  const middle = (start + end + head) / 2
  const line = `M${at(start, p)}C${at(middle, p)} ${at(middle, q)} ${at(end + head, q)}L${at(end, q)}`
  return `${line}M${at(end + head, q - 4)}L${at(end, q)}L${at(end + head, q + 4)}`
}

/** Draws arrows between the boxes of its parent. `step` restarts the animation of the used ones. */
export function Links({ links, used, step }: { links: Link[]; used: Link[]; step: number }) {
  const drawing = useRef<SVGSVGElement>(null)
  const [arrows, setArrows] = useState<Arrow[]>([])
  useLayoutEffect(() => {
    const frame = drawing.current!.parentElement!
    const boxes = [...frame.querySelectorAll<HTMLElement>('[data-service]')]
    const boxOf = (name: string) => boxes.find((box) => box.dataset['service'] === name)!.getBoundingClientRect()
    const observer = new ResizeObserver(() =>
      setArrows(
        links.map((link) => ({
          ...link,
          path: drawArrow(boxOf(link.from), boxOf(link.to), frame.getBoundingClientRect()),
        })),
      ),
    )
    for (const element of [frame, ...boxes]) observer.observe(element)
    return () => observer.disconnect()
  }, [links])
  return (
    <svg ref={drawing} className={styles.links} aria-hidden="true">
      {arrows.map(({ from, to, path }) => (
        <path
          key={`${from} ${to} ${step}`}
          d={path}
          data-used={used.some((link) => link.from === from && link.to === to) || undefined}
        />
      ))}
    </svg>
  )
}
