import { Fragment } from 'react'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { withManualLinks } from './manual-links.tsx'

/** Shows the project's own text, with words between backticks as code, and pages of the manual as links. */
export function InlineCode({ text }: { text: string }) {
  // After a split at the backticks, every second piece is code. A backtick without a partner stays as it is.
  const pieces = escapeBidi(text).split('`')
  const whole = pieces.length % 2 === 1 ? pieces : [...pieces.slice(0, -2), pieces.slice(-2).join('`')]
  return whole.map((piece, i) =>
    i % 2 === 1 ? <code key={i}>{piece}</code> : <Fragment key={i}>{withManualLinks(piece)}</Fragment>,
  )
}
