import { MS, type Ns } from '../../lib/time.ts'
import { isExceptionChainLine, continueTraceback, opensTraceback, type Traceback } from '../../contract/traceback.ts'
import type { Exchange } from './exchanges.ts'
import type { LogEntry, LogsView } from './logs.ts'
import { firstFrom } from './binary-search.ts'

/** A server sends its error response first and prints the traceback after it. */
const AFTERWARDS: Ns = 100 * MS

/**
 * The traceback that belongs to an error response. Of those that the service printed while it worked on the request or
 * just after, this is the nearest to the response.
 */
export function findResponseTraceback(
  { to, request, response, fault }: Exchange,
  { entries }: Pick<LogsView, 'entries'>,
): LogEntry | null {
  if (response === null || response.status < 500 || fault !== null) return null
  let found = -1
  const distance = (i: number) => Math.abs(entries[i]!.t - response.sent)
  for (let i = firstFrom(entries.length, (at) => entries[at]!.t, request.t); i < entries.length; i++) {
    const entry = entries[i]!
    if (entry.t > response.sent + AFTERWARDS) break
    if (entry.traceback && entry.process === to && (found < 0 || distance(i) < distance(found))) found = i
  }
  return found < 0 ? null : endOfChain(entries, found)
}

/**
 * A message of several lines, such as PostgreSQL's, splits a chain of exceptions into several entries. Only the last of
 * them may reach the service's own code.
 */
function endOfChain(entries: readonly LogEntry[], start: number): LogEntry {
  let last = entries[start]!
  let isAnnounced = false
  for (let i = start + 1; entries[i]?.t === last.t; i++) {
    const entry = entries[i]!
    if (entry.process !== last.process) continue
    if (!entry.traceback) isAnnounced ||= isExceptionChainLine(entry.text)
    else if (isAnnounced) [last, isAnnounced] = [entry, false]
    else break
  }
  return last
}

/** The last line of a traceback: "KeyError: 'total'". In a chain, this is the last exception. */
export function extractExceptionLine(traceback: string): string {
  const [, ...lines] = traceback.split('\n')
  let state: Traceback = 'frames'
  let exception = ''
  for (const line of lines) {
    const next = continueTraceback(state, line)
    if (next === null) break
    if (next === 'named' && state === 'frames' && !opensTraceback(line)) exception = line.trim()
    state = next
  }
  return exception
}
