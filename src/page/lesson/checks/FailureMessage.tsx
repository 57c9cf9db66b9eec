import { useMemo, type ReactNode } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import { nameBrokenPromise } from '../../../contract/failure-text.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import { parseComparison } from './comparison.ts'
import { jsonDiff } from './json-diff.ts'
import styles from './FailureMessage.module.css'

/**
 * A failed check's message. JSON values that it compares are shown as a diff; with `isBrief`, only the lines that
 * differ. `children` stand between the sentence and the diff, which can be long.
 */
export function FailureMessage({
  result,
  log,
  isBrief = false,
  children,
}: {
  result: CheckResult
  log: readonly LabEvent[] | undefined
  isBrief?: boolean
  children?: ReactNode
}) {
  const { message, request, events } = result
  const promise = isBrief ? '' : nameBrokenPromise(result)
  const outcome = request === undefined ? undefined : log?.[events[0]!]
  const body = outcome?.kind === 'http.response' ? outcome.body.text : ''
  const diff = useMemo(() => {
    const comparison = parseComparison(message, body)
    return comparison && { message: comparison.message, lines: jsonDiff(comparison.expected, comparison.actual) }
  }, [message, body])
  const lines = diff?.lines.filter(({ side }) => !isBrief || side !== 'both')
  return (
    <>
      <p className={styles.message} data-testid="check-message">
        <TextWithLinks origin="check" text={diff?.message ?? message} />
      </p>
      {promise && (
        <p className={styles.promise}>
          <TextWithLinks origin="check" text={promise} />
        </p>
      )}
      {children}
      {lines && (
        <ul className={styles.diff} aria-label="Expected and actual">
          {lines.map(({ side, depth, text }, i) => (
            <li key={i} data-side={side}>
              <span>{side === 'both' ? '' : side}</span>{' '}
              <code style={{ paddingLeft: `${isBrief ? 0 : 2 * depth}ch` }}>{escapeBidi(text)}</code>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
