import { useLayoutEffect, useRef } from 'react'
import { durationText, exchanges, exchangesAt, numberText } from '../../../views/reducers/index.ts'
import { Mark } from '../../design/index.ts'
import { LongText } from '../parts/LongText.tsx'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { summariseBurst, type BurstSummary } from './burst.ts'
import { headersText } from './headers.ts'
import type { SentRequest } from './history.ts'
import { prettyPrintJson } from './pretty-json.ts'
import { ResponseView } from './ResponseView.tsx'
import { SentList } from './SentList.tsx'
import { splitRequestUrl } from './shown-request.ts'
import styles from './Responses.module.css'

/** The response to the request in view and, where there is room or the learner asks for it, the history beside it. */
export function Responses({
  sent,
  burst,
  chosen,
  isEditing,
  showsHistory,
  onChoose,
}: {
  sent: readonly SentRequest[]
  burst: readonly SentRequest[]
  /** The request of the burst to show. By default it is the first with the worst outcome. */
  chosen: SentRequest | undefined
  /** The form is open, and may hold another request. */
  isEditing: boolean
  showsHistory: boolean
  onChoose(request: SentRequest): void
}) {
  const moment = useMoment()
  const state = exchangesAt(useWholeView(exchanges, moment), moment.count)
  const summary = summariseBurst(burst, state)
  const shown = chosen ?? summary.tallies[0]!.requests[0]!
  const { method, url, headers, body } = shown.request
  const place = burst.length > 1 ? `request ${burst.indexOf(shown) + 1} of ${burst.length}` : ''
  const main = useRef<HTMLDivElement>(null)
  const scrolledFor = useRef('')
  const first = burst[0]!.id
  useLayoutEffect(() => {
    if (scrolledFor.current !== first) main.current!.scrollTop = 0
    scrolledFor.current = first
  }, [first])
  return (
    <div className={styles.responses} data-history={showsHistory || undefined}>
      <div ref={main} className={styles.main}>
        {burst.length > 1 && <Burst summary={summary} shown={shown} onChoose={onChoose} />}
        <ResponseView
          sent={shown}
          exchanges={state}
          caption={isEditing ? `response to ${method} ${splitRequestUrl(url).path}` : place}
        />
        {(headers.length > 0 || body !== '') && (
          <details className={styles.fold}>
            <summary>Request as sent</summary>
            <LongText
              className={styles.body}
              name="request.txt"
              text={[`${method} ${url}`, headersText(headers), body && `\n${prettyPrintJson(body)}`]
                .filter(Boolean)
                .join('\n')}
            />
          </details>
        )}
      </div>
      <SentList sent={sent} shown={shown} exchanges={state} onChoose={onChoose} />
    </div>
  )
}

/** Counts the outcomes of a burst. Each count leads to the first request with that outcome. */
function Burst({
  summary: { tallies, durations },
  shown,
  onChoose,
}: {
  summary: BurstSummary
  shown: SentRequest
  onChoose(request: SentRequest): void
}) {
  const [fastest, slowest] = [durations[0], durations.at(-1)]
  return (
    <div className={styles.burst} role="group" aria-label="Outcomes of the burst">
      {tallies.map(({ text, meaning, requests }) => (
        <button key={text} type="button" aria-current={requests.includes(shown)} onClick={() => onChoose(requests[0]!)}>
          {meaning !== null && <Mark meaning={meaning} />}
          {numberText(requests.length)} {'\u00d7'} {text}
        </button>
      ))}
      {fastest !== undefined && (
        <span>
          fastest {durationText(fastest)}, slowest {durationText(slowest!)}
        </span>
      )}
    </div>
  )
}
