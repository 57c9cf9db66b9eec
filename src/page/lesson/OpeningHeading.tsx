import { useEffect, useRef } from 'react'
import { isFocusFree } from '../shared/keep-focus.ts'
import type { Lesson } from '../../contract/lesson.ts'

/**
 * The start of a text whose title is in the page's header. It gets the focus when the page opens, so that the keyboard
 * starts here: arrows scroll the text, and Tab moves through its links, then the code, then the lab.
 */
export function OpeningHeading({ title, language }: Pick<Lesson, 'title' | 'language'>) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    // Do not take the focus if the reader is already using another part of the page.
    if (isFocusFree()) heading.current?.focus({ preventScroll: true })
  }, [])
  return (
    <h2 ref={heading} className="visually-hidden" tabIndex={-1} {...language}>
      {title}
    </h2>
  )
}
