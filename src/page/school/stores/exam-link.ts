import type { TimedCommand } from '../../../contract/commands.ts'
import { HEADROOM_MINUTES } from '../../../contract/school-exams.ts'
import type { DealtSitting, SittingUpdate, Receipt } from '../../../contract/school-exams.ts'
import { MINUTE, type Plan } from '../../../course/sitting/plan.ts'
import { plural } from '../../../lib/plural.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import type { Session } from '../../sittings/stores/session.ts'
import { SchoolError } from '../../shared/stores/school/client.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** In ms: how often the link looks for something to send, and the longest that it says nothing. */
const TICK = 500
const HEARTBEAT = 5000
/** The ms after which a request without a response is sent again. */
const PATIENCE = 20_000
/** The characters of actions in one request. The school accepts 2 MiB, and a character has up to three bytes. */
const BATCH = 500_000
/** A lab that is this far behind the school's clock skips ahead. */
const BEHIND: Ns = 30 * SECOND

const OFFLINE =
  'The school cannot be reached. Keep working: once the connection is back, your actions will be sent and the exam’s new emails will arrive.'

interface ExamLink {
  device: string
  dealt: DealtSitting
  send(news: SittingUpdate): Promise<Receipt>
  /** The sitting is over, or the school has refused it for this reason. Nothing more is sent. */
  onEnd(refusal: SchoolError | null): void
  /** The lab now runs to a later limit. */
  onLonger(): void
  /** There is more time, but this lab cannot use it: the sitting has to be opened again. Nothing more is sent. */
  onRestart(): void
}

export const extraTimeNotice = (more: Ns): string =>
  `Your instructor has given you ${plural(Math.round(more / MINUTE), 'more minute')}.`

/** Puts the mails that the school has dealt into a plan. */
export function addMailsToPlan({ tasks }: Plan, { mails }: Receipt): void {
  for (const [i, mail] of mails.entries()) tasks[i]!.mail = mail
}

/**
 * [SC33] Tells the school what happens in a sitting, and keeps the lab to the school's clock. The sitting's own record
 * is the queue, so whatever is not acknowledged survives a reload. Returns a function that stops.
 */
export function linkToSchool(
  session: Session,
  { device, dealt, send, onEnd, onLonger, onRestart }: ExamLink,
  { timers, now: wall }: Pick<BasePorts, 'timers' | 'now'>,
): () => void {
  const { store } = session
  const { plan, record: opened } = store.getState()
  let acknowledged: readonly TimedCommand[] = dealt.commands
  let mails = dealt.mails.length
  let reached: Ns = 0
  /** When the last request ended, by the wall clock. */
  let lastSent = -Infinity
  let isSending = false
  let isOffline = false
  let isStopped = false
  let cancel = (): void => {}

  function news(): SittingUpdate {
    const { record, goal } = store.getState()
    const { handedIn, commands: all, report } = record
    const lab = session.run.store.getState().clock.now
    reached = Math.max(reached, Math.min(lab, handedIn ?? lab), all.at(-1)?.t ?? 0)
    const differs = acknowledged.findIndex(({ t }, i) => t !== all[i]?.t)
    const from = differs < 0 ? acknowledged.length : differs
    const commands = batchOf(all.slice(from))
    const next = all[from + commands.length]
    // A command may have been on its way into the lab when the candidate handed in.
    const isHandedIn = handedIn !== null && !next && (opened.handedIn !== null || lab > handedIn + SECOND)
    const now = next?.t ?? (isHandedIn ? Math.max(reached, handedIn) : reached)
    const times = { now, goal: Math.max(reached, goal), paused: session.paused, limit: plan.limit }
    return { device, from, commands, ...times, report, isHandedIn }
  }

  /** [Z23] By time, because a hidden tab's timers may fire only once a minute. The clock may have been set back. */
  const isHeartbeatDue = (): boolean => Math.abs(wall() - lastSent) >= HEARTBEAT

  function isDue({ from, commands, now, isHandedIn }: SittingUpdate): boolean {
    if (isHeartbeatDue()) return true
    const hasMail = now >= (plan.tasks[mails]?.begins ?? Infinity)
    return !isOffline && (commands.length > 0 || from < acknowledged.length || isHandedIn || hasMail)
  }

  async function exchange(told: SittingUpdate): Promise<void> {
    const sent = store.getState().record.commands.slice(0, told.from + told.commands.length)
    const outcome = await new Promise<Receipt | SchoolError>((resolve) => {
      cancel = timers.after(PATIENCE, () => resolve(new SchoolError(OFFLINE, 0)))
      send(told).then(resolve, (error) => resolve(error instanceof SchoolError ? error : new SchoolError(OFFLINE, 0)))
    })
    cancel()
    if (isStopped) return
    lastSent = wall()
    const wasOffline = isOffline
    isOffline = outcome instanceof SchoolError
    if (outcome instanceof SchoolError) {
      if ([404, 409, 413, 422].includes(outcome.status)) return finish(outcome)
      return wasOffline ? undefined : store.setState({ notice: OFFLINE })
    }
    if (outcome.isOver) return finish(null)
    if (store.getState().notice === OFFLINE) store.setState({ notice: '' })
    acknowledged = sent
    mails = outcome.mails.length
    addMailsToPlan(plan, outcome)
    if (outcome.limit > plan.limit) lengthen(outcome.limit)
    if (!isStopped && outcome.clock - Math.max(told.now, told.goal) > BEHIND) session.catchUp(outcome.clock)
  }

  /** [SC37] A lab that has run out of time has gone on by itself, and cannot go back. */
  function lengthen(limit: Ns): void {
    const { handedIn } = store.getState().record
    if (handedIn === plan.limit || limit > dealt.paper.limit + HEADROOM_MINUTES * MINUTE) {
      isStopped = true
      return onRestart()
    }
    const more = limit - plan.limit
    plan.limit = limit
    onLonger()
    if (handedIn === null) store.setState({ notice: extraTimeNotice(more) })
  }

  function finish(refusal: SchoolError | null): void {
    isStopped = true
    onEnd(refusal)
  }

  async function tick(): Promise<void> {
    cancel()
    const told = store.getState().phase === 'elsewhere' ? null : news()
    isSending = true
    if (told && isDue(told)) await exchange(told)
    isSending = false
    if (!isStopped) cancel = timers.after(TICK, () => void tick())
  }

  cancel = timers.after(TICK, () => void tick())
  // The browser does not slow the lab's news down, and they change the store every second.
  const unsubscribe = store.subscribe(({ now }, before) => {
    if (now !== before.now && !isSending && !isStopped && isHeartbeatDue()) void tick()
  })
  return () => {
    unsubscribe()
    isStopped = true
    cancel()
  }
}

/** The first commands that fit into a request; at least one. */
function batchOf(commands: readonly TimedCommand[]): TimedCommand[] {
  let size = 0
  const over = commands.findIndex((one) => (size += JSON.stringify(one).length) > BATCH)
  return commands.slice(0, over < 0 ? undefined : Math.max(1, over))
}
