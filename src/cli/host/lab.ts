import type { WriteStream } from 'node:fs'
import type { Pace, TimedCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import { definesLab, type Lab } from '../../contract/lab.ts'
import type { Run, RunSummary } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Address } from '../../runtime/host/ports.ts'
import type { Session } from '../../runtime/host/session.ts'
import { applyEdits, computeFileEdits } from '../../contract/files.ts'
import { isManifest } from '../../contract/cluster-files.ts'
import { applyArguments, findKustomization } from '../../contract/kubectl.ts'
import { editsForCluster } from '../../lab/reload/affected-services.ts'
import { prepareReload } from '../../lab/reload/reload-plan.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Project } from '../../node/read-folder.ts'
import { dim, printLine, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { printEvent, writeLog } from '../output/run-output.ts'
import { StartProgressReporter } from '../output/start-progress.ts'
import { printHostError, formatLocalUrl } from './print-addresses.ts'

export interface LabOptions {
  seed: number
  /**
   * Wall-clock time (ms) at virtual time 0. `now` is this machine's time, so that tokens and timestamps are valid on
   * both sides of a port.
   */
  epoch: number | 'now'
  machinesDiffer: boolean
  speed: number | 'max'
  /** Virtual ns. Without it, the lab runs until it is stopped. */
  length: number | undefined
  commands: TimedCommand[]
  world: OutsideWorld | undefined
  log: WriteStream | null
}

/**
 * The virtual time limit (ns) of a lab that has none. A few days later, ns no longer fit into an exact integer (SPEC
 * T1).
 */
const AS_LONG_AS_TIME_GOES = 100 * 24 * 3600 * 1e9

const asUsage = (error: unknown): never => {
  throw new UsageError(getErrorMessage(error))
}

/** The lab of a folder. Runs it, and applies changes to the folder. */
export class HostedLab {
  /** Resolves when the run ends on its own. */
  readonly over: Promise<void>
  readonly #session: Session
  readonly #options: LabOptions
  readonly #addresses: () => Address[]
  #isOver!: () => void
  #epoch = 0
  #run: Run | null = null
  #summary: RunSummary | null = null
  #project: Project | null = null
  /** Processes that have exited and not started again. */
  readonly #down = new Set<string>()
  /** Changes are applied to the lab one after another. */
  #changing: Promise<void> = Promise.resolve()
  /** True while this host is stopping the run itself. */
  #ending = false

  constructor(session: Session, options: LabOptions, addresses: () => Address[]) {
    this.#session = session
    this.#options = options
    this.#addresses = addresses
    this.over = new Promise((resolve) => {
      this.#isOver = resolve
    })
  }

  /** The epoch of the last run. */
  get epoch(): number {
    return this.#epoch
  }

  async start(project: Project): Promise<void> {
    const { seed, epoch, commands, length, world } = this.#options
    // Starting a sandbox takes seconds, so read the clock after that.
    await this.#session.warm().catch(asUsage)
    const request = runRequest(project.files, project.lab, seed)
    request.commands = commands
    request.machinesDiffer = this.#options.machinesDiffer
    request.epoch = this.#epoch = epoch === 'now' ? Date.now() : epoch
    request.limits = { ...request.limits, virtualTime: length ?? AS_LONG_AS_TIME_GOES }
    this.#project = project
    this.#summary = null
    this.#down.clear()
    const starts = new StartProgressReporter(false)
    const tell = (events: LabEvent[]): void => {
      starts.clear()
      this.#tell(events, project.lab)
    }
    const listener = {
      starting: starts.take,
      events: tell,
      clock: () => {},
      ended: (summary: RunSummary) => this.#ended(summary),
    }
    const run = await this.#session.start(request, listener, world).catch(asUsage)
    if (this.#summary !== null) return
    this.#run = run
    run.pace(this.#pace())
  }

  /** Restarts edited services, but not with code that does not parse. A changed compose.yaml starts a new lab. */
  changed(next: Project): Promise<void> {
    return (this.#changing = this.#changing.then(() => this.#change(next)))
  }

  async #change(next: Project): Promise<void> {
    const before = this.#project && this.#leaveToKubectl(this.#project, next)
    this.#project = before
    const names = Object.keys(computeFileEdits(before?.files ?? {}, next.files))
    if (!this.#run || !before || names.length === 0) return
    if (names.some((name) => definesLab(name, before.files, next.files))) {
      this.#project = next
      return this.#replace(next, names)
    }
    const plan = await prepareReload(
      { lab: next.lab, running: before.files, files: next.files, isDown: (process) => this.#down.has(process) },
      this.#session,
    )
    this.#project = { ...next, files: plan.running }
    for (const { process, path, line, message } of plan.held)
      printLine(
        `${process} keeps running its last working version: ${escapeControlChars(path)}:${line}: ${escapeControlChars(message)}`,
      )
    for (const process of plan.restart) {
      printLine(dim(`${Object.keys(plan.files).map(escapeControlChars).join(', ')} changed: restarting ${process}`))
      this.#run?.send({ type: 'restart', process, files: plan.files })
    }
  }

  /** As on a real cluster, an edit takes effect only through kubectl. Returns the project with these edits. */
  #leaveToKubectl(before: Project, { files, lab }: Project): Project {
    if (!this.#run || !before.lab.cluster || !lab.cluster) return before
    const edits = editsForCluster(before.lab, before.files, files)
    for (const path of Object.keys(edits)) {
      const command =
        isManifest(path, files[path]) || findKustomization(path, before.lab.cluster)
          ? applyArguments([path], before.lab.cluster).join(' ')
          : 'rollout restart deployment/NAME'
      printLine(dim(escapeControlChars(`${path} changed: update the cluster with "kubectl ${command}"`)))
    }
    return { ...before, files: applyEdits(before.files, edits) }
  }

  /** Stops the run. Returns its summary, or null if there was no run. */
  async stop(): Promise<RunSummary | null> {
    this.#ending = true
    await this.#run?.stop()
    return this.#summary
  }

  async #replace(next: Project, names: string[]): Promise<void> {
    printLine(dim(`${names.map(escapeControlChars).join(', ')} changed: restarting the lab`))
    this.#ending = true
    await this.#run?.stop()
    this.#ending = false
    try {
      await this.start(next)
    } catch (error) {
      printHostError(error)
      printLine(dim('Nothing is running. Fix compose.yaml to start the lab again.'))
      this.#project = { ...next, files: {} }
    }
  }

  #pace(): Pace {
    const { speed, length, epoch } = this.#options
    if (speed === 1 && epoch === 'now') return { mode: 'paced', speed, since: this.#epoch }
    return speed !== 'max' ? { mode: 'paced', speed } : { mode: length === undefined ? 'max' : 'finish' }
  }

  #tell(events: LabEvent[], lab: Lab): void {
    const { log } = this.#options
    if (log) writeLog(log, events)
    for (const event of events) {
      printEvent(event, lab)
      if (
        event.kind === 'cluster.services' &&
        [...event.services, ...lab.services.filter(({ broker }) => broker === 'nginx')].every(
          ({ published }) => published.length === 0,
        )
      )
        printLine(dim('No Service can be reached from this machine. Give one the type LoadBalancer or NodePort.'))
      if (event.kind === 'process.exit') this.#down.add(event.process)
      if (event.kind === 'process.start') this.#down.delete(event.process)
      if (event.kind === 'process.ready') this.#sayReady(event.process)
    }
  }

  #sayReady(process: string): void {
    const service = process.replace(/-\d+$/, '')
    const address = this.#addresses().find((address) => address.service === process || address.service === service)
    if (address) printLine(`${strong(process)} is ready at ${formatLocalUrl(address)}`)
  }

  #ended(summary: RunSummary): void {
    this.#run = null
    this.#summary = summary
    if (this.#ending) return
    if (summary.reason !== 'stopped') this.#isOver()
    else printLine(dim('The lab was stopped. A connected page can start another one. Press Ctrl-C to stop the host.'))
  }
}
