import { listProcessNames, getServerSystem, type Lab, type LabService } from '../../contract/lab.ts'
import { speaksHttp } from '../../contract/servers.ts'

/**
 * A link from a process to a port of a service, through toxiproxy and the tap. `client` is the learner's machine.
 * `raw`: a protocol other than HTTP, which the tap does not parse.
 */
export interface ProjectLink {
  name: string
  from: string
  to: string
  port: number
  raw: boolean
}

/** Every link that a program of the lab, or the client, may use. Brokers reach each other directly. */
export function listProjectLinks(lab: Lab): ProjectLink[] {
  const programs = lab.services.filter((service) => speaksHttp(getServerSystem(service)))
  const callers = [
    ...programs.flatMap((service) => listProcessNames(service).map((from) => ({ from, itself: service.name }))),
    { from: 'client', itself: '' },
  ]
  return callers.flatMap(({ from, itself: own }) =>
    lab.services
      .filter(({ name }) => name !== own)
      .flatMap((to) =>
        to.ports.map((port) => ({
          name: `${from}-${to.name}-${port}`,
          from,
          to: to.name,
          port,
          raw: !speaksHttp(getServerSystem(to)),
        })),
      ),
  )
}

/**
 * The network of a process. Each process has its own, so that all other names in it lead to toxiproxy. Brokers share
 * one.
 */
export const getProcessNetwork = (service: LabService, process: string): string =>
  speaksHttp(getServerSystem(service)) ? `at-${process}` : 'at-brokers'

/** The name under which a process can be reached directly. */
export const getDirectHostname = (process: string): string => `${process}-itself`

/** The information about a process for the checks: its service, and its kind of broker, if it is one. */
interface ProjectProcess {
  service: string
  broker?: { system: string; port: number; environment: Record<string, string> }
}

export const toProjectProcess = (service: LabService): ProjectProcess => ({
  service: service.name,
  ...(speaksHttp(service.broker)
    ? {}
    : { broker: { system: service.broker!, port: service.ports[0] ?? 0, environment: service.environment } }),
})
