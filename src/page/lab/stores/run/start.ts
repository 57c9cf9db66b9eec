import type { ClockState, Run, RunRequest } from '../../../shared/stores/contract.ts'
import { beginRun, type RunContext } from './context.ts'
import { startFailure } from './failures.ts'
import type { HotReload } from './hot-reload.ts'
import type { Lifecycle } from './lifecycle.ts'
import { createRunListener } from './listener.ts'
import { filesAfter, capturePastRun, type PastRun } from './past-run.ts'
import { readValidLab, buildRunRequest } from './request.ts'
import { isLive, statusAt, STOPPED_CLOCK } from './state.ts'

/** Starts a run in this page with the workspace's files, or replays a past one. */
export async function startRun(
  context: RunContext,
  reload: HotReload,
  past: PastRun | null,
  pausesAtEnd: boolean,
): Promise<void> {
  const { inputs, ports, get, set } = context
  if (isLive(get()) && past === null) {
    // If compose.yaml cannot be read, show its problems and let the running lab continue.
    const { lab, problems } = await readValidLab(inputs.files(), ports)
    if (lab === null) return set({ problems })
  }
  if (context.current.pausesAtEnd) set({ pace: get().speed })
  const { next, previous } = beginRun(context, ports.newId(), pausesAtEnd)
  context.sockets.forget()
  set({
    status: 'starting',
    runId: next.id,
    clock: STOPPED_CLOCK,
    stale: false,
    held: [],
    reload: null,
    failure: null,
    summary: null,
    replaced: inputs.replay === undefined ? (capturePastRun(get()) ?? get().replaced) : null,
    left: past?.left ?? [],
    earlier: [],
  })
  const listener = createRunListener(context, next, { clock: (clock) => followClock(context, reload, clock) })
  try {
    await previous?.stop()
    const request = past
      ? { ...past.request, runId: next.id, commands: past.commands }
      : await newRequest(context, next)
    if (next.isReplaced) return
    if (request === null) {
      next.end()
      return set({ status: 'idle' })
    }
    const run = await ports.runtime.start(request, listener, await ports.loadWorld(inputs.lessonId))
    if (next.isReplaced) return void run.stop()
    next.deployed = inputs.replay ? inputs.files() : filesAfter(request.files, request.commands)
    set({ lab: request.lab, began: request, seed: request.seed })
    if (!next.attach(run)) return
    setGoing(context, run, past?.until ?? inputs.replay?.until)
    await reload.applyEdits()
  } catch (error) {
    if (next.isReplaced) return
    if (next.phase === 'starting') next.end()
    set({ status: 'failed', failure: startFailure(error) })
  }
}

/** Returns null if compose.yaml has problems, after showing them. */
async function newRequest({ inputs, ports, get, set }: RunContext, lifecycle: Lifecycle): Promise<RunRequest | null> {
  const files = inputs.replay?.files ?? inputs.files()
  const { lab, problems } = await readValidLab(files, ports)
  if (!lifecycle.isReplaced) set({ lab, problems })
  const request = lab && buildRunRequest(lifecycle.id, files, lab, get().seed, inputs.replay)
  const places = inputs.breakpoints?.()
  if (places) request?.commands.push({ t: 0, step: 0, command: { type: 'breakpoints', places } })
  return request
}

/** Gives a new run the learner's settings. A replay first runs `until` its end. */
function setGoing({ inputs, get, set }: RunContext, run: Run, until: number | undefined): void {
  set({ canGoBack: run.goTo !== undefined && inputs.past !== undefined })
  if (until !== undefined) set({ pace: { mode: 'until', t: until } })
  set({ status: statusAt(get().pace) })
  run.stopAt?.(get().stopsAt?.at ?? null)
  if (get().isUnattended) run.setUnattended?.(true)
  run.pace(get().pace)
}

/** The engine pauses by itself at a breakpoint, and at the end of a replay. */
function followClock({ inputs, current, get, set }: RunContext, reload: HotReload, clock: ClockState): void {
  const { pace, driven } = get()
  if (clock.stoppedAt !== undefined && pace.mode !== 'paused') return set({ clock, pace: clock.pace, status: 'paused' })
  if (driven || pace.mode !== 'until' || clock.pace.mode !== 'paused') return set({ clock })
  set({ clock, pace: clock.pace, status: 'paused' })
  if (inputs.replay !== undefined || current.pausesAtEnd) return
  get().setPace(get().speed)
  void reload.applyEdits()
}
