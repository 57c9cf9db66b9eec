import { useEffect, useRef } from 'react'
import { useViewedLog } from '../../lab/index.ts'
import { traces } from '../../../views/reducers/index.ts'
import { whenIdle } from '../../shared/idle.ts'
import { foldAhead } from '../../workbench/time/moment.ts'

/** The number of events that can be read in a few ms. */
const PIECE = 1000

/**
 * Reads the log for the traces while the browser is idle, so that their panel opens at once, however long the log is.
 */
export default function FoldAhead() {
  const { events, version } = useViewedLog()
  const cancel = useRef<(() => void) | null>(null)
  useEffect(() => {
    const go = () => {
      cancel.current = whenIdle(() => {
        cancel.current = null
        if (foldAhead(traces, events, PIECE)) go()
      }, 1000)
    }
    if (cancel.current === null) go()
  }, [events, version])
  // Stop when another log is shown. It is read separately.
  useEffect(
    () => () => {
      cancel.current?.()
      cancel.current = null
    },
    [events],
  )
  return null
}
