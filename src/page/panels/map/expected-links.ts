import { listProcessNames, getServerSystem, type Lab, type LabService } from '../../../contract/lab.ts'

/** The client name of the learner's own requests. */
export const CLIENT = 'client'

export interface Ends {
  from: string
  to: string
}

/**
 * Returns the links of a lab before any traffic: from the learner to the services that are called from outside
 * (`asked`: the addresses of the lesson's requests), and from each service to those that it depends on or whose address
 * it is given, in its environment or as a target of Prometheus.
 */
export function expectedLinks(lab: Lab | null, asked: readonly string[] = []): Ends[] {
  const services = lab?.services ?? []
  const byName = new Map(services.map((service) => [service.name, service]))
  const published = services.filter((s) => s.published.length > 0 && runsItsOwn(s))
  const calls = services.flatMap((service) =>
    calledBy(service, byName).map((name) => ({ from: service.name, to: name })),
  )
  const called = new Set(calls.filter(({ from }) => !byName.get(from)!.prometheus).map(({ to }) => to))
  const doors = published.filter((s) => !called.has(s.name))
  const entered = new Set([
    ...(doors.length > 0 ? doors : published).map((s) => s.name),
    ...asked.flatMap(hostsIn).filter((name) => byName.has(name)),
  ])
  const ends = (name: string) => listProcessNames(byName.get(name)!)
  return [
    ...[...entered].flatMap((name) => ends(name).map((to) => ({ from: CLIENT, to }))),
    ...calls.flatMap((call) => ends(call.from).flatMap((from) => ends(call.to).map((to) => ({ from, to })))),
  ]
}

/** Whether a service runs the learner's program, as a function does behind its simulated platform. */
const runsItsOwn = (service: LabService): boolean =>
  getServerSystem(service) === undefined || service.function !== undefined

/** Ignore a simulated server's environment, because it contains the server's own addresses. */
function calledBy(service: LabService, byName: ReadonlyMap<string, LabService>): string[] {
  const named = runsItsOwn(service) ? Object.values(service.environment).flatMap(hostsIn) : []
  const { targets = [], discoveries = [], alertmanagers = [] } = service.prometheus ?? {}
  const watched = [
    ...[...targets, ...alertmanagers].map(({ host }) => host),
    ...discoveries.flatMap(({ names }) => names),
  ]
  const all = new Set([...service.dependsOn.map((d) => d.service), ...named, ...watched])
  return [...all].filter((name) => name !== service.name && byName.has(name))
}

/** Recognises hosts by the text around them: "http://payments", "kafka:9092", "amqp://guest:guest@rabbitmq". */
const ADDRESS = /^(?:(?<scheme>[a-z][\w+.-]*:\/\/)(?:[^/@]*@)?)?(?<host>[\w.-]+)(?<port>:\d+)?(?:[/?#]|$)/i

function hostsIn(text: string): string[] {
  return text.split(/[\s,;]+/).flatMap((word) => {
    const { scheme, host, port } = ADDRESS.exec(word)?.groups ?? {}
    return host !== undefined && (scheme !== undefined || port !== undefined) ? [host] : []
  })
}
