import { useEffect, useId, useRef, type ReactNode } from 'react'
import { InlineCode } from '../../design/InlineCode.tsx'
import styles from './Review.module.css'

interface Props {
  title: string
  /** `code` stands between backticks. */
  text: string
  isRight: boolean
  children?: ReactNode
}

/** Says how an answer has fared. It takes the focus, because the button that led here has gone. */
export function Verdict({ title, text, isRight, children }: Props) {
  const box = useRef<HTMLElement>(null)
  const id = useId()
  useEffect(() => box.current?.focus(), [])
  return (
    <section
      ref={box}
      tabIndex={-1}
      className={styles.box}
      data-result={isRight ? 'right' : 'wrong'}
      aria-labelledby={id}
    >
      <h3 id={id}>{title}</h3>
      <p className={styles.text}>
        <InlineCode text={text} />
      </p>
      {children}
    </section>
  )
}
