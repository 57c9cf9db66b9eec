import type { RunRequest } from '../../contract/run.ts'
import type { Run, RunListener, RunSummary } from '../../contract/runtime.ts'
import type { StoredRun } from '../../contract/saved-run.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { EnginePool } from './engine-pool.ts'
import { Inspections } from './inspections.ts'
import { CheckpointWriter, type CheckpointWriterOptions } from './save-checkpoints.ts'

export interface RunOptions {
  /** Runs can return to earlier moments. The engine keeps checkpoints for this. */
  returns?: boolean
  /** Unattended runs report less often. Not for a host, which has other listeners. */
  rests?: boolean
  /** Runs can be saved, and continued from what they have saved. */
  saving?: CheckpointWriterOptions
}

/** Starts a lab in the first engine. `stored`: a checkpoint to continue from. */
export async function startRemoteRun(
  pool: EnginePool,
  options: RunOptions,
  request: RunRequest,
  listener: RunListener,
  world?: OutsideWorld,
  stored?: StoredRun,
): Promise<Run> {
  const engine = await pool.engine()
  const runId = request.runId
  const fits = stored !== undefined && stored.saved.build === (await options.saving?.build())
  if (stored !== undefined && !fits) listener.resumed?.('build')
  const from = fits ? stored.saved.parts.map((id, i): [number, Blob] => [id, stored.parts[i]!]) : undefined
  const saving = options.saving && new CheckpointWriter(runId, engine.post, options.saving)
  const inspections = new Inspections(runId, engine.post)
  let summarized: (summary: RunSummary) => void
  const summary = new Promise<RunSummary>((resolve) => {
    summarized = resolve
  })
  const finish = (last: RunSummary) => {
    engine.end(runId)
    saving?.end()
    inspections.end()
    listener.ended(last)
    summarized(last)
  }
  const began = Date.now()
  const returns = options.returns === true && !request.forwardOnly
  engine.begin(runId, {
    world,
    isLive: true,
    message(message) {
      if (message.type === 'events') listener.events(message.events)
      else if (message.type === 'clock') listener.clock(message.clock)
      else if (message.type === 'socket') listener.socket?.(message.socket, message.news)
      else if (message.type === 'returned') listener.returned?.(message.events)
      else if (message.type === 'resumed') listener.resumed?.(message.refusal)
      else if (message.type === 'starting') listener.starting?.(message.starting)
      else if (message.type === 'inspected') inspections.answer(message)
      else if (message.type === 'started') inspections.begin()
      else if (message.type === 'ended') finish(message.summary)
      else if (message.type === 'failed') finish(failedSummary(runId, 'failed', message.message, began))
      else saving?.message(message)
    },
    failed: (reason) => finish(failedSummary(runId, 'watchdog', reason, began)),
  })
  engine.post({
    type: 'start',
    request,
    hasWorld: world !== undefined,
    ...(returns ? { returns } : {}),
    ...(from ? { from } : {}),
  })
  return {
    id: runId,
    send: (command) => engine.post({ type: 'command', runId, command }),
    pace: (pace) => engine.post({ type: 'pace', runId, pace }),
    step: (toEvent) => engine.post({ type: 'step', runId, ...(toEvent ? { toEvent } : {}) }),
    inspect: inspections.inspect,
    ...(returns
      ? {
          goTo: (place) => engine.post({ type: 'goto', runId, place }),
          stopAt: (stop) => engine.post({ type: 'stopAt', runId, stop }),
        }
      : {}),
    ...(options.rests
      ? { setUnattended: (isUnattended: boolean) => engine.post({ type: 'unattended', runId, isUnattended }) }
      : {}),
    ...(saving ? { save: saving.save.bind(saving) } : {}),
    stop: () => {
      engine.post({ type: 'stop', runId })
      return summary
    },
  }
}

function failedSummary(runId: string, reason: string, detail: string, began: number): RunSummary {
  return { runId, hash: '', events: 0, virtualNs: 0, wallMs: Date.now() - began, reason, detail, commands: [] }
}
