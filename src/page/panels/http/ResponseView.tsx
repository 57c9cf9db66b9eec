import { Crosshair } from 'lucide-react'
import { useLessonStores, useRun } from '../../lab/index.ts'
import { bytesText, clockText, durationText, faultName, topology } from '../../../views/reducers/index.ts'
import type { Exchange, ExchangeLookup } from '../../../views/reducers/index.ts'
import { Badge, classes, IconButton, Mark } from '../../design/index.ts'
import { useMoment, useView } from '../../workbench/time/moment.ts'
import { LongText } from '../parts/LongText.tsx'
import { Calls } from './Calls.tsx'
import { CrashNote, ExceptionNote } from './ExceptionNote.tsx'
import { headersText } from './headers.ts'
import { HeldNote } from './HeldNote.tsx'
import { getOutcomeMeaning, getRequestOutcome, outcomeText, type SentRequest } from './history.ts'
import { prettyPrintJson } from './pretty-json.ts'
import { fatalExit, whyRefused } from './why-refused.ts'
import styles from './Responses.module.css'
import { DebugButton } from '../parts/DebugButton.tsx'

/** Headers that tell the caller what to do next. They are shown beside the body, and the others on request. */
const TELLING = /^(location|etag|retry-after|www-authenticate|allow|link|deprecation|sunset|x-request-id)$/i

/** The response to a request: status, time, body, headers, and the calls that were made for it. */
export function ResponseView({
  sent,
  exchanges,
  caption,
}: {
  sent: SentRequest
  exchanges: ExchangeLookup
  /** Says which request this is, if the row above does not. */
  caption: string
}) {
  const { ui, kind } = useLessonStores()
  const { now, live, past, source, events } = useMoment()
  const isPaused = useRun((run) => run.status === 'paused')
  const outcome = getRequestOutcome(sent, exchanges)
  const meaning = getOutcomeMeaning(outcome)
  const isWaiting = outcome.kind === 'waiting'
  const exchange = isWaiting ? exchanges.byCommand.get(sent.id) : outcome.exchange
  const response = exchange?.response
  return (
    <section className={styles.response} aria-label="Response">
      <header className={styles.status}>
        <h3
          className={classes(meaning !== null && styles[meaning])}
          data-testid={isWaiting ? undefined : 'response-status'}
        >
          {meaning !== null && <Mark meaning={meaning} size={10} />}
          {isWaiting ? 'Waiting for a response' : outcomeText(outcome)}
        </h3>
        <span>
          {isWaiting ? `${durationText(Math.max(0, now - sent.t))} so far` : durationText(outcome.took)}
          {response && ` \u00b7 ${bytesText(response.body.size)}`}
          {caption !== '' && ` \u00b7 ${caption}`}
        </span>
        {past && source.kind === 'run' && <Badge>In the past, at {clockText(now)}</Badge>}
        {exchange && <DebugButton seq={sent.seq} isQuiet />}
        <IconButton
          size="sm"
          label="Go to this moment"
          onPress={() => ui.getState().select(exchange?.endSeq ?? sent.seq, exchange?.ended ?? sent.t)}
        >
          <Crosshair aria-hidden />
        </IconButton>
      </header>
      {isWaiting && live && isPaused && <p>The lab is paused. Resume it on the time bar.</p>}
      {outcome.kind === 'failed' && <WhyRefused sent={sent} error={outcome.error} took={outcome.took} />}
      {/* In a sitting, the fault is what the learner has to find. */}
      {outcome.kind !== 'answered' && kind !== 'sitting' && <HeldNote sent={sent} outcome={outcome} />}
      {exchange?.fault != null && (
        <p className={styles.byFault}>
          <Mark meaning="injected" /> This response comes from {faultName(exchange.fault)}, not from {exchange.to}.
        </p>
      )}
      {exchange && outcome.kind === 'answered' && outcome.status >= 500 && (
        <ExceptionNote exchange={exchange} log={events} isLinked />
      )}
      {response && <Content response={response} />}
      {exchange && <Calls exchange={exchange} exchanges={exchanges} />}
    </section>
  )
}

function Content({ response: { body, headers } }: { response: NonNullable<Exchange['response']> }) {
  const telling = headers.filter(([name]) => TELLING.test(name))
  return (
    <>
      {telling.length > 0 && <p className={styles.telling}>{headersText(telling)}</p>}
      {body.text === '' ? (
        <p className={styles.note}>The response has no body.</p>
      ) : (
        <div data-testid="response-body">
          <LongText className={styles.body} label="Body" name="body.txt" text={prettyPrintJson(body.text)} />
        </div>
      )}
      {body.size > body.text.length * 4 && (
        <p className={styles.note}>Only the first 16 KiB are shown here. The caller received all of it.</p>
      )}
      <details className={styles.fold}>
        <summary>
          Response headers <span>{headers.length}</span>
        </summary>
        <pre className={styles.body}>{headersText(headers)}</pre>
      </details>
    </>
  )
}

function WhyRefused({ sent, error, took }: { sent: SentRequest; error: string; took: number }) {
  const moment = useMoment()
  const { processes, owners } = useView(topology, moment)
  const exit = fatalExit(sent, took, processes.values(), moment.events)
  if (exit) return <CrashNote exit={exit} log={moment.events} />
  // A Service's own refusal says that it has no endpoints, and no single pod explains it.
  const why = whyRefused(
    sent,
    error,
    [...processes.values()].filter(({ name }) => !owners.has(name)),
  )
  return why === '' ? null : <p>{why}</p>
}
