import { useLessonStores } from '../../../stores/index.ts'
import { exceptionIn, logs, tracebackOf, type Exchange } from '../../../../views/reducers/index.ts'
import { Button } from '../../design/index.ts'
import { useMoment, useWholeView } from '../shared-state/moment.ts'
import { PlaceLink } from '../parts/TextWithLinks.tsx'
import { usePlaces } from '../parts/code-references.ts'
import styles from './Responses.module.css'

/** Names the exception that caused an error response, and the line that raised it. */
export function ExceptionNote({ exchange }: { exchange: Exchange }) {
  const { ui } = useLessonStores()
  const places = usePlaces()
  const traceback = tracebackOf(exchange, useWholeView(logs, useMoment()))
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
      <Button size="sm" variant="quiet" onPress={() => ui.getState().showLogs(process)}>
        Open the logs
      </Button>
      <code>{exceptionIn(text)}</code>
    </div>
  )
}
