import { useEffect, useState } from 'react'
import { selectTextFiles } from '../../../contract/files.ts'
import { useWorkspace } from '../../lab/index.ts'
import type { Query, SearchResult } from './find-in-files.ts'

/** How long (ms) typing has to pause before a search starts. */
const PAUSE_MS = 150
const LIMIT_MS = 3000
const TOO_SLOW = `The search was stopped after ${LIMIT_MS / 1000} s. Simplify the pattern: nested repeats such as (a+)+ are slow.`
const NOT_LOADED = 'The search did not load. Check your connection, and type again.'

/**
 * Searches the workspace whenever the query or a file changes. Each search has its own worker, because ending the
 * worker is the only way to stop a regular expression. Returns null while there is nothing to show.
 */
export function useSearch(query: Query): SearchResult | null {
  const files = useWorkspace((workspace) => workspace.files)
  const [result, setResult] = useState<SearchResult | null>(null)
  useEffect(() => {
    if (query.text === '') return setResult(null)
    let worker: Worker | undefined
    const stop = () => {
      clearTimeout(timer)
      worker?.terminate()
    }
    const finish = (found: SearchResult) => {
      stop()
      setResult(found)
    }
    let timer = setTimeout(() => {
      worker = new Worker(new URL('./search.worker.ts', import.meta.url), { type: 'module', name: 'search' })
      worker.onerror = () => finish({ error: NOT_LOADED })
      worker.onmessage = ({ data }: MessageEvent<SearchResult | 'started'>) => {
        if (data === 'started') timer = setTimeout(() => finish({ error: TOO_SLOW }), LIMIT_MS)
        else finish(data)
      }
      worker.postMessage({ texts: selectTextFiles(files), query })
    }, PAUSE_MS)
    return stop
  }, [files, query])
  return result
}
