import type { WorldCommand } from '../../contract/commands.ts'
import type { Files } from '../../contract/files.ts'
import { listProcessNames, type Lab } from '../../contract/lab.ts'
import type { Act, TextLink } from '../../contract/lesson-script.ts'
import { needsNewRun } from '../../lab/reload/affected-services.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { fillRequest } from '../../views/reducers/fill-request.ts'
import { arePodsReady, hasSettled, labStatus, listServers, type LabStatus } from './lab-status.ts'
import type { Stage } from './stage.ts'

/** The acts that need no knowledge of the lesson's solution. */
export type LabAct = Exclude<Act, { do: 'edit' | 'solve' }>

/** The time between two clicks. */
const PAUSE = 500 * MS
/** A starter's services may never come up. */
const START_PATIENCE = 60 * SECOND
/** Longer than a Deployment's default progress deadline. */
const PATIENCE = 900 * SECOND

/** [D60] Does to a lab what a learner would, and waits where they would. The lab starts when it is first needed. */
export class Performer {
  /** The learner's files. They reach the lab before the next act. */
  files: Files
  readonly #stage: Stage
  #running: { lab: Lab; files: Files } | undefined
  #status = labStatus.create()
  #read = 0
  #ids = 0

  constructor(stage: Stage, files: Files) {
    this.#stage = stage
    this.files = files
  }

  get status(): LabStatus {
    const { events } = this.#stage
    labStatus.apply(this.#status, events.slice(this.#read))
    this.#read = events.length
    return this.#status
  }

  /** Makes sure that the lab runs, with the present files. */
  async catchUp(): Promise<void> {
    const running = this.#running
    if (running?.files === this.files) return
    if (running === undefined || needsNewRun(running.lab, running.files, this.files)) return this.#start()
    running.files = this.files
    await this.#stage.edit(this.files)
    await this.#untilUp()
  }

  async #start(): Promise<void> {
    this.#running = { lab: await this.#stage.start(this.files), files: this.files }
    this.#status = labStatus.create()
    this.#read = 0
    await this.#untilUp()
    if (this.status.pods.size === 0) return
    await this.until(() => arePodsReady(this.status), START_PATIENCE)
    // Services follow their pods with a delay.
    await this.#stage.pass(3 * SECOND)
  }

  async #untilUp(): Promise<void> {
    const servers = listServers(this.#running!.lab)
    await this.#stage.pass(20 * MS)
    await this.until(() => servers.every((name) => hasSettled(this.status, name)), START_PATIENCE)
    await this.#stage.pass(SECOND)
  }

  /** Lets time pass until the condition holds or the patience ends. The stretches grow with the wait. */
  async until(holds: () => boolean, patience: Ns): Promise<void> {
    const began = this.#stage.now
    for (let waited = 0; !holds() && waited < patience; waited = this.#stage.now - began)
      await this.#stage.pass(Math.max(100 * MS, waited / 4))
  }

  /** `link`: the link of the text that stands for the act. */
  async perform(act: LabAct, link?: TextLink): Promise<void> {
    if (act.do === 'run') return void (this.#running = undefined)
    await this.catchUp()
    if (act.do === 'wait') return this.#stage.pass(act.ms * MS)
    if (act.do === 'send') await this.#untilListening(new URL(act.request.url).hostname)
    const from = this.#stage.events.at(-1)?.seq ?? -1
    await this.#stage.send(this.#commandsFor(act), link)
    await this.#stage.pass(20 * MS)
    if (isAwaited(act)) await this.until(() => [...this.status.waiting.values()].every((seq) => seq <= from), PATIENCE)
    if (act.do === 'stop') await this.until(() => this.#isDown(act.service), START_PATIENCE)
    if (act.do === 'restart') await this.#untilUp()
    else if (!('meanwhile' in act)) await this.#stage.pass(PAUSE)
  }

  /** The page holds a request back while its service starts. */
  async #untilListening(service: string): Promise<void> {
    if (listServers(this.#running!.lab).includes(service))
      await this.until(() => hasSettled(this.status, service), START_PATIENCE)
  }

  #isDown(service: string): boolean {
    return this.#processesOf(service).every((process) => this.status.processes.get(process)?.is === 'down')
  }

  #commandsFor(act: Exclude<LabAct, { do: 'run' | 'wait' }>): WorldCommand[] {
    const active = [...this.status.faults.armed.keys()]
    switch (act.do) {
      case 'send': {
        const { name: _name, times = 1, ...request } = fillRequest(act.request, this.#stage.events).request
        return Array.from({ length: times }, () => ({ type: 'http', request: { ...request, id: this.#newId() } }))
      }
      case 'kubectl':
        return [{ type: 'kubectl', id: this.#newId(), args: act.args }]
      case 'publish': {
        const message = { channel: act.channel, key: null, headers: [], body: act.body }
        return [{ type: 'publish', process: this.#processesOf(act.service)[0]!, message }]
      }
      case 'inject':
      case 'toggle': {
        const { name: id, spec, scope } = act.fault
        if (!active.includes(id)) return [{ type: 'arm', id, spec, scope }]
        return [{ type: 'clear', id }, ...(act.do === 'inject' ? [{ type: 'arm', id, spec, scope } as const] : [])]
      }
      case 'clear':
        return active.filter((id) => id === (act.fault?.name ?? id)).map((id) => ({ type: 'clear', id }))
      default:
        return this.#processesOf(act.service).map((process) => ({ type: act.do, process }))
    }
  }

  #processesOf(name: string): string[] {
    const found = this.#running!.lab.services.flatMap((service) =>
      listProcessNames(service).filter((process) => service.name === name || process === name),
    )
    if (found.length === 0) throw new Error(`the lab has no service ${name} at this point`)
    return found
  }

  #newId(): string {
    return `act-${++this.#ids}`
  }
}

function isAwaited(act: LabAct): boolean {
  if (act.do === 'send') return !act.meanwhile
  if (act.do !== 'kubectl' || act.meanwhile) return false
  const endless = ['-w', '--watch', '--follow', ...(act.args.includes('logs') ? ['-f'] : [])]
  return !act.args.some((arg) => endless.includes(arg))
}
