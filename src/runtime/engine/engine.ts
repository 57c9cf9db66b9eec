import { hostMessageSchema, type HostMessage } from '../../contract/runtime.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { CheckRequest } from '../../contract/grade.ts'
import { LIMITS, TEST_LIMITS } from '../../contract/limits.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SocketNews } from '../../contract/sockets.ts'
import type { OutsideRequest, OutsideResponse, OutsideWorld } from '../../contract/outside-world.ts'
import { guessRoutes, listPythonSources } from '../../checks/search/discover/source-routes.ts'
import { runChecks, type CheckDeps } from '../../checks/grade/run-checks.ts'
import { createProcessFactory, describeStart } from '../../process/factory.ts'
import { loadLuaModule } from '../../process/lua.ts'
import type { Platform } from '../../process/virtual-clocks.ts'
import type { MachinePool } from '../../process/pool.ts'
import { withPostgres } from '../../servers/postgres/process.ts'
import type { ProcessLimits } from '../../process/pyodide-process.ts'
import { StepCache } from '../../process/step-cache.ts'
import { UnreadEdits } from '../../process/unread-edits.ts'
import type { Budget, World } from '../../kernel/index.ts'
import { newWorld, type NewWorldOptions } from './new-world.ts'
import { IsolatedServices, type Guests } from './isolated-services.ts'
import type { EngineHost } from './host.ts'
import { Judges } from './judge-cache.ts'
import { InstructionCounter } from './instruction-counter.ts'
import { InterruptibleWorlds } from './interruptible-worlds.ts'
import { LazyControlPlane } from './lazy-control-plane.ts'
import { LiveRun } from './live-run.ts'
import { bisectCheck } from './bisect-check.ts'
import { runProgram } from './run-program.ts'
import { runPytest } from './run-pytest.ts'
import { cachedOutsideWorld } from './cached-outside-world.ts'
import { createSearches } from './searches.ts'
import { runSwarm } from './run-swarm.ts'
import { SqliteInspector } from './sqlite/inspector.ts'
import { READER_LIMITS } from './sqlite/reader.ts'
import { trackStartProgress } from './start-progress.ts'
import { RecordedRun } from './debug/recorded-run.ts'
import type { ReplayDeps } from './debug/replay-process.ts'
import type { CreateWorld } from './debug/tape.ts'
import { Housekeeping } from './housekeeping.ts'
import { countServers } from './count-servers.ts'
import { hasRoomForJudge } from '../memory-plan.ts'

const EXEC_LIMITS = { memory: 2048 * 1024 * 1024, ticks: Number.MAX_SAFE_INTEGER, output: 1_000_000_000 }
/**
 * Limits of the search for a point of no return: the number of runs, and the time after which no further run begins.
 */
const BISECT = { runs: 150, ms: 120_000 }
/** How many milliseconds the world of a check runs before messages are handled again. */
const CHECK_SLICE = 50
/** The same beside a running lab, which has to keep up with the page's frames. */
const SHARED_SLICE = 10
/** The least milliseconds between two signs of life. A database's script asks for one with each statement. */
const BETWEEN_SIGNS = 100

const limitsOf = ({ limits: { memory } }: RunRequest): ProcessLimits => ({ memory, ticks: LIMITS.ticks, kills: true })

/**
 * The inside of the sandbox. It receives the messages of the port, runs labs, checks and commands, and answers. It is
 * the same in a browser's worker and in a Node thread.
 */
export class Engine {
  readonly #pool: MachinePool
  readonly #platform: Platform
  readonly #host: EngineHost
  readonly #openGuests: (() => Promise<Guests>) | null
  /** Results of all checks so far. Most services are the same in the next check. */
  readonly #steps: StepCache
  readonly #unreadEdits = new UnreadEdits((spec) => describeStart(this.#pool, spec))
  readonly #housekeeping: Housekeeping
  readonly #judges: Judges
  readonly #controlPlane: LazyControlPlane
  readonly #sqlite: SqliteInspector
  #run: LiveRun | null = null
  /** The latest recording, which the debugger may probe until it closes. A check drops it sooner. */
  #recorded: RecordedRun | null = null
  #runDone: Promise<void> = Promise.resolve()
  /** Judges that wait for their next check, by run id. */
  readonly #nexts = new Map<string, (place: number | null) => void>()
  /** Run ids of searches and judges that were cancelled. */
  readonly #cancelled = new Set<string>()
  readonly #outside = new Map<number, (response: OutsideResponse | null, error?: string) => void>()
  #outsideIds = 0
  /** When messages were last handled, in ms of the host's clock. */
  #turnedAt = 0
  /** When the last sign of life was sent, by the same clock. */
  #shownAt = -Infinity

  /** `openGuests`: opens a place for services that a check keeps separate, if the host has one. */
  constructor(
    pool: MachinePool,
    platform: Platform,
    host: EngineHost,
    openGuests: (() => Promise<Guests>) | null = null,
  ) {
    this.#openGuests = openGuests
    this.#pool = pool
    this.#platform = platform
    this.#host = host
    this.#steps = new StepCache(pool.budget)
    this.#housekeeping = new Housekeeping(pool, host, platform.realNow)
    this.#judges = new Judges(pool, platform)
    this.#controlPlane = new LazyControlPlane(() => host.controlPlane())
    this.#sqlite = new SqliteInspector(createProcessFactory(pool, platform, { limits: READER_LIMITS }))
  }

  /** Handles a message from the page. Messages that do not match the schema are dropped with a warning. */
  receive(raw: unknown): void {
    const parsed = hostMessageSchema.safeParse(raw)
    if (!parsed.success) {
      const runId = String((raw as { runId?: unknown } | null)?.runId ?? '')
      this.#host.post({
        type: 'failed',
        runId,
        message: `the engine was sent a message that it does not know: ${parsed.error.message}`,
      })
      return
    }
    this.#handle(parsed.data)
  }

  /**
   * Tells the page that the thread works. Until an interpreter returns, the thread reads no messages, so it cannot
   * answer a ping.
   */
  showLife(): void {
    const now = this.#platform.realNow()
    if (now < this.#shownAt + BETWEEN_SIGNS) return
    this.#shownAt = now
    this.#host.post({ type: 'pong', runId: '', nonce: 0 })
  }

  #handle(message: HostMessage): void {
    switch (message.type) {
      case 'ping':
        this.#host.post({ type: 'pong', runId: message.runId, nonce: message.nonce })
        break
      case 'budget':
        void this.#housekeeping.setBudget(message.bytes)
        break
      case 'start':
        this.#guard(message.request.runId, () => this.#start(message))
        break
      case 'command':
        this.#live(message.runId)?.command(message.command)
        if (message.command.type === 'restart') void this.#housekeeping.resetLater()
        break
      case 'pace':
        this.#live(message.runId)?.pace(message.pace)
        break
      case 'step':
        this.#live(message.runId)?.singleStep(message.toEvent)
        break
      case 'stopAt':
        this.#live(message.runId)?.stopAt(message.stop)
        break
      case 'unattended':
        this.#live(message.runId)?.setUnattended(message.isUnattended)
        break
      case 'goto':
        this.#live(message.runId)?.goTo(message.place)
        break
      case 'inspect':
        this.#live(message.runId)?.inspect(message.id, message.process, message.table, this.#sqlite)
        break
      case 'save':
        this.#live(message.runId)?.save(message.afresh)
        break
      case 'kept':
        this.#live(message.runId)?.kept()
        break
      case 'stop':
        this.#live(message.runId)?.stop()
        break
      case 'check':
        this.#guard(message.runId, () => this.#check(message))
        break
      case 'next':
        this.#nexts.get(message.runId)?.(message.place)
        break
      case 'bisect':
        this.#guard(message.runId, () => this.#bisect(message))
        break
      case 'swarm':
        this.#guard(message.runId, () => this.#swarm(message))
        break
      case 'record':
        this.#guard(message.runId, () => this.#record(message))
        break
      case 'dropRecording':
        this.#recorded = null
        break
      case 'cancel':
        this.#cancelled.add(message.runId)
        this.#nexts.get(message.runId)?.(null)
        break
      case 'pytest':
        this.#guard(message.runId, () => this.#pytest(message))
        break
      case 'exec':
        this.#guard(message.runId, () => this.#exec(message))
        break
      case 'world':
        this.#outside.get(message.id)?.(message.response, message.error)
        break
    }
  }

  #live(runId: string): LiveRun | null {
    return this.#run?.id === runId ? this.#run : null
  }

  #guard(runId: string, work: () => Promise<void>): void {
    void work()
      .catch((error: unknown) => {
        // The interpreter's file system throws values that are not Errors.
        const message = error instanceof Error ? error.message : `the sandbox failed: ${JSON.stringify(error)}`
        this.#host.post({ type: 'failed', runId, message })
      })
      .finally(() => void this.#housekeeping.trimLater())
  }

  async #start(message: Extract<HostMessage, { type: 'start' }>): Promise<void> {
    const { request, hasWorld, returns } = message
    const { budget } = this.#pool
    const outside = hasWorld ? cachedOutsideWorld(this.#outsideOf(request.runId), () => run.history) : undefined
    const onSocket = (socket: number, news: SocketNews) => {
      if (!run.isReturning) this.#host.post({ type: 'socket', runId: request.runId, socket, news })
    }
    let factory = this.#factory(request)
    // The place for untrusted services opens later, because the run has to take its commands from now on.
    const later: ProcessFactory = { ...factory, create: (spec) => factory.create(spec) }
    const makeWorld = (onEvents: (event: LabEvent) => void) =>
      this.#world(request.runId, request, later, onEvents, outside, { onSocket })
    const run: LiveRun = new LiveRun(
      request,
      makeWorld,
      this.#host,
      this.#platform.realNow,
      returns ? budget : undefined,
    )
    // Only one lab runs at a time. The previous one returns its interpreters first, and commands for the new one wait
    // in it meanwhile.
    this.#run?.stop()
    this.#run = run
    const work = this.#runDone.then(async () => {
      await this.#controlPlane.prepare(request.lab)
      if (!this.#openGuests || !request.apart) return run.run(message.from)
      const isolated = new IsolatedServices(await this.#openGuests(), request.lab, request.apart, budget)
      factory = isolated.besideOnce(factory, limitsOf(request))
      return run.run(message.from).finally(() => isolated.close())
    })
    this.#runDone = work.then(
      () => {},
      () => {},
    )
    const summary = await work.finally(() => {
      run.dispose()
      if (this.#run === run) this.#run = null
    })
    this.#sqlite.forget()
    this.#host.post({ type: 'ended', runId: run.id, summary })
    void this.#housekeeping.resetLater()
  }

  /**
   * `cache` is only for Python's processes: a cached one has no disk that it could leave to the next, and a database
   * needs that.
   */
  #factory(request: RunRequest, cache?: StepCache): ProcessFactory {
    const programs = createProcessFactory(this.#pool, this.#platform, {
      limits: limitsOf(request),
      tellsReads: !!cache,
    })
    const all = withPostgres(
      cache ? this.#unreadEdits.wrap(cache.wrap(programs, String(request.limits.memory))) : programs,
      this.#pool.optional.bytes,
      () => this.showLife(),
    )
    return countServers(all, this.#pool.budget, () => this.#housekeeping.collectIfDue())
  }

  /** Loads what the lab needs, and runs `work` with a place for the services that a check keeps separate, if there can be one. */
  async #withIsolation(
    request: CheckRequest,
    work: (isolated: IsolatedServices | null) => Promise<void>,
  ): Promise<void> {
    await this.#controlPlane.prepare(request.run.lab)
    if (!this.#openGuests || !request.apart) return work(null)
    const isolated = new IsolatedServices(await this.#openGuests(), request.run.lab, request.apart, this.#pool.budget)
    await work(isolated).finally(() => isolated.close())
  }

  #world(
    runId: string,
    request: RunRequest,
    factory: ProcessFactory,
    onEvents: (event: LabEvent) => void,
    outside: OutsideWorld | undefined,
    { onSocket, wrap }: Pick<NewWorldOptions, 'onSocket' | 'wrap'> = {},
  ): World {
    const processes = request.lab.services.reduce((sum, { replicas }) => sum + replicas, 0)
    const tell = trackStartProgress(processes, (starting) => this.#host.post({ type: 'starting', runId, starting }))
    return newWorld({
      request,
      factory,
      onEvents,
      lua: () => loadLuaModule(this.#pool.optional),
      wrap: (own) => (wrap ? wrap(tell(own)) : tell(own)),
      ...(request.lab.cluster ? { controlPlane: this.#controlPlane.port } : {}),
      ...(outside ? { outside } : {}),
      ...(onSocket ? { onSocket } : {}),
    })
  }

  #check(message: Extract<HostMessage, { type: 'check' }>): Promise<void> {
    const work = () => this.#withIsolation(message.request, (isolated) => this.#checkWith(isolated, message))
    return this.#run?.loan?.during(work, hasRoomForJudge(message.request.run, this.#pool.budget.limit, true)) ?? work()
  }

  async #checkWith(isolated: IsolatedServices | null, message: Extract<HostMessage, { type: 'check' }>): Promise<void> {
    const { runId, request, shared } = message
    this.#recorded = null
    const outside = message.hasWorld ? this.#outsideOf(runId) : undefined
    await this.#pool.pieces?.waitForCommon()
    const post = this.#host.post
    const isInterrupted = (): boolean => this.#cancelled.has(runId)
    const worlds = new InterruptibleWorlds(isInterrupted)
    const counter = request.countInstructions ? new InstructionCounter() : undefined
    const createWorld = (run: RunRequest, onEvents: (event: LabEvent) => void, wrap?: NewWorldOptions['wrap']) =>
      worlds.add(() => this.#patient(this.#checkedWorld(runId, run, isolated, onEvents, outside, wrap, counter)))
    const verdict = await runChecks(
      request,
      {
        ...this.#judging(isolated),
        createWorld,
        searches: createSearches({ createWorld, realNow: this.#platform.realNow, turn: () => this.#turn() }),
        isInterrupted,
        ...(counter && {
          instructions: () => counter.total,
          routesOf: (service) => guessRoutes(listPythonSources(request.run.files, service), ''),
        }),
        ...(shared && { shared: { ...shared, next: () => this.#next(runId) } }),
      },
      {
        collected: (count, planned) => post({ type: 'collected', runId, count, planned }),
        result: (result) => post({ type: 'result', runId, result }),
        log: (id, seed, events) => post({ type: 'log', runId, id, seed, events }),
      },
    ).finally(() => {
      worlds.dispose()
      this.#cancelled.delete(runId)
    })
    const { points, pointsMax, error } = verdict
    post({ type: 'verdict', runId, points, pointsMax, error })
  }

  #bisect(message: Extract<HostMessage, { type: 'bisect' }>): Promise<void> {
    return this.#withIsolation(message.request, (isolated) => this.#bisectWith(isolated, message))
  }

  async #bisectWith(
    isolated: IsolatedServices | null,
    { runId, request, id, seed, hasWorld }: Extract<HostMessage, { type: 'bisect' }>,
  ): Promise<void> {
    const outside = hasWorld ? this.#outsideOf(runId) : undefined
    await this.#pool.pieces?.waitForCommon()
    const until = this.#platform.realNow() + BISECT.ms
    const found = await bisectCheck(
      { request, id, seed },
      {
        ...this.#judging(isolated),
        createWorld: (run, onEvents) => this.#checkedWorld(runId, run, isolated, onEvents, outside),
        wrap: (world) => this.#patient(world),
      },
      {
        most: BISECT.runs,
        isOver: () => this.#cancelled.has(runId) || this.#platform.realNow() > until,
        tell: (runs) => this.#host.post({ type: 'tried', runId, runs }),
      },
    )
    this.#host.post({ type: 'bisected', runId, found: this.#cancelled.delete(runId) ? null : found })
  }

  async #swarm({ runId, run, task, hasWorld }: Extract<HostMessage, { type: 'swarm' }>): Promise<void> {
    const outside = hasWorld ? this.#outsideOf(runId) : undefined
    await this.#pool.pieces?.waitForCommon()
    await this.#controlPlane.prepare(run.lab)
    await runSwarm(
      { run, task },
      {
        ...this.#judging(null),
        // Runs with random faults have little in common, so their steps are not cached.
        createWorld: (of, onEvents, wrap) =>
          this.#patient(this.#world(runId, of, this.#factory(of), onEvents, outside, wrap ? { wrap } : {})),
        turn: () => this.#turn(),
        isCancelled: () => this.#cancelled.has(runId),
        tell: (news) => this.#host.post({ type: 'swarming', runId, news }),
      },
    ).finally(() => this.#cancelled.delete(runId))
    this.#host.post({ type: 'swarmed', runId })
  }

  async #record(message: Extract<HostMessage, { type: 'record' }>): Promise<void> {
    const { runId, run, probe, hasWorld } = message
    await this.#pool.pieces?.waitForCommon()
    await this.#controlPlane.prepare(run.lab)
    const outside = hasWorld ? this.#outsideOf(runId) : undefined
    const deps: ReplayDeps = {
      factory: (limits) => createProcessFactory(this.#pool, this.#platform, { limits }),
      turn: async () => (this.#isTurnDue() ? this.#turn() : undefined),
      isCancelled: () => this.#cancelled.has(runId),
    }
    const createWorld: CreateWorld = (onEvents, wrap) =>
      this.#patient(this.#checkedWorld(runId, run, null, onEvents, outside, wrap))
    const recorded = this.#recorded?.isOf(message) ? this.#recorded : await RecordedRun.make(message, createWorld, deps)
    this.#recorded = recorded
    this.#cancelled.delete(runId)
    if (probe && recorded) this.#host.post({ type: 'probed', runId, probed: await recorded.probe(probe, deps) })
    else this.#host.post({ type: 'recorded', runId, recording: recorded?.recording ?? null })
  }

  /** The dependencies of every judge. */
  #judging(isolated: IsolatedServices | null): Pick<CheckDeps, 'judge' | 'learnerTests' | 'realNow'> {
    return {
      judge: (spec, call, onOutput) => this.#judges.run(spec, call, onOutput),
      learnerTests: (spec, call, onOutput) => {
        // The tests boot a lab of their own, while that of the check only waits.
        this.#steps.hibernate()
        return runProgram(
          { ...spec, name: 'tests', call, limits: TEST_LIMITS },
          this.#pool,
          this.#platform,
          onOutput,
          (own) => isolated?.tests(TEST_LIMITS, call) ?? own,
        )
      },
      realNow: this.#platform.realNow,
    }
  }

  #checkedWorld(
    runId: string,
    run: RunRequest,
    isolated: IsolatedServices | null,
    onEvents: (event: LabEvent) => void,
    outside: OutsideWorld | undefined,
    wrap?: NewWorldOptions['wrap'],
    counter?: InstructionCounter,
  ): World {
    const cached = this.#factory(run, this.#steps)
    const own = counter?.watch(cached) ?? cached
    return this.#world(runId, run, isolated?.beside(own, limitsOf(run)) ?? own, onEvents, outside, wrap ? { wrap } : {})
  }

  #next(runId: string): Promise<number | null> {
    return new Promise((resolve) => {
      this.#nexts.set(runId, (place) => {
        this.#nexts.delete(runId)
        resolve(place)
      })
      this.#host.post({ type: 'next', runId, neededBytes: this.#pool.budget.needed })
    })
  }

  /** Wraps a world so that messages are handled regularly, and a long check never seems to hang. */
  #patient(world: World): World {
    const runUntil = world.runUntil.bind(world)
    world.runUntil = async (t: number, budget: Budget = {}) => {
      for (;;) {
        let sliced = false
        const stop = () => (budget.stop?.() ? true : (sliced = this.#isTurnDue()))
        const result = await runUntil(t, { ...budget, stop })
        if (this.#isTurnDue()) await this.#turn()
        if (result !== 'budget' || !sliced) return result
      }
    }
    return world
  }

  #isTurnDue(): boolean {
    return this.#platform.realNow() - this.#turnedAt > (this.#run ? SHARED_SLICE : CHECK_SLICE)
  }

  async #turn(): Promise<void> {
    // No estimate foresees forked workers or further pods.
    if (this.#pool.isCrowded) this.#run?.loan?.crowd()
    this.#housekeeping.collectIfFull()
    await this.#host.turn()
    this.#turnedAt = this.#platform.realNow()
  }

  async #pytest({ runId, hasWorld, ...request }: Extract<HostMessage, { type: 'pytest' }>): Promise<void> {
    const outside = hasWorld ? this.#outsideOf(runId) : undefined
    await this.#pool.pieces?.waitForCommon()
    await this.#controlPlane.prepare(request.run.lab)
    const { realNow } = this.#platform
    const output = (stream: 'stdout' | 'stderr', text: string) =>
      this.#host.post({ type: 'output', runId, stream, text })
    const createWorld = (run: RunRequest, onEvents: (event: LabEvent) => void, wrap?: NewWorldOptions['wrap']) =>
      this.#patient(this.#checkedWorld(runId, run, null, onEvents, outside, wrap))
    const exit = await runPytest(request, {
      createWorld,
      searches: createSearches({ createWorld, realNow, turn: () => this.#turn() }),
      realNow,
      run: (program) => runProgram(program, this.#pool, this.#platform, output),
      output,
      isCancelled: () => this.#cancelled.has(runId),
    }).finally(() => this.#cancelled.delete(runId))
    this.#host.post({ type: 'exited', runId, ...exit })
  }

  async #exec(message: Extract<HostMessage, { type: 'exec' }>): Promise<void> {
    const { runId, argv, files, env, seed, epoch, packages, older, pins } = message
    await this.#pool.pieces?.waitForCommon()
    const program = {
      name: 'exec',
      argv,
      files,
      env,
      seed,
      epoch,
      limits: EXEC_LIMITS,
      ...(packages ? { packages } : {}),
      ...(older ? { older } : {}),
      ...(pins ? { pins } : {}),
    }
    const exit = await runProgram(program, this.#pool, this.#platform, (stream, text) =>
      this.#host.post({ type: 'output', runId, stream, text }),
    )
    this.#host.post({ type: 'exited', runId, ...exit })
  }

  /** Sends outside requests to the page, where the lesson's handlers are. Virtual time stands still meanwhile (T1). */
  #outsideOf(runId: string): OutsideWorld {
    return (request: OutsideRequest) =>
      new Promise((resolve, reject) => {
        const id = ++this.#outsideIds
        this.#outside.set(id, (response, error) => {
          this.#outside.delete(id)
          if (error) reject(new Error(error))
          else resolve(response)
        })
        this.#host.post({ type: 'world', runId, request: { ...request, id } })
      })
  }
}
