import type { CheckRequest, CheckResult, Verdict } from '../../contract/grade.ts'
import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import type { CheckListener, ExecResult, RunListener, SandboxRuntime, SpareEngine } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { OpenChannel } from './channel.ts'
import type { Engine } from './engine.ts'
import { EnginePool, type PoolOptions } from './engine-pool.ts'
import { ParallelChecks, type JudgeLimits } from './parallel-checks.ts'
import { startRemoteRun, type RunOptions } from './remote-run.ts'
import type { ProbeResult, Recording } from '../../contract/recording.ts'
import type { RunRequest } from '../../contract/run.ts'

/** Without `judges`, the checks run in a single engine, in pytest's order. */
type RemoteOptions = RunOptions & PoolOptions & Partial<JudgeLimits>

/** Implements the sandbox port over engines in threads or processes of their own. */
export function createRemoteRuntime(open: OpenChannel, options: RemoteOptions = {}): SandboxRuntime {
  const { judges } = options
  const pool = new EnginePool(open, options)
  const parallel = judges === undefined ? null : new ParallelChecks(pool, { ...options, judges })
  /** A running lab has its engine to itself, if there can be another one. */
  const engineFor = (run: RunRequest) => pool.engine(pool.hasLiveRun && parallel?.countFurtherEngines(run) ? 1 : 0)
  const lastId = { search: 0, exec: 0 }
  const engineAt = (index: number): SpareEngine => ({
    check: async (...args) => checkInOrder(await pool.engine(index), ...args),
    async exec(request, onOutput) {
      const engine = await pool.engine(index)
      return engine.call<ExecResult>(
        { type: 'exec', runId: `exec-${++lastId.exec}`, ...request },
        (message, finish) => {
          if (message.type === 'output') onOutput(message.stream, message.text)
          else if (message.type === 'exited') finish({ code: message.code, detail: message.detail })
        },
      )
    },
  })

  return {
    warm: (onProgress) => pool.warm(onProgress),
    start(request, listener, ...rest) {
      parallel?.makeRoomForRun()
      const clock: RunListener['clock'] = (state) => {
        if (state.isLent) parallel?.leaveLabAlone()
        listener.clock(state)
      }
      return startRemoteRun(pool, options, request, { ...listener, clock }, ...rest)
    },
    check: parallel?.check ?? engineAt(0).check,
    ...(parallel && {
      prepareCheck: parallel.prepare,
      spareEngines: async (run, isAwaited) => parallel.listSpareEngines(run, isAwaited).map(engineAt),
    }),

    async bisect(request, { tried, signal }, world) {
      const runId = `bisect-${++lastId.search}`
      const engine = await engineFor(request.request.run)
      if (signal?.aborted) return null
      return engine.call<PointOfNoReturn | null>(
        { type: 'bisect', runId, ...request, hasWorld: world !== undefined },
        (message, finish) => {
          if (message.type === 'tried') tried?.(message.runs)
          else if (message.type === 'bisected') finish(message.found)
        },
        { world, signal },
      )
    },

    async swarm(request, { news, signal }, world) {
      const runId = `swarm-${++lastId.search}`
      const engine = await engineFor(request.run)
      if (signal?.aborted) return
      await engine.call<void>(
        { type: 'swarm', runId, ...request, hasWorld: world !== undefined },
        (message, finish) => {
          if (message.type === 'swarming') news(message.news)
          else if (message.type === 'swarmed') finish()
        },
        { world, signal },
      )
    },

    async pytest(request, { output, signal }, world) {
      const runId = `pytest-${++lastId.exec}`
      const engine = await engineFor(request.run)
      signal?.throwIfAborted()
      return engine.call<ExecResult>(
        { type: 'pytest', runId, ...request, hasWorld: world !== undefined },
        (message, finish) => {
          if (message.type === 'output') output(message.stream, message.text)
          else if (message.type === 'exited') finish({ code: message.code, detail: message.detail })
        },
        { world, signal },
      )
    },

    async record(request, signal, world) {
      const engine = await engineFor(request.run)
      if (signal.aborted) return null
      signal.addEventListener('abort', () => engine.post({ type: 'dropRecording', runId: '' }))
      return engine.call<Recording | null>(
        { type: 'record', runId: `record-${++lastId.search}`, ...request, hasWorld: world !== undefined },
        (message, finish) => {
          if (message.type === 'recorded') finish(message.recording)
        },
        { world, signal },
      )
    },

    async probe(request, probe, world) {
      const engine = await engineFor(request.run)
      return engine.call<ProbeResult>(
        { type: 'record', runId: `record-${++lastId.search}`, ...request, probe, hasWorld: world !== undefined },
        (message, finish) => {
          if (message.type === 'probed') finish(message.probed)
        },
        { world },
      )
    },

    exec: engineAt(0).exec,
    release() {
      pool.release()
      parallel?.forgetLab()
    },
    dispose: () => pool.dispose(),
  }
}

/** Runs all checks in one engine, in pytest's order. */
function checkInOrder(
  engine: Engine,
  request: CheckRequest,
  listener: CheckListener,
  world?: OutsideWorld,
): Promise<Verdict> {
  listener.signal?.throwIfAborted()
  const results: CheckResult[] = []
  return engine.call<Verdict>(
    { type: 'check', runId: request.run.runId, request, hasWorld: world !== undefined },
    (message, finish) => {
      if (message.type === 'result') {
        results.push(message.result)
        listener.result(message.result)
      } else if (message.type === 'starting') listener.starting?.(message.starting)
      else if (message.type === 'collected') listener.collected?.(message.count, message.planned, message.all)
      else if (message.type === 'log') listener.log(message.id, message.seed, message.events)
      else if (message.type === 'verdict')
        finish({ results, points: message.points, pointsMax: message.pointsMax, error: message.error })
    },
    { world, signal: listener.signal },
  )
}
