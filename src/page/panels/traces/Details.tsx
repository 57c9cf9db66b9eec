import { Copy, GitCompareArrows, ScrollText, Workflow, X } from 'lucide-react'
import { Suspense, useRef, useState } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import { useLessonStores } from '../../lab/index.ts'
import { clockText, durationText, type Span } from '../../../views/reducers/index.ts'
import { Button, classes, IconButton, plainToast } from '../../design/index.ts'
import { pairSpans } from './compare.ts'
import { toCurlCommand } from './curl.ts'
import styles from './TracesPanel.module.css'
import { getSpanDuration, resultWord, whatText } from './span-text.ts'
import { Why } from './Why.tsx'
import { DebugButton } from '../parts/DebugButton.tsx'
import { lazyPart } from '../../design/lazy.tsx'

const Sequence = lazyPart(() => import('./Sequence.tsx'))

/** Details of the selected request, and the actions on it. `beside`: the request with which it is compared. */
export function Details({
  span,
  root,
  log,
  beside,
  known,
  events,
  onCompare,
  onClose,
}: {
  span: Span
  root: Span
  log: string
  beside: Span | null
  known: Parameters<typeof Why>[0]['known']
  events: readonly LabEvent[]
  onCompare(root: Span | null): void
  onClose(): void
}) {
  const { ui } = useLessonStores()
  const [isDrawn, setDrawn] = useState(false)
  const section = useRef<HTMLElement>(null)
  const { now } = known
  return (
    <section ref={section} className={styles.details} aria-label="The selected request">
      <IconButton
        size="sm"
        label="Close the details"
        className={styles.close!}
        onPress={() => {
          // This button is about to disappear.
          section.current!.parentElement!.querySelector<HTMLElement>('[role=tree]')!.focus()
          onClose()
        }}
      >
        <X aria-hidden />
      </IconButton>
      <Why span={span} known={known} />
      {span.statement?.text && <pre className={styles.statement}>{span.statement.text}</pre>}
      {[span, ...span.children].some(({ statement }) => statement?.isLastShown) && (
        <p className={styles.hint}>This request made more than 1,000 round trips in a row. The rest are not shown.</p>
      )}
      {span.exported !== null && (
        <p className={styles.hint}>
          {span.to} exported an OpenTelemetry span for this request, which is drawn as a line above the bar.
        </p>
      )}
      {span.exported?.isCutOff && (
        <p className={styles.hint}>
          <b>The trace is cut off here.</b> {span.from} did not propagate its context, so {span.to} started a new trace.
        </p>
      )}
      {beside !== null && beside !== root && <Comparison left={beside} right={root} now={now} />}
      {beside === root && <p className={styles.hint}>Select another request to compare it with this one.</p>}
      <div className={styles.actions}>
        {span.sentSeq !== null && <DebugButton seq={span.sentSeq} isQuiet />}
        <Button size="sm" variant="quiet" icon={<Workflow aria-hidden />} onPress={() => setDrawn(true)}>
          Sequence and table
        </Button>
        <Button
          size="sm"
          variant="quiet"
          icon={<ScrollText aria-hidden />}
          onPress={() => ui.getState().showLogs({ span: span.statement ? span.parent! : span.id, log })}
        >
          Logs
        </Button>
        {beside === null ? (
          <Button size="sm" variant="quiet" icon={<GitCompareArrows aria-hidden />} onPress={() => onCompare(root)}>
            Compare
          </Button>
        ) : (
          <Button size="sm" variant="quiet" icon={<X aria-hidden />} onPress={() => onCompare(null)}>
            Stop comparing
          </Button>
        )}
        {span.kind === 'call' && (
          <Button size="sm" variant="quiet" icon={<Copy aria-hidden />} onPress={() => void copy(span, events)}>
            Copy as curl
          </Button>
        )}
      </div>
      {isDrawn && (
        <Suspense>
          <Sequence root={root} now={now} onClose={() => setDrawn(false)} />
        </Suspense>
      )}
    </section>
  )
}

async function copy(span: Span, events: readonly LabEvent[]): Promise<void> {
  const event = span.sentSeq === null ? undefined : events[span.sentSeq]
  if (event?.kind !== 'http.request')
    return plainToast('This request cannot be copied, because it never reached a service and so was not recorded.')
  if (new TextEncoder().encode(event.body.text).length < event.body.size)
    return plainToast('This request cannot be copied, because only the first 16 KiB of its body were recorded.')
  try {
    await navigator.clipboard.writeText(toCurlCommand(event))
    plainToast('Copied. The lab\u2019s terminal can run it too.')
  } catch {
    plainToast('The clipboard is not available.')
  }
}

/** Two requests side by side, step by step. */
function Comparison({ left, right, now }: { left: Span; right: Span; now: Ns }) {
  const cell = (span: Span | null) =>
    span === null ? '\u2013' : `${durationText(getSpanDuration(span, now))} ${resultWord(span, now)}`
  return (
    <table className={styles.comparison}>
      <thead>
        <tr>
          <th scope="col">{whatText(right)}</th>
          <th scope="col">{clockText(left.start)}</th>
          <th scope="col">{clockText(right.start)}</th>
          <th scope="col">Difference</th>
        </tr>
      </thead>
      <tbody>
        {pairSpans(left, right, now)
          .slice(0, 100)
          .map(({ key, depth, name, left: a, right: b }) => {
            const more = a === null || b === null ? null : getSpanDuration(b, now) - getSpanDuration(a, now)
            return (
              <tr key={key}>
                <th scope="row" style={{ paddingLeft: depth * 10 }}>
                  {name}
                </th>
                <td>{cell(a)}</td>
                <td>{cell(b)}</td>
                <td className={classes(more !== null && more > getSpanDuration(a!, now) && styles.failed)}>
                  {more === null
                    ? 'only once'
                    : more === 0
                      ? 'none'
                      : `${more > 0 ? '+' : '\u2212'}${durationText(Math.abs(more))}`}
                </td>
              </tr>
            )
          })}
      </tbody>
    </table>
  )
}
