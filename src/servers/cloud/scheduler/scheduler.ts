import { SOURCE_HEADER } from '../../../contract/functions.ts'
import type { FunctionSchedule } from '../../../contract/function-schedule.ts'
import { nextTime, readTimes } from '../../../lab/sam/schedule-times.ts'
import { msToNs } from '../../../lib/time.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import {
  call,
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type Calls,
  type CallTimeout,
  type CompletedCall,
} from '../../http/call.ts'
import { encodeUtf8 } from '../../payload.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { randomUuid } from '../../uuid.ts'

/** `since`: when the schedules began, in Unix ms. `attempt`: counts from 1. */
interface Delivery {
  schedule: FunctionSchedule
  body: string
  attempt: number
}
interface State {
  schedules: readonly FunctionSchedule[]
  since: number
  calls: Calls<Delivery>
}
type Due = { schedule: number } | { again: Delivery } | CallTimeout

const WAIT_MS = 30_000
/**
 * Between attempts to reach a function. Source:
 * https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-rule-retry-policy.html (185 attempts in 24 hours)
 */
const [MAX_ATTEMPTS, FIRST_WAIT, MAX_WAIT_MS] = [185, 1000, 10 * 60_000]

/** EventBridge's schedules: calls functions at their times, as events for which nobody waits. */
export const scheduler: SimulatedServer<State> = {
  start(io, { schedules }) {
    if (!schedules) throw new ServerExit('there are no schedules')
    const state: State = { schedules, since: io.wall, calls: new Map() }
    schedules.forEach((_, i) => plan(io, state, i))
    return state
  },
  opened: () => {},
  data: (io, state, fd, bytes) => after(io, callAnswered(io, state.calls, fd, bytes)),
  closed: (io, state, fd) => after(io, callClosed(io, state.calls, fd)),
  connected: (io, state, fd, ok) => after(io, callConnected(io, state.calls, fd, ok)),
  timer(io, state, what) {
    const due = what as Due
    if ('late' in due) return after(io, callTimedOut(io, state.calls, due))
    if ('again' in due) return send(io, state, due.again)
    const schedule = state.schedules[due.schedule]!
    send(io, state, { schedule, body: schedule.input ?? eventOf(io, schedule), attempt: 1 })
    plan(io, state, due.schedule)
  },
  disk: () => null,
}

function plan(io: ServerIo, { schedules, since }: State, schedule: number): void {
  const { expression, start, end = Infinity } = schedules[schedule]!
  const times = readTimes(expression)!
  // A schedule that runs once ignores both dates. A rate begins at its start.
  const at =
    'at' in times
      ? nextTime(times, since, io.wall)
      : nextTime(times, start ?? since, Math.max(io.wall, (start ?? 0) - 1))
  if (at !== null && (at <= end || 'at' in times)) io.at(io.now + msToNs(at - io.wall), { schedule } satisfies Due)
}

function send(io: ServerIo, { calls }: State, delivery: Delivery): void {
  const {
    schedule: { function: name, name: schedule },
    body,
  } = delivery
  const url = `http://${name}:8080/2015-03-31/functions/${name}/invocations`
  call(
    io,
    calls,
    {
      method: 'POST',
      url,
      headers: { 'Content-Type': 'application/json', 'X-Amz-Invocation-Type': 'Event', [SOURCE_HEADER]: schedule },
      body: encodeUtf8(body),
      timeout: WAIT_MS,
    },
    delivery,
  )
}

/**
 * What the function gets is its platform's to try again. Here only a platform that cannot be reached, or that
 * throttles, is asked again.
 */
function after(io: ServerIo, ended: CompletedCall<Delivery> | null): void {
  if (!ended || ('status' in ended.outcome && ended.outcome.status < 429)) return
  const { what: delivery, outcome } = ended
  const { schedule, attempt } = delivery
  io.log(`${schedule.name} -> ${schedule.function}: ${'error' in outcome ? outcome.error : `status ${outcome.status}`}`)
  if (attempt < MAX_ATTEMPTS)
    io.at(io.now + msToNs(Math.min(MAX_WAIT_MS, FIRST_WAIT * 2 ** (attempt - 1))), {
      again: { ...delivery, attempt: attempt + 1 },
    } satisfies Due)
}

/** Source: https://docs.aws.amazon.com/lambda/latest/dg/with-eventbridge-scheduler.html */
function eventOf(io: ServerIo, { name, kind }: FunctionSchedule): string {
  const [source, resource, detail] =
    kind === 'rule'
      ? ['aws.events', `events:us-east-1:000000000000:rule/${name}`, {}]
      : ['aws.scheduler', `scheduler:us-east-1:000000000000:schedule/default/${name}`, '{}']
  return JSON.stringify({
    version: '0',
    id: randomUuid(io),
    'detail-type': 'Scheduled Event',
    source,
    account: '000000000000',
    time: isoSecond(io.wall),
    region: 'us-east-1',
    resources: [`arn:aws:${resource}`],
    detail,
  })
}
