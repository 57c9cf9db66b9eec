import type { ReactNode } from 'react'
import type { LabEvent } from '../../../../contract/events.ts'
import { exceptionIn, logs, tracebackOf, type Exchange } from '../../../../views/reducers/index.ts'
import { wholeView } from '../../workbench/time/moment.ts'
import { PlaceLink } from '../parts/TextWithLinks.tsx'
import { usePlaces } from '../parts/code-references.ts'
import styles from './Responses.module.css'

/** Names the exception that caused an error response, and the line that raised it. */
export function ExceptionNote({
  exchange,
  log,
  children,
}: {
  exchange: Exchange
  log: readonly LabEvent[]
  children?: ReactNode
}) {
  const places = usePlaces()
  const traceback = tracebackOf(exchange, wholeView(logs, log))
  if (traceback === null) return null
  const { process, text } = traceback
  const place = places(text, process).at(-1)
  return (
    <div className={styles.raised}>
      <p>
        {process} raised an exception
        {place && (
          <>
            {' '}
            in{' '}
            <PlaceLink place={place}>
              {place.path}, line {place.line}
            </PlaceLink>
          </>
        )}
        :
      </p>
      {children}
      <code>{exceptionIn(text)}</code>
    </div>
  )
}
