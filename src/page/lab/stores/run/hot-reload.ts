import type { KubectlCommand } from '../../../../contract/cluster.ts'
import { applyEdits } from '../../../shared/stores/files.ts'
import { defineSameLab, editsForCluster, needsNewRun } from '../../../../lab/reload/affected-services.ts'
import type { RunContext } from './context.ts'
import { createReload } from './reload-progress.ts'
import { readValidLab } from './request.ts'

/** How long (ms) after the last edit the affected services restart. */
const RELOAD_AFTER_MS = 400

/** An edit leads to `debouncing` from any phase. A plan is carried out only if its own phase has lasted until then. */
type Phase = { name: 'idle' } | { name: 'debouncing'; cancel(): void } | { name: 'planning' }

/** It is not among a lesson's first scripts. */
const loadRestart = () => import('./restart-edited.ts')

/** Brings the learner's edits into a running lab, as `uvicorn --reload` would, but not code that does not parse. */
export class HotReload {
  readonly #context: RunContext
  #phase: Phase = { name: 'idle' }

  constructor(context: RunContext) {
    this.#context = context
  }

  filesChanged(): void {
    const { current, inputs, get, set } = this.#context
    // If the code that reads compose.yaml cannot be loaded, Run reports it.
    void this.readLab().catch(() => {})
    if (current.run === null) return
    const [{ lab }, { deployed }, files] = [get(), current, inputs.files()]
    this.cancel()
    loadRestart().catch(() => {})
    this.#reloadLater()
    set({ stale: needsNewRun(lab, deployed, files), reload: 'pending' })
  }

  #reloadLater(): void {
    const { inputs, ports } = this.#context
    const reload = (): void => (inputs.isAwaitingCheck?.() ? this.#reloadLater() : void this.applyEdits())
    this.#phase = { name: 'debouncing', cancel: ports.timers.after(RELOAD_AFTER_MS, reload) }
  }

  /** Drops a reload that is still waiting for the learner to stop typing. */
  cancel(): void {
    if (this.#phase.name !== 'debouncing') return
    this.#phase.cancel()
    this.#phase = { name: 'idle' }
  }

  /** Reads compose.yaml again. While a lab runs, the run keeps its own version. */
  async readLab(): Promise<void> {
    const { inputs, ports, set } = this.#context
    const files = inputs.files()
    const { lab, problems } = await readValidLab(files, ports)
    if (!defineSameLab(files, inputs.files())) return
    set({ problems, ...(lab && { edited: lab }), ...(this.#context.current.run === null && { lab }) })
  }

  /** Restarts the services that contain an edited file now, and resolves to their names. */
  async applyEdits(): Promise<readonly string[]> {
    const { get, set } = this.#context
    this.cancel()
    const planning: Phase = (this.#phase = { name: 'planning' })
    let restarted: readonly string[] = []
    try {
      const { restartEditedServices } = await loadRestart()
      return (restarted = await restartEditedServices(this.#context, () => this.#phase === planning))
    } finally {
      if (this.#phase === planning) {
        this.#phase = { name: 'idle' }
        const { reload, events, clock } = get()
        if (reload === 'pending') set({ reload: createReload(restarted, events, clock.now) })
      }
    }
  }

  /** kubectl reads the editor's manifests, and each container that starts after it has the editor's code. */
  withEdits(command: KubectlCommand): KubectlCommand {
    const { current, inputs, get } = this.#context
    if (command.files !== undefined || inputs.joiner || inputs.replay?.forwardOnly) return command
    const files = editsForCluster(get().lab!, current.deployed, inputs.files())
    current.deployed = applyEdits(current.deployed, files)
    return Object.keys(files).length === 0 ? command : { ...command, files }
  }
}
