import type { EventOf, LabEvent } from '../../../contract/events.ts'
import { extractExceptionLine, logs, findResponseTraceback } from '../../../views/reducers/index.ts'
import type { Exchange, LogEntry } from '../../../views/reducers/index.ts'
import { useLessonStores } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { wholeView } from '../../workbench/time/moment.ts'
import type { LineOrigin } from '../../lab/stores/follow-line.ts'
import { PlaceLink } from '../parts/TextWithLinks.tsx'
import { useCodeReferences, type CodeReference } from '../parts/code-references.ts'
import styles from './Responses.module.css'

/** Names the exception that caused an error response, and the line that raised it. `isLinked`: to the logs. */
export function ExceptionNote({
  exchange,
  log,
  isLinked = false,
}: {
  exchange: Exchange
  log: readonly LabEvent[]
  isLinked?: boolean
}) {
  const traceback = findResponseTraceback(exchange, wholeView(logs, log))
  return traceback && <Raised traceback={traceback} log={log} what="raised an exception" isLinked={isLinked} />
}

/** [U49] The exception with which a process has ended, or why the lab has ended it. */
export function CrashNote({ exit, log }: { exit: EventOf<'process.exit'>; log: readonly LabEvent[] }) {
  const places = useCodeReferences()
  const { process, t, detail } = exit
  const problem = log.findLast((event) => event.kind === 'problem' && event.process === process && event.t === t)
  const traceback = wholeView(logs, log).entries.findLast(
    (one) => one.traceback && one.process === process && one.t === t,
  )
  if (problem?.kind !== 'problem')
    return traceback ? (
      <Raised traceback={traceback} log={log} what="crashed" isLinked />
    ) : (
      <Note process={process} what="crashed" text={detail || `exit code ${exit.code}`} isLinked />
    )
  const [place] = problem.file === undefined ? [] : places(`File "${problem.file}", line ${problem.line}`, process)
  const text =
    exit.cause === 'error' && traceback && problem.code !== 'import-error'
      ? extractExceptionLine(traceback.text)
      : problem.message
  return (
    <Note
      process={process}
      what={exit.cause === 'limit' ? 'was ended' : 'crashed'}
      place={place && { ...place, origin: { log, seq: problem.seq } }}
      text={text}
      entry={traceback?.seq}
      isLinked
    />
  )
}

function Raised({
  traceback: { process, text, seq },
  log,
  ...rest
}: {
  traceback: LogEntry
  log: readonly LabEvent[]
  what: string
  isLinked: boolean
}) {
  const place = useCodeReferences()(text, process).at(-1)
  return (
    <Note
      process={process}
      place={place && { ...place, origin: { log, seq } }}
      text={extractExceptionLine(text)}
      entry={seq}
      {...rest}
    />
  )
}

interface NoteProps {
  process: string
  what: string
  place?: (CodeReference & { origin: LineOrigin }) | undefined
  text: string
  /** `seq` of the traceback. */
  entry?: number | undefined
  isLinked: boolean
}

function Note({ process, what, place, text, entry, isLinked }: NoteProps) {
  const { ui } = useLessonStores()
  return (
    <div className={styles.raised}>
      <p>
        {process} {what}
        {place && (
          <>
            {' '}
            in{' '}
            <PlaceLink place={place} origin={place.origin}>
              {place.path}, line {place.line}
            </PlaceLink>
          </>
        )}
        :
      </p>
      {isLinked && (
        <Button size="sm" variant="quiet" onPress={() => ui.getState().showLogs(process, entry)}>
          Open the logs
        </Button>
      )}
      <code>{text}</code>
    </div>
  )
}
