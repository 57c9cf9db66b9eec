import { CircleCheck, CircleDashed, CircleX, FileQuestion, TriangleAlert } from 'lucide-react'
import { useEffect, useRef, type ReactNode } from 'react'
import { classes } from '../design/classes.ts'
import { isFocusFree } from '../shared/keep-focus.ts'
import styles from './verify.module.css'

export const OUTCOMES = {
  confirmed: { word: 'Confirmed', Icon: CircleCheck },
  refused: { word: 'Refused', Icon: CircleX },
  unrepeated: { word: 'Could not be repeated', Icon: TriangleAlert },
  unrelated: { word: 'This file cannot be verified here', Icon: FileQuestion },
  open: { word: 'Not verified yet', Icon: CircleDashed },
}

/** The verifier's answer, with its reasons. */
export function Verdict({ outcome, children }: { outcome: keyof typeof OUTCOMES; children: ReactNode }) {
  const { word, Icon } = OUTCOMES[outcome]
  const heading = useRef<HTMLHeadingElement>(null)
  // The button that led to this answer may be gone, and the focus with it.
  useEffect(() => {
    if (isFocusFree()) heading.current!.focus({ preventScroll: true })
  }, [outcome])
  return (
    <div className={classes(styles.verdict, styles[outcome])}>
      <h2 ref={heading} tabIndex={-1} aria-live="polite">
        <Icon aria-hidden="true" />
        {word}
      </h2>
      {children}
    </div>
  )
}
