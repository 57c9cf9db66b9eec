import type { EventOf, LabEvent } from '../../contract/events.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { Lab } from '../../contract/lab.ts'

/**
 * Finds requests without a response, faults without an effect, calls to the wrong port, and services that never
 * started. No event reports them, and silence would look like a mistake.
 */
export class UnfinishedWork {
  readonly #waiting = new Set<string>()
  readonly #idle = new Map<string, string>()
  readonly #commands = new Map<string, string>()
  readonly #unready = new Map<string, string>()
  readonly #ports = new Map<string, Set<number>>()
  readonly #refused = new Map<string, EventOf<'net.refused'>>()
  readonly #unstarted: Map<string, string>

  constructor(lab: Lab) {
    this.#unstarted = new Map(
      lab.services
        .filter((service) => service.dependsOn.length > 0)
        .map(({ name, dependsOn }) => [
          name,
          dependsOn.map(({ service, condition }) => `${service} (${condition})`).join(', '),
        ]),
    )
  }

  take(event: LabEvent): void {
    if (event.kind === 'command' && event.command.type === 'http') this.#waiting.add(event.command.request.id)
    else if (event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed')
      this.#waiting.delete(event.request ?? '')
    else if (event.kind === 'process.start') this.#unstarted.delete(event.service)
    else if (event.kind === 'net.listen')
      this.#ports.set(event.process, (this.#ports.get(event.process) ?? new Set<number>()).add(event.port))
    else if (event.kind === 'net.refused') this.#refused.set(`${event.from} ${event.to} ${event.port}`, event)
    else if (event.kind === 'fault.arm') this.#idle.set(event.id, event.spec.type)
    else if (event.kind === 'fault.hit') this.#idle.delete(event.id)
    else if (event.kind === 'command' && event.command.type === 'kubectl')
      this.#commands.set(event.command.id, kubectlLine(event.command.args))
    else if (event.kind === 'kubectl' && event.code !== undefined) this.#commands.delete(event.id)
    else if (event.kind === 'cluster.pod') {
      if (event.ready || ['Completed', 'Deleted'].includes(event.status)) this.#unready.delete(event.process)
      else this.#unready.set(event.process, event.status === 'Running' ? 'not ready' : event.status)
    }
  }

  lines(): string[] {
    const unstarted = [...this.#unstarted].map(
      ([service, on]) => `${service}: not started when the run ended; it depends on ${on}`,
    )
    const waiting = [...this.#waiting].map((id) => `${id}: still without a response when the run ended`)
    const idle = [...this.#idle].map(([id, type]) => `${id} (${type}) had no effect`)
    const pods = [...this.#unready].map(([pod, status]) => `${pod}: ${status} when the run ended`)
    const commands = [...this.#commands.values()].map((line) => `${line}: still waiting when the run ended`)
    const misdirected = [...this.#refused.values()].flatMap(({ from, to, port }) => {
      const ports = [...(this.#ports.get(to) ?? [])]
      if (ports.length === 0 || ports.includes(port)) return []
      return `${from} was refused at ${to}:${port}, because ${to} listens on port ${ports.join(', ')}`
    })
    return [...unstarted, ...misdirected, ...pods, ...commands, ...waiting, ...idle]
  }
}
