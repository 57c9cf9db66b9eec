import { computeVerdict } from '../../checks/grade/verdict.ts'
import { nameOfCheck } from '../../contract/check-names.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { CheckOrder, CheckRequest, CheckResult, PlannedCheck, Verdict } from '../../contract/grade.ts'
import type { CheckListener, EngineMessage } from '../../contract/runtime.ts'
import { CheckAssignment } from './check-assignment.ts'
import type { EngineFailure, Job } from './engine.ts'

/** One engine's part in the queue. */
export interface Judge {
  /** Starts pytest, and boots the lab with this seed. */
  start(request: CheckRequest, seed: number): void
  /** Answers its request for a check, with the check's index. With null, pytest ends. */
  assign(place: number | null): void
  /** Ends it, even in the middle of a check. */
  dismiss(): void
  /** Whether a dismissed judge has yet to end in the same engine, perhaps stuck in code that has been edited since. */
  isBehindAnother?(): boolean
  /** It shares the engine of the visible lab, so it is dismissed when nobody is waiting. */
  sharesLabEngine?: boolean
}

/** The result of one check on one seed. A failure has the log of its world. */
interface Report {
  result: CheckResult
  log?: LabEvent[]
}

/** The report of a running check counts once the judge asks for the next, because the log follows the result. */
type JudgeState = { kind: 'preparing' } | { kind: 'ready' } | { kind: 'running'; place: number; report?: Report }

/** A judge that has joined the queue. */
interface Member {
  readonly judge: Judge
  readonly seed: number
  state: JudgeState
}

/** Why a judge is gone: its engine has failed, or pytest has `ended` in an engine that still works. */
type JudgeFailure = EngineFailure | 'ended'

/** Somebody who waits for a verdict on all checks, or on those with these names. */
interface Waiter {
  names?: string[] | undefined
  listener: CheckListener
  /** Invites the judges that are still missing. Resolves once there is one. */
  findJudges(): Promise<unknown>
  resolve(this: void, verdict: Verdict): void
  reject(error: unknown): void
}

/**
 * [G3] [G4] The checks of one version of the files, shared by judges in several engines. Each judge starts pytest,
 * collects all checks, boots the lab and asks for its next one. The queue keeps the results, so judges may come and go,
 * and each waiter first gets what is already known.
 */
export class CheckQueue {
  /** What every judge runs. It selects no names. */
  readonly request: CheckRequest
  /** In the order in which they joined. */
  readonly #members = new Set<Member>()
  readonly #waiters = new Set<Waiter>()
  /** By the index of the check, in the order of their arrival. */
  readonly #reports = new Map<number, Report>()
  #planned: PlannedCheck[] | null = null
  #assignment: CheckAssignment | null = null
  #order: CheckOrder
  #idleJudges: number | null = null
  /** Why a judge has died while somebody was waiting. */
  #error = ''
  /** The checks that have lost a judge to a busy computer; null for the start. */
  readonly #retried = new Set<number | null>()

  constructor({ names: _names, ...request }: CheckRequest) {
    this.request = request
    this.#order = request
  }

  get judgeCount(): number {
    return this.#members.size
  }

  get needsJudge(): boolean {
    if (this.#waiters.size === 0 && this.#idleJudges === null) return false
    return this.#members.size === 0 ? !this.#isComplete() : (this.#assignment?.isWorthJoining ?? true)
  }

  /** Whether somebody waits for enough checks that a further judge would pay for its start. */
  get isWorthHelping(): boolean {
    const unfinished = [...this.#selectWanted()].filter((place) => !this.#reports.has(place))
    return unfinished.length > this.#members.size + 1
  }

  reorder(order: CheckOrder): void {
    this.#order = order
    this.#assignment?.reorder(order)
  }

  /**
   * Sets how many judges may run checks while nobody is waiting. The others stay ready. With null, they are all
   * dismissed, but the results are kept.
   */
  setIdleJudges(count: number | null): void {
    this.#idleJudges = count
    this.#advance()
  }

  /** Adds a judge. Messages of its engine go to the returned handlers. */
  join(judge: Judge): Pick<Job, 'message' | 'failed'> {
    const member: Member = { judge, seed: this.#chooseSeed(), state: { kind: 'preparing' } }
    this.#members.add(member)
    judge.start(this.request, member.seed)
    return {
      message: (message) => this.#receive(member, message),
      failed: (reason, kind) => this.#lose(member, reason, kind),
    }
  }

  /** Passes on the results so far and all later ones. Rejects if `findJudges` does, or if the listener's signal is aborted. */
  wait(asked: Pick<Waiter, 'names' | 'listener' | 'findJudges'>): Promise<Verdict> {
    return new Promise((resolve, reject) => {
      const waiter = { ...asked, resolve, reject }
      const { signal } = waiter.listener
      signal?.throwIfAborted()
      signal?.addEventListener('abort', () => {
        if (this.#waiters.delete(waiter)) waiter.reject(signal.reason)
        this.#advance()
      })
      this.#waiters.add(waiter)
      this.#tellPlan(waiter)
      for (const [place, report] of this.#reports) this.#tell(waiter, place, report)
      this.#advance()
      this.#findJudges(waiter)
    })
  }

  #receive(member: Member, message: EngineMessage): void {
    if (!this.#members.has(member)) return
    const running = member.state.kind === 'running' ? member.state : null
    if (message.type === 'collected') this.#collected(message.planned ?? [])
    else if (message.type === 'next') this.#ask(member)
    else if (message.type === 'result' && running) running.report = { result: message.result }
    else if (message.type === 'log' && running?.report) running.report.log = message.events
    else if (message.type === 'verdict') this.#lose(member, message.error, 'ended')
    else if (message.type === 'failed') this.#lose(member, message.message, 'ended')
  }

  #findJudges(waiter: Waiter): void {
    if (!this.#waiters.has(waiter)) return
    waiter.findJudges().catch((error: unknown) => {
      if (this.#members.size === 0 && this.#waiters.delete(waiter)) waiter.reject(error)
    })
  }

  /** The first judge takes the first seed, and each further one a seed that has fewer judges. */
  #chooseSeed(): number {
    const { seeds, run } = this.request
    const { firstSeed = seeds[0] ?? run.seed } = this.#order
    const count = (seed: number): number => [...this.#members].filter((one) => one.seed === seed).length
    return [firstSeed, ...seeds].sort((a, b) => count(a) - count(b))[0]!
  }

  #collected(planned: PlannedCheck[]): void {
    if (this.#planned !== null) return
    this.#planned = planned
    this.#assignment = new CheckAssignment(planned, this.#order)
    for (const waiter of this.#waiters) this.#tellPlan(waiter)
  }

  /** The indexes of the checks with these names, or of all. */
  #select(names?: string[]): number[] {
    return (this.#planned ?? []).flatMap(({ id }, place) => (!names || names.includes(nameOfCheck(id)) ? place : []))
  }

  #selectWanted(): Set<number> {
    return new Set([...this.#waiters].flatMap(({ names }) => this.#select(names)))
  }

  #isComplete(names?: string[]): boolean {
    const places = this.#select(names)
    return places.length > 0 && places.every((place) => this.#reports.has(place))
  }

  #tellPlan({ names, listener }: Waiter): void {
    if (this.#planned === null) return
    const planned = this.#select(names).map((place) => this.#planned![place]!)
    listener.collected?.(planned.length, planned, names && this.#planned)
  }

  #tell({ names, listener }: Waiter, place: number, { result, log }: Report): void {
    if (!this.#select(names).includes(place)) return
    listener.result(result)
    if (log) listener.log(result.id, result.seed, log)
  }

  #ask(member: Member): void {
    // pytest says why it has found no checks.
    if (this.#planned?.length === 0) return member.judge.assign(null)
    this.#accept(member)
    this.#assignment?.join(member, member.seed)
    member.state = { kind: 'ready' }
    this.#advance()
  }

  #accept(member: Member): void {
    if (member.state.kind !== 'running' || !member.state.report) return
    const { place, report } = member.state
    member.state = { kind: 'preparing' }
    this.#reports.set(place, report)
    for (const waiter of this.#waiters) this.#tell(waiter, place, report)
  }

  /** A check that somebody waits for is lost with its judge, because it might end the next judge too. */
  #lose(member: Member, error: string, kind: JudgeFailure): void {
    if (!this.#members.has(member)) return
    this.#accept(member)
    const place = member.state.kind === 'running' ? member.state.place : null
    const isAwaited = place === null ? this.#waiters.size > 0 : this.#selectWanted().has(place)
    const isLost = !this.#takeRetry(member.judge, place, kind) && isAwaited
    if (isLost) this.#error ||= error
    this.#idleJudges = null
    this.#remove(member, { putsBack: !isLost })
    if (isLost && this.#members.size === 0) for (const waiter of this.#waiters) this.#resolve(waiter)
    this.#advance()
    if (this.#members.size === 0) for (const waiter of this.#waiters) this.#findJudges(waiter)
  }

  /** [K32] A check is retried once if the computer was too busy, and whenever earlier files may have ended the engine. */
  #takeRetry(judge: Judge, place: number | null, kind: JudgeFailure): boolean {
    if (kind !== 'busy' || this.#retried.has(place)) return kind !== 'ended' && judge.isBehindAnother?.() === true
    this.#retried.add(place)
    return true
  }

  #remove(member: Member, { putsBack }: { putsBack: boolean }): void {
    this.#members.delete(member)
    this.#assignment?.leave(member)
    if (putsBack && member.state.kind === 'running') this.#assignment!.putBack(member.state.place)
  }

  #membersIn(kind: JudgeState['kind']): Member[] {
    return [...this.#members].filter(({ state }) => state.kind === kind)
  }

  #advance(): void {
    for (const waiter of this.#waiters) if (this.#isComplete(waiter.names)) this.#resolve(waiter)
    if (this.#waiters.size > 0) this.#serveWaiters()
    if (this.#waiters.size === 0) this.#runAhead()
  }

  /** Gives out the checks that somebody waits for. If every judge is then left without one, no more results will come. */
  #serveWaiters(): void {
    const wanted = this.#selectWanted()
    for (const member of this.#membersIn('ready')) this.#assignNext(member, (place) => wanted.has(place))
    if (this.#members.size > 0 && this.#membersIn('ready').length === this.#members.size)
      for (const waiter of this.#waiters) this.#resolve(waiter)
  }

  /** While nobody waits, dismisses the judges that are not needed, and keeps as many at work as are allowed. */
  #runAhead(): void {
    const goesOn = this.#idleJudges !== null && !this.#isComplete()
    for (const member of this.#members) {
      if (goesOn && !member.judge.sharesLabEngine) continue
      this.#remove(member, { putsBack: true })
      member.judge.dismiss()
    }
    for (const member of this.#membersIn('ready'))
      if (this.#membersIn('running').length < (this.#idleJudges ?? 0)) this.#assignNext(member)
  }

  #assignNext(member: Member, isWanted?: (place: number) => boolean): void {
    const place = this.#assignment!.next(member, isWanted)
    if (place === null) return
    member.state = { kind: 'running', place }
    member.judge.assign(place)
  }

  #resolve(waiter: Waiter): void {
    const { names, resolve } = waiter
    this.#waiters.delete(waiter)
    const results = this.#select(names).flatMap((place) => this.#reports.get(place)?.result ?? [])
    // A judge that died without losing a check does not affect the verdict.
    if (this.#isComplete(names)) return resolve(computeVerdict(results, ''))
    const isUnknown = names && this.#select(names).length === 0
    const why = isUnknown ? `no check is called ${names.join(' or ')}` : 'pytest exited before running all the checks'
    resolve(computeVerdict(results, this.#error || why))
  }
}
