import type { WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import { applyEdits, type Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { Run, RunSummary, SandboxRuntime } from '../../contract/runtime.ts'
import { editsForCluster } from '../../lab/reload/affected-services.ts'
import { isProcessDown, prepareReload } from '../../lab/reload/reload-plan.ts'
import type { Ns } from '../../lib/time.ts'
import type { Stage } from './stage.ts'

interface Held {
  run: Run
  lab: Lab
  /** The files as the author has them, and as the lab knows them. */
  files: Files
  deployed: Files
}

/** A stage in a sandbox. */
export class HeldRun implements Stage {
  events: LabEvent[] = []
  now: Ns = 0
  readonly #runtime: SandboxRuntime
  readonly #requestFor: (files: Files) => Promise<RunRequest>
  readonly #world: OutsideWorld | undefined
  #held: Held | undefined
  #arrived = Promise.withResolvers<void>()
  #ending: RunSummary | undefined

  constructor(runtime: SandboxRuntime, requestFor: (files: Files) => Promise<RunRequest>, world: OutsideWorld | null) {
    this.#runtime = runtime
    this.#requestFor = requestFor
    this.#world = world ?? undefined
  }

  async start(files: Files): Promise<Lab> {
    await this.stop()
    const request = await this.#requestFor(files)
    const events: LabEvent[] = (this.events = [])
    this.now = 0
    this.#ending = undefined
    const run = await this.#runtime.start(
      { ...request, forwardOnly: true, startsPaused: true },
      {
        events: (batch) => batch.forEach((event) => events.push(event)),
        clock: ({ now, pace }) => {
          if (pace.mode === 'paused' && now >= this.now) this.#arrived.resolve()
        },
        ended: (summary) => {
          this.#ending = summary
          this.#arrived.resolve()
        },
      },
      this.#world,
    )
    this.#held = { run, lab: request.lab, files, deployed: files }
    return request.lab
  }

  async edit(files: Files): Promise<void> {
    const held = this.#held!
    const isDown = (process: string): boolean => isProcessDown(this.events, process)
    const plan = await prepareReload({ lab: held.lab, running: held.deployed, files, isDown }, this.#runtime)
    Object.assign(held, { files, deployed: plan.running })
    await this.send(plan.restart.map((process) => ({ type: 'restart', process, files: plan.files })))
  }

  async send(commands: WorldCommand[]): Promise<void> {
    const held = this.#held!
    for (const command of commands) {
      const files = command.type === 'kubectl' ? editsForCluster(held.lab, held.deployed, held.files) : {}
      held.deployed = applyEdits(held.deployed, files)
      held.run.send(Object.keys(files).length > 0 ? ({ ...command, files } as WorldCommand) : command)
    }
  }

  async pass(time: Ns): Promise<void> {
    this.now += Math.max(1, Math.round(time))
    if (this.#ending === undefined) {
      this.#arrived = Promise.withResolvers()
      this.#held!.run.pace({ mode: 'until', t: this.now })
      await this.#arrived.promise
    }
    if (this.#ending !== undefined) throw new Error(`the lab has ended: ${this.#ending.detail || this.#ending.reason}`)
  }

  /** Ends the run. Its summary has the commands that replay it. */
  async stop(): Promise<RunSummary | undefined> {
    const held = this.#held
    this.#held = undefined
    return this.#ending ?? held?.run.stop()
  }
}
