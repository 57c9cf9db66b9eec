import type { EventOf, LabEvent } from '../../contract/events.ts'
import { ofKind } from './trial-runner.ts'

type Produce = EventOf<'bus.produce'>

/** A message that asks for work, and its first delivery. */
export interface Job {
  produce: Produce
  delivery: EventOf<'bus.deliver'>
  kind: 'celery' | 'rq' | 'message'
  /** What stays the same when it is queued again. */
  id: string
  /** For people: "the task send_email". */
  name: string
}

/** What Celery and RQ tell themselves: heartbeats, remote control and results. */
export const isHousekeeping = (event: Produce | EventOf<'bus.deliver'>): boolean =>
  /celeryev|pidbox|^celery-task-meta-|^rq:(?!queue:)/.test(event.channel)

/** Publish and subscribe without a queue promises no delivery, so nobody is to blame for a loss. */
const isKept = ({ system, queues, offset }: Produce): boolean =>
  system === 'redis' || system === 'nats' ? offset !== undefined || (queues?.length ?? 0) > 0 : true

/** The messages among these events that a broker has kept until a consumer took them. */
export function extractJobs(events: readonly LabEvent[]): Job[] {
  const deliveries = ofKind(events, 'bus.deliver')
  return ofKind(events, 'bus.produce').flatMap((produce) => {
    const delivery = deliveries.find(
      ({ process, message }) => process === produce.process && message === produce.message,
    )
    const isResult = /^\{"task_id": "[^"]+", "status"/.test(produce.body.text)
    if (!delivery || isHousekeeping(produce) || isResult || !isKept(produce)) return []
    return [{ produce, delivery, ...identify(produce) }]
  })
}

/** docs.celeryq.dev/en/stable/internals/protocol.html. On Redis, the headers are part of the body. */
function identify({ headers, body: { text }, channel, routing }: Produce): Pick<Job, 'kind' | 'id' | 'name'> {
  const header = (name: string): string | undefined =>
    headers.find(([key]) => key === name)?.[1] ?? new RegExp(`"headers": \\{.*?"${name}": "([^"]+)"`).exec(text)?.[1]
  const [task, id] = [header('task'), header('id')]
  if (task && id) return { kind: 'celery', id, name: `the task ${task}` }
  if (channel.startsWith('rq:queue:')) return { kind: 'rq', id: text, name: 'a job' }
  return { kind: 'message', id: text, name: `a message on ${channel || routing}` }
}

/** In the result that Celery or RQ stores. */
export const SUCCESSFUL_RESULT = /"status": "SUCCESS"|"type":"1"/

/** The event by which Celery or RQ reports that a job has succeeded: a line of its log, or the stored result. */
export function findJobSuccess({ id, kind }: Job, events: readonly LabEvent[]): LabEvent | undefined {
  if (kind === 'message') return undefined
  return events.find((event) => {
    if (event.kind === 'stdout' || event.kind === 'stderr')
      return event.text.includes(`[${id}] succeeded`) || event.text.includes(`Job OK (${id})`)
    if (event.kind !== 'bus.produce' || !(event.channel + event.body.text).includes(id)) return false
    return SUCCESSFUL_RESULT.test(event.body.text)
  })
}

/** The dotted name of a job's function: Celery's name for the task, or what RQ prints when it begins. */
export function findJobFunction({ id, kind, name }: Job, events: readonly LabEvent[]): string | undefined {
  if (kind !== 'rq') return kind === 'celery' ? name.split(' ').at(-1) : undefined
  const line = ofKind(events, 'stdout', 'stderr').find(({ text }) => text.includes(id))
  return /([\w.]+)\(/.exec(line?.text ?? '')?.[1]
}
