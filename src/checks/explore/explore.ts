import { msToNs, type Ns } from '../../lib/time.ts'
import type { Checkpoint, World } from '../../kernel/index.ts'
import { runBranch } from './branch.ts'
import { getViolationSignature, type Violation } from '../scenario/violation.ts'
import { listDecisionPoints, type Deviation } from './decisions.ts'
import { computeStateDigest } from './state-digest.ts'
import { StartPoint, type ExploreDeps } from './start-point.ts'
import type { Schedule } from '../scenario/schedule.ts'
import { findViolations, recordBaseline, digestRunHistory, type Baseline } from '../scenario/baseline.ts'
import { nothingSucceeded, computeReach } from '../scenario/reach.ts'
import { Trace, type Entry } from './causal-trace.ts'

export interface ExploreBounds {
  within: Ns
  /** The maximum number of crashes and of reorderings in one branch. */
  crashes: number
  reorders: number
  /** The interval (ns) at which crashed services are restarted. */
  restartEvery: Ns
  /** The maximum number of branches. */
  most: number
  /** Ends with the first failing branch. */
  first: boolean
  /** A further checkpoint is taken if several branches would otherwise each repeat more steps than this. */
  markAfter: number
  /** This explorer's part of the work: every `of`-th subtree, beginning with the `part`-th. */
  part: number
  of: number
}

/** The coverage so far. `pruned` branches cannot differ from those that have run; `left` ones were not reached. */
export interface Coverage {
  run: number
  pruned: { commuting: number; silent: number; seen: number }
  left: number
  wallMs: number
}

export interface FailingBranch {
  deviations: Deviation[]
  broken: Violation[]
  schedule: Schedule
}
export interface ExploreResult {
  coverage: Coverage
  failing: FailingBranch[]
  base: { events: number; from: Ns; hash: string }
  problem: string | null
}

export type FailingBranchListener = (failing: FailingBranch, coverage: Coverage) => void

interface Todo {
  deviations: Deviation[]
}

/** A moment within a branch: its deviations so far, and what had happened by then. */
interface Mark {
  deviations: Deviation[]
  position: number
  checkpoint: Checkpoint
  entries: Entry[]
}

/** A checkpoint is worth its cost if at least this many branches follow. */
const WORTH = 3

/**
 * Tries everything that could happen differently from one moment on: each service killed at each of its scheduling
 * points, and each pair of messages in the other order. Breadth first, so that the first failing branch has the fewest
 * deviations.
 */
export async function explore(
  deps: ExploreDeps,
  bounds: ExploreBounds,
  tell: FailingBranchListener = () => {},
  alive: () => Promise<void> = async () => {},
): Promise<ExploreResult> {
  const explorer = new Explorer(deps, bounds, tell)
  try {
    return await explorer.run(alive)
  } finally {
    explorer.dispose()
  }
}

class Explorer {
  readonly #deps: ExploreDeps
  readonly #bounds: ExploreBounds
  readonly #tell: FailingBranchListener
  readonly #start: StartPoint
  /** Digest of each state that was reached, with the number of crashes and reorderings still allowed there. */
  readonly #seen = new Map<string, { crashes: number; reorders: number }[]>()
  readonly #failing: FailingBranch[] = []
  readonly #coverage: Coverage = { run: 0, pruned: { commuting: 0, silent: 0, seen: 0 }, left: 0, wallMs: 0 }
  #baseline: Baseline | null = null
  #mark: Mark | null = null
  #isStopped = false

  constructor(deps: ExploreDeps, bounds: ExploreBounds, tell: FailingBranchListener) {
    this.#deps = deps
    this.#bounds = bounds
    this.#tell = tell
    this.#start = new StartPoint(deps)
  }

  async run(alive: () => Promise<void>): Promise<ExploreResult> {
    const begun = this.#deps.realNow()
    const problem = await this.#start.open()
    if (problem !== null)
      return { coverage: this.#coverage, failing: [], base: { events: 0, from: 0, hash: '' }, problem }
    const base = await this.#branch([])
    const { log } = this.#start.world
    const told = { events: log.events.length, from: this.#start.now, hash: log.hash() }
    let level: Todo[] =
      this.#failing.length > 0 || base === null
        ? []
        : this.#children([], base).filter((_, i) => i % this.#bounds.of === this.#bounds.part)
    while (level.length > 0 && !this.#isOver()) {
      const next: Todo[] = []
      for (const [i, { deviations }] of level.entries()) {
        if (this.#isOver()) {
          this.#coverage.left += level.length - i
          break
        }
        const trace = await this.#branch(deviations, level[i + WORTH]?.deviations)
        this.#coverage.wallMs = this.#deps.realNow() - begun
        await alive()
        if (trace !== null) next.push(...this.#children(deviations, trace))
      }
      if (this.#isOver()) this.#coverage.left += next.length
      level = next
    }
    this.#coverage.wallMs = this.#deps.realNow() - begun
    return { coverage: this.#coverage, failing: this.#failing, base: told, problem: null }
  }

  dispose(): void {
    this.#start.dispose()
  }

  #isOver(): boolean {
    return (
      this.#isStopped || this.#coverage.run >= this.#bounds.most || (this.#bounds.first && this.#failing.length > 0)
    )
  }

  /** Runs a branch and judges it. Returns its trace if there is more to try along it. */
  async #branch(deviations: Deviation[], later?: Deviation[]): Promise<Trace | null> {
    const mark = this.#markFor(deviations)
    const trace = new Trace(mark?.entries)
    this.#deps.histories.onStep = (step) => trace.onStep(step)
    await this.#start.putBack(mark?.checkpoint)
    const { world, now: from, seq } = this.#start
    const begun = trace.steps
    const left = this.#leftAfter(deviations)
    const played = await runBranch(world, {
      scenario: this.#deps.scenario,
      from,
      seq,
      within: this.#bounds.within,
      deviations,
      trace,
      made: mark?.deviations.length ?? 0,
      seen: () => this.#wasHere(world, left),
      hasLastLook: this.#deps.look === undefined,
      beforeLast: () => {
        if (trace.steps - begun > this.#bounds.markAfter) this.#takeMark(world, deviations, later, trace)
      },
    })
    if (played === null) {
      this.#coverage.pruned.seen++
      return null
    }
    if (deviations.length > 0 || this.#bounds.part === 0) this.#coverage.run++
    if (this.#deps.look) {
      this.#isStopped = !(await this.#deps.look(world, deviations))
      return this.#isStopped ? null : trace
    }
    const broken = findViolations(world, this.#deps.lab, played, this.#baseline)
    if (deviations.length === 0) {
      this.#baseline = recordBaseline(world, played)
      if (broken.length === 0) broken.push(...nothingSucceeded(played, world, this.#deps.causeIn))
      this.#deps.tellReach?.(computeReach(played.during, world, this.#deps.causeIn))
    }
    if (broken.length === 0) return trace
    const failing: FailingBranch = {
      deviations,
      broken,
      schedule: {
        format: 'faultline-schedule/1',
        seed: world.state.seed,
        machinesDiffer: world.machinesDiffer,
        until: world.now,
        commands: world.recorded(),
      },
    }
    this.#failing.push(failing)
    this.#tell(failing, this.#coverage)
    // Nothing more is tried below a branch that fails.
    return null
  }

  /** The mark for later branches, if this branch passes it. */
  #markFor(deviations: Deviation[]): Mark | null {
    const mark = this.#mark
    if (mark === null || mark.deviations.some((deviation, i) => deviations[i] !== deviation)) return null
    const next = deviations[mark.deviations.length]
    return next !== undefined && next.position >= mark.position ? mark : null
  }

  /** Only if the next branches pass it, too. They are tried in the order of their positions. */
  #takeMark(world: World, deviations: Deviation[], later: Deviation[] | undefined, { entries }: Trace): void {
    const before = deviations.slice(0, -1)
    if (later?.length !== deviations.length || before.some((deviation, i) => later[i] !== deviation)) return
    this.#mark = null
    const checkpoint = world.checkpoint()
    if (checkpoint !== null)
      this.#mark = { deviations: before, position: world.steps, checkpoint, entries: [...entries] }
  }

  #leftAfter(deviations: Deviation[]): { crashes: number; reorders: number } {
    const crashes = deviations.filter((deviation) => deviation.kind === 'crash').length
    return { crashes: this.#bounds.crashes - crashes, reorders: this.#bounds.reorders - (deviations.length - crashes) }
  }

  #wasHere(world: World, left: { crashes: number; reorders: number }): boolean {
    const digest = `${computeStateDigest(world.state, this.#deps.histories)} ${digestRunHistory(world, this.#deps.lab, this.#start.seq)}`
    const before = this.#seen.get(digest) ?? []
    if (before.some((one) => one.crashes >= left.crashes && one.reorders >= left.reorders)) return true
    this.#seen.set(digest, [...before, left])
    return false
  }

  /** What to try next along a branch, in order of time. */
  #children(deviations: Deviation[], trace: Trace): Todo[] {
    const { restartEvery, within } = this.#bounds
    const { crash } = this.#deps.scenario
    const left = this.#leftAfter(deviations)
    const found = listDecisionPoints(trace.entries, {
      from: deviations.at(-1)?.position ?? 0,
      until: this.#start.now + within,
      supervisor: { from: this.#start.now, every: restartEvery, skips: (name) => isPod(this.#start.world, name) },
      mayCrash: (name) => crash === null || crash.includes(this.#start.world.process(name)?.service ?? name),
    })
    // Every part runs the undisturbed branch; the first one counts it.
    const counts = deviations.length > 0 || this.#bounds.part === 0
    if (counts && left.reorders > 0) this.#coverage.pruned.commuting += found.commuting
    if (counts && left.crashes > 0) this.#coverage.pruned.silent += found.silent
    const next = [...(left.crashes > 0 ? found.crashes : []), ...(left.reorders > 0 ? found.delays : [])]
    return next.sort((a, b) => a.position - b.position).map((deviation) => ({ deviations: [...deviations, deviation] }))
  }
}

const isPod = (world: World, name: string): boolean => world.state.processes.some((one) => one.name === name && one.pod)

export const DEFAULT_RESTART: Ns = msToNs(500)
export const getFailureSignature = ({ broken }: FailingBranch): string => getViolationSignature(broken[0]!)
