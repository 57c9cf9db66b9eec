import { useCallback, useEffect, useRef, useState } from 'react'
import { getErrorMessage } from '../../lib/error-message.ts'

/**
 * Calls `load`, and again whenever that is another function. While it is reloaded, and if that fails, `data` stays as
 * it was.
 */
export function useLoaded<T>(load: () => Promise<T>): { data: T | undefined; problem: string; reload(): void } {
  const [state, setState] = useState<{ data: T | undefined; problem: string }>({ data: undefined, problem: '' })
  const [round, setRound] = useState(0)
  const shown = useRef({ load, round })
  useEffect(() => {
    if (shown.current.load !== load) shown.current = { load, round }
    // A busy server may respond only after the next reload has begun, every time. So only a later response outdates one.
    const show: typeof setState = (next) => {
      if (shown.current.load !== load || shown.current.round > round) return
      shown.current.round = round
      setState(next)
    }
    load().then(
      (data) => show({ data, problem: '' }),
      (error: unknown) => show(({ data }) => ({ data, problem: getErrorMessage(error) || String(error) })),
    )
  }, [load, round])
  return { ...state, reload: useCallback(() => setRound((before) => before + 1), []) }
}
