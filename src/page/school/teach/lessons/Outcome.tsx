import { useLayoutEffect, useRef, type ReactNode } from 'react'
import { Regrading } from '../lesson/Regrading.tsx'

interface OutcomeProps {
  classId: string
  lesson: string
  /** How many grades come from other checks than the edition's. */
  outdated: number
  children: ReactNode
}

/** [SC102] Says that an edition has become the current one, and offers the regrade. */
export function Outcome({ classId, lesson, outdated, children }: OutcomeProps) {
  const said = useRef<HTMLParagraphElement>(null)
  // The button that had the focus has gone, and the dialog hears no key, not even Escape, until the focus is back.
  useLayoutEffect(() => said.current?.focus(), [])
  return (
    <>
      <p ref={said} tabIndex={-1}>
        {children}
      </p>
      {outdated > 0 && <Regrading classId={classId} canEdit summary={{ lesson, outdated }} />}
    </>
  )
}
