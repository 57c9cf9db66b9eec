import { useEffect, useRef } from 'react'
import type { AskedProps } from './asked-props.ts'
import { CatchIt } from './CatchIt.tsx'
import styles from './Defence.module.css'
import { ReviewIt } from './ReviewIt.tsx'
import { useSending } from './use-sending.ts'

/** [DF12] One challenge, until it is answered. Give each question its own `key`. */
export function Asked({ question, ...rest }: AskedProps) {
  const sending = useSending()
  const box = useRef<HTMLElement>(null)
  // The button that led here has gone, and the focus with it.
  useEffect(() => box.current!.focus({ preventScroll: true }), [])
  return (
    <section ref={box} tabIndex={-1} className={styles.challenge} aria-labelledby="challenge">
      {question.kind === 'review' ? (
        <ReviewIt question={question} sending={sending} {...rest} />
      ) : (
        <CatchIt question={question} sending={sending} {...rest} />
      )}
    </section>
  )
}
