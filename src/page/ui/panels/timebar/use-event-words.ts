import { useEffect, useState } from 'react'

type EventWords = typeof import('./nearby-events.ts')

let loaded: EventWords | null = null

/** [U18] The descriptions of events, which load once there is a run. The time bar works without them. */
export function useEventWords(isNeeded: boolean): EventWords | null {
  const [words, setWords] = useState(loaded)
  useEffect(() => {
    if (!isNeeded) return
    import('./nearby-events.ts').then(
      (module) => setWords((loaded = module)),
      () => {},
    )
  }, [isNeeded])
  return words
}
