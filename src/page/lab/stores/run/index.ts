import { createStore } from 'zustand/vanilla'
import { openSockets } from '../browse/sockets.ts'
import { commandActions } from './commands.ts'
import { beginRun, type RunContext, type RunInputs, type RunPorts } from './context.ts'
import { loadFailure } from './failures.ts'
import { goBack } from './go-back.ts'
import { HotReload } from './hot-reload.ts'
import { Lifecycle } from './lifecycle.ts'
import { paceActions } from './pace.ts'
import type { PastRun } from './past-run.ts'
import { startRun } from './start.ts'
import { initialState, type RunState, type RunStore } from './state.ts'

export interface RunControl {
  store: RunStore
  /** Plays a recorded run as the learner's own, and pauses at its end. */
  replay(past: PastRun): Promise<void>
  /** Tells the run that the workspace has changed. */
  filesChanged(): void
  dispose(): void
}

export function createRun(inputs: RunInputs, ports: RunPorts): RunControl {
  const context: RunContext = {
    inputs,
    ports,
    sockets: openSockets((command) => store.getState().send(command)),
    current: Lifecycle.none(),
    get: () => store.getState(),
    set: (change) => store.setState(change),
  }
  const reload = new HotReload(context)
  const joiner = inputs.joiner?.(context)

  async function start(past: PastRun | null, pausesAtEnd = false): Promise<void> {
    if (context.get().status !== 'starting') await (joiner?.start() ?? startRun(context, reload, past, pausesAtEnd))
  }

  const store: RunStore = createStore<RunState>()((set, get) => ({
    ...initialState(inputs),
    ...paceActions(context),
    ...commandActions(context, reload),
    replays: { ports, lessonId: inputs.lessonId },
    warm: () => warm(context, reload),
    start: () => start(null),
    stop: () => stop(context, reload),
    async bringBack() {
      const { replaced } = get()
      if (replaced !== null) await start(replaced)
    },
    goTo: (moment) => goBack(context, moment),
    applyEdits: () => reload.applyEdits(),
    setSeed: (seed) => set({ seed }),
  }))

  return {
    store,
    replay: (past) => start(past, true),
    filesChanged: () => reload.filesChanged(),
    dispose() {
      reload.cancel()
      const { previous } = beginRun(context, '')
      context.current.end()
      store.setState({ runId: '' })
      if (joiner) joiner.leave()
      else void previous?.stop()
    },
  }
}

async function warm({ ports, get, set }: RunContext, reload: HotReload): Promise<void> {
  if (get().status === 'idle') set({ status: 'warming' })
  try {
    await reload.readLab()
    await ports.runtime.warm((boot) => set({ boot }))
    if (get().status === 'warming') set({ status: 'idle' })
  } catch (error) {
    if (get().status === 'warming') set({ status: 'failed', failure: loadFailure(error) })
  }
}

async function stop({ current, sockets, set }: RunContext, reload: HotReload): Promise<void> {
  const run = current.stop()
  if (run === null) return
  sockets.forget()
  reload.cancel()
  const summary = await run.stop()
  if (current.isReplaced) return
  current.end()
  set({ summary, status: 'ended' })
}
