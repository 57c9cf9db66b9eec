import type { CheckRequest, CheckResult, PlannedCheck, Verdict } from '../../contract/grade.ts'
import type { CheckListener, EngineMessage, HostMessage } from '../../contract/runtime.ts'
import { computeVerdict } from '../../checks/grade/verdict.ts'
import { CheckAssignment } from './check-assignment.ts'

/** One engine's part in the run. */
export interface Judge {
  post(message: HostMessage): void
  /** Sets whether the judge is idle. An idle one need not be watched. */
  rest(on: boolean): void
  /** Called when the judge has nothing more to report. */
  done(): void
}

const keyOf = ({ id, seed }: { id: string; seed: number }): string => `${id}@${seed}`

/**
 * One run of the checks, shared by judges in several engines. Each judge starts pytest, collects the checks, boots the
 * lab and asks for its next check. Checks are assigned only once somebody waits for the verdict, so everything else can
 * be done ahead of time. If a judge dies, the others run the checks that it was not given.
 */
export class SharedCheck {
  /**
   * The run's id in each engine. It is new each time, because an earlier run of the same checks may still be ending
   * there.
   */
  readonly id: string
  readonly request: CheckRequest
  /** Somebody has waited for the verdict from the start. */
  readonly isAwaited: boolean
  readonly #hasWorld: boolean
  readonly #judges = new Set<Judge>()
  /**
   * Judges that are asking for a check. They wait as long as others are working, because there may still be one for
   * them.
   */
  readonly #asking = new Set<Judge>()
  /** Judges that have reported a result and have not asked since, so its log may still be on its way. */
  readonly #reporting = new Set<Judge>()
  readonly #results: CheckResult[] = []
  readonly #verdict: Promise<Verdict>
  #end!: (verdict: Verdict) => void
  #planned: PlannedCheck[] | null = null
  #assignment: CheckAssignment | null = null
  #listener: CheckListener | null = null
  #joined = 0
  #error = ''
  #isOver = false

  constructor(id: string, request: CheckRequest, { hasWorld, isAwaited }: { hasWorld: boolean; isAwaited: boolean }) {
    this.isAwaited = isAwaited
    this.id = id
    this.request = request
    this.#hasWorld = hasWorld
    this.#verdict = new Promise((resolve) => {
      this.#end = resolve
    })
  }

  get hasJudges(): boolean {
    return this.#judges.size > 0
  }

  get isWorthJoining(): boolean {
    return !this.#isOver && (this.#assignment?.isWorthJoining ?? true)
  }

  get #isWhole(): boolean {
    return this.#results.length > 0 && this.#results.length === this.#planned?.length
  }

  /** Adds a judge. Messages of its engine go to the returned handlers. */
  join(judge: Judge): { message(message: EngineMessage): void; failed(reason: string): void } {
    const { request } = this
    const seeds = request.seeds.length > 0 ? request.seeds : [request.run.seed]
    const seed = seeds[this.#joined++ % seeds.length]!
    this.#judges.add(judge)
    judge.post({ type: 'check', runId: this.id, request, hasWorld: this.#hasWorld, shared: { seed } })
    return {
      message: (message) => {
        if (message.type === 'collected') this.#collected(message.planned ?? [])
        else if (message.type === 'next') this.#ask(judge, seed)
        else if (message.type === 'result') this.#result(judge, message.result)
        else if (message.type === 'log') this.#listener?.log(message.id, message.seed, message.events)
        else if (message.type === 'verdict') this.#gone(judge, message.error)
        else if (message.type === 'failed') this.#gone(judge, message.message)
      },
      failed: (reason) => this.#gone(judge, reason),
    }
  }

  /** Starts the checks, because somebody waits for the verdict. There is at least one judge by now. */
  go(listener: CheckListener): Promise<Verdict> {
    this.#listener = listener
    this.#tellPlan()
    this.#giveOut()
    return this.#verdict
  }

  /** Cancels the run. Each judge ends as soon as it asks for a check. */
  cancel(): void {
    this.#isOver = true
    this.#giveOut()
  }

  #collected(planned: PlannedCheck[]): void {
    if (this.#planned !== null) return
    this.#planned = planned
    this.#assignment = new CheckAssignment(planned, this.request.first ?? [])
    this.#tellPlan()
  }

  #tellPlan(): void {
    if (this.#planned !== null) this.#listener?.collected?.(this.#planned.length, this.#planned)
  }

  #ask(judge: Judge, seed: number): void {
    this.#assignment?.join(judge, seed)
    this.#asking.add(judge)
    this.#reporting.delete(judge)
    judge.rest(true)
    // After the last result, nothing that pytest or a newly added judge does can change the verdict.
    if (this.#isWhole && this.#reporting.size === 0) this.#finish()
    else this.#giveOut()
  }

  #giveOut(): void {
    if (this.#listener === null && !this.#isOver) return
    for (const judge of this.#asking) {
      const place = this.#isOver ? null : this.#assignment!.next(judge)
      if (place !== null || this.#isOver) this.#answer(judge, place)
    }
    // All judges are asking and no check is left.
    if (this.#asking.size === this.#judges.size) for (const judge of this.#asking) this.#answer(judge, null)
  }

  #answer(judge: Judge, place: number | null): void {
    this.#asking.delete(judge)
    judge.rest(false)
    judge.post({ type: 'next', runId: this.id, place })
  }

  #result(judge: Judge, result: CheckResult): void {
    this.#reporting.add(judge)
    this.#results.push(result)
    this.#listener?.result(result)
  }

  #gone(judge: Judge, error: string): void {
    if (!this.#judges.delete(judge)) return
    this.#asking.delete(judge)
    this.#reporting.delete(judge)
    this.#assignment?.leave(judge)
    this.#error ||= error
    judge.done()
    if (this.#judges.size === 0) this.#finish()
    else this.#giveOut()
  }

  #finish(): void {
    this.#isOver = true
    this.#giveOut()
    const places = new Map((this.#planned ?? []).map((check, place) => [keyOf(check), place]))
    const results = this.#results.toSorted((a, b) => (places.get(keyOf(a)) ?? 0) - (places.get(keyOf(b)) ?? 0))
    // A judge that died without losing a check does not affect the verdict.
    this.#end(computeVerdict(results, this.#isWhole ? '' : this.#error))
  }
}
