import { useEffect, useRef } from 'react'
import { useLessonStores, useRun } from '../../../lab/index.ts'
import { closableToast } from '../../../design/index.ts'
import { useServiceFailures } from '../../../editor/use-service-failures.ts'
import { showFailure } from './show-failure.ts'
import { NOTICES_ATTRIBUTE } from './Notices.tsx'

/**
 * Reports why a service has stopped if the notice above the code is out of view. The toast stays until the service
 * starts again.
 */
export function ServiceFailureToasts() {
  const failures = useServiceFailures()
  const runId = useRun((run) => run.runId)
  const stores = useLessonStores()
  const told = useRef({ runId, seq: -1 })
  const shown = useRef(new Map<string, () => void>())
  useEffect(() => {
    if (told.current.runId !== runId) told.current = { runId, seq: -1 }
    for (const [process, close] of shown.current) {
      if (failures.some((failure) => failure.process === process)) continue
      close()
      shown.current.delete(process)
    }
    for (const { process, seq, what, message, place } of failures) {
      if (seq <= told.current.seq) continue
      told.current.seq = seq
      if (document.querySelector(`[${NOTICES_ATTRIBUTE}]`)?.checkVisibility() === true) continue
      shown.current.get(process)?.()
      shown.current.set(
        process,
        closableToast(
          `${process} ${what}: ${firstSentence(message)}`,
          'failed',
          place === null
            ? undefined
            : {
                title: `Show line ${place.line}`,
                run: () => showFailure(stores, seq, place),
              },
        ),
      )
    }
  }, [failures, runId, stores])
  return null
}

const firstSentence = (text: string) => /^.*?[.:](?=\s|$)/s.exec(text)?.[0].replace(/:$/, '.') ?? text
