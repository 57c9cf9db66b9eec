import type { DebugTarget } from '../../../contract/debug-target.ts'
import { isRead, listChanges } from './changes.ts'
import { belongsToCall, getCallStatus, type Call, type FailureContext } from './failure-context.ts'
import { getVisitedLine, isIdle, listVisits, type Visit } from './visits.ts'

/** A read that does one of these may well be wrong itself. */
const COMPUTES = /\b(sort(ed)?|reversed|order_by|group_by|limit|offset|sum|min|max|round)\(|\b(ORDER|GROUP) BY\b/

/**
 * [DB10] Where the learner's code last changed the state, if a request has only noticed that the state is wrong: at the
 * line that made the change lasting, or else at the first of the learner's lines. Undefined for any other request.
 */
export function findDamage(scene: FailureContext, read: Call): DebugTarget | undefined {
  const { sources } = scene
  const status = getCallStatus(read)
  if (!isRead(read.request) || status === 0 || status >= 500) return undefined
  const visits = listVisits(scene.observations, sources)
  const written = visits.filter((visit) => !isIdle(visit) && sources.isNew(getVisitedLine(visit)))
  const during = (calls: Call[], among: Visit[]): Visit[] =>
    among.filter(({ conn, from }) => calls.some((call) => belongsToCall(call, { conn, seq: from.seq })))
  const path = read.request.path

  for (const event of scene.log.slice(0, read.request.seq).toReversed()) {
    const write = event.kind === 'http.request' && !isRead(event) && event.request !== undefined
    const tree = write ? scene.treeOf(scene.calls.find(({ request }) => request === event)!) : []
    const handling = (among: Visit[]): Visit[] =>
      event.kind === 'bus.deliver'
        ? among.filter(
            ({ process, conn, from }) =>
              process === event.to && conn === undefined && from.seq > event.seq && from.seq <= read.request.seq,
          )
        : during(tree, among)
    const [first] = write || event.kind === 'bus.deliver' ? handling(written) : []
    if (!first) continue
    const own = during(scene.treeOf(read), written)
    const isOfSameResource = write && event.path === path
    const isPlain = !path.includes('?') && !own.some((visit) => COMPUTES.test(getVisitedLine(visit).text))
    if (own.length > 0 && !(isPlain && (isOfSameResource || scene.isStatusWanted || status === 404))) return undefined
    const changes = listChanges(scene, first.process, visits).filter(({ kind }) => kind !== 'ack')
    const visit = handling(changes.map((change) => change.visit))[0] ?? first
    const { file, line } = getVisitedLine(visit)
    return { seq: event.seq, at: { process: visit.process, file, line, t: visit.from.t } }
  }
  return undefined
}
