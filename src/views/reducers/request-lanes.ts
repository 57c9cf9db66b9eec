import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import type { Load } from './timeline-view.ts'

/** The number of lanes. Further requests share the last one. */
export const LANES = 64

export function applyLoadEvent(load: Load, event: LabEvent): void {
  switch (event.kind) {
    case 'command':
      if (event.command.type === 'http') begin(load, event.command.request.id, event.t)
      return
    case 'http.request':
      arrive(load, event)
      return takeUp(load, event.exchange, event.to)
    case 'http.response':
    case 'http.failed':
      finish(load, event.exchange, event.t)
      return end(
        load,
        load.waiting.has(event.exchange) ? event.exchange : event.request,
        event.t,
        event.kind === 'http.failed' || event.status >= 500,
      )
    case 'client.failed':
      return end(load, event.request, event.t, true)
  }
}

function arrive(load: Load, { request, exchange, from, sent }: EventOf<'http.request'>): void {
  const index = request === undefined ? undefined : load.waiting.get(request)
  if (request !== undefined && index !== undefined) {
    load.waiting.delete(request)
    load.waiting.set(exchange, index)
  } else if (!wasBusy(load, from, sent)) begin(load, exchange, sent)
}

function begin(load: Load, key: string | number, from: Ns): void {
  const free = load.freeFrom.findIndex((t) => t <= from)
  const lane = free >= 0 ? free : Math.min(load.freeFrom.length, LANES - 1)
  load.freeFrom[lane] = Infinity
  load.waiting.set(key, load.from.length)
  load.from.push(from)
  load.to.push(Infinity)
  load.lane.push(lane)
  load.failed.push(false)
}

function end(load: Load, key: string | number | undefined, t: Ns, failed: boolean): void {
  const index = key === undefined ? undefined : load.waiting.get(key)
  if (key === undefined || index === undefined) return
  load.waiting.delete(key)
  load.to[index] = t
  load.failed[index] = failed
  load.freeFrom[load.lane[index]!] = t
}

const wasBusy = ({ busy }: Load, process: string, at: Ns): boolean => {
  const work = busy.get(process)
  return work !== undefined && (work.count > 0 || work.endedAt >= at)
}

function takeUp({ worker, busy }: Load, exchange: number, process: string): void {
  worker.set(exchange, process)
  const work = busy.get(process)
  if (work) work.count++
  else busy.set(process, { count: 1, endedAt: -1 })
}

function finish({ worker, busy }: Load, exchange: number, t: Ns): void {
  const work = busy.get(worker.get(exchange) ?? '')
  worker.delete(exchange)
  if (!work) return
  work.count--
  work.endedAt = t
}
