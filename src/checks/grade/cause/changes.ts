import type { LabEvent } from '../../../contract/events.ts'
import type { ObservedReplay } from './replay.ts'
import { getVisitedLine, isIdle, type Visit } from './visits.ts'

/** Something that a line has done for good, so that it outlasts its process. */
export type Change = { visit: Visit } & (
  | { kind: 'file'; index: number }
  | { kind: 'commit' | 'call' | 'message' | 'ack'; event: LabEvent }
)

const WRITE = /^\s*(INSERT|UPDATE|DELETE|MERGE)\b|^\s*WITH\b[^]*\b(INSERT\s+INTO|DELETE\s+FROM|SET)\b/i
/** A broker's client sends from a task of its own, and the line need not wait for that. So only its words tell. */
const HANDS_OVER = {
  message: /\.\w*(send|publish|produce|enqueue|delay|apply_async|xadd|push)\w*\(/,
  ack: /\.(\w*ack|commit|reject|process|delete_message)\w*\(/,
}

/** [G60] Ties the lasting changes of one process to the `visits` of its lines. What a library does alone is left out. */
export function listChanges({ log, observations }: ObservedReplay, process: string, all: readonly Visit[]): Change[] {
  const visits = all.filter((visit) => visit.process === process)
  const files = [...observations.entries()].flatMap(([index, one]): Change[] => {
    const visit = one.kind === 'sync' && one.process === process && visits.findLast(({ from }) => from.index < index)
    return visit && visit.to.index > index && !isIdle(visit) ? [{ kind: 'file', index, visit }] : []
  })
  const sent = listSentChanges(log, process).flatMap(({ kind, event }): Change[] => {
    const begun = visits.filter(({ from }) => from.seq <= event.seq)
    const visit =
      kind === 'message' || kind === 'ack'
        ? begun.findLast((one) => HANDS_OVER[kind].test(getVisitedLine(one).text))
        : findWaiting(begun, event)
    const isOwnCall = (): boolean => observations.some((one) => one.kind === 'call' && isSameRequest(one, event))
    return visit && (kind !== 'call' || isOwnCall()) ? [{ kind, event, visit }] : []
  })
  return [...files, ...sent].sort((a, b) => a.visit.from.index - b.visit.from.index)
}

const isSameRequest = ({ request }: { request: string }, event: LabEvent): boolean =>
  event.kind === 'http.request' && request === `${event.method} ${event.path}`

/** Of the lines that were waiting during an event, the one that waited for it has waited least. */
function findWaiting(begun: Visit[], { seq }: LabEvent): Visit | undefined {
  const waiting = begun.filter((visit) => visit.to.seq > seq && !isIdle(visit))
  const duration = ({ from, to }: Visit): number => Math.min(to.t - from.t, Number.MAX_VALUE)
  return waiting.toReversed().sort((a, b) => duration(a) - duration(b))[0]
}

/** The events at which a process's commits, writing calls, messages and acknowledgements have arrived. */
export function listSentChanges(
  log: readonly LabEvent[],
  process: string,
): { kind: Exclude<Change['kind'], 'file'>; event: LabEvent }[] {
  /** Whether each open transaction has written. */
  const transactions = new Map<string, boolean>()
  return log.flatMap((event): ReturnType<typeof listSentChanges> => {
    if (event.kind === 'db.statement' && event.client === process) {
      const session = `${event.process} ${event.session}`
      const hasWritten = transactions.get(session) || (WRITE.test(event.text) && Boolean(event.rows))
      const isEnd = /^\s*(COMMIT|END|ROLLBACK(?!\s+TO))\b/i.test(event.text)
      if (isEnd) transactions.delete(session)
      else if (transactions.has(session) || /^\s*(BEGIN|START)\b/i.test(event.text))
        transactions.set(session, hasWritten)
      const isCommitted = hasWritten && !transactions.has(session) && !event.error && !/^\s*ROLLBACK/i.test(event.text)
      return isCommitted ? [{ kind: 'commit', event }] : []
    }
    if (!('from' in event) || event.from !== process) return []
    if (event.kind === 'http.request') return isRead(event) ? [] : [{ kind: 'call', event }]
    if (event.kind === 'bus.produce') return [{ kind: 'message', event }]
    return event.kind === 'bus.ack' ? [{ kind: 'ack', event }] : []
  })
}

export const isRead = ({ method }: { method: string }): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method)
