import { hasProgram, type Lab, type LabService } from '../../../contract/lab.ts'
import type { World } from '../../../kernel/index.ts'

/** Where one of the project's own services takes requests. `hosts`: all the ways to write that. */
export interface Origin {
  origin: string
  hosts: string[]
  service: LabService
  isPublished: boolean
}

/** The published services come first. */
export function listServiceOrigins(world: World, lab: Lab): Origin[] {
  const all = [...composeOrigins(world, lab), ...clusterOrigins(world, lab)]
  return all.toSorted((a, b) => Number(b.isPublished) - Number(a.isPublished))
}

/** A service behind a proxy often declares no port, so the one on which it listens counts too. */
function composeOrigins(world: World, { services }: Lab): Origin[] {
  const listening = world.log.events.filter((event) => event.kind === 'net.listen')
  return services.flatMap((service) => {
    if (!hasProgram(service) || service.replicas === 0) return []
    const {
      name,
      ports,
      published: [first],
    } = service
    const heard = service.workload
      ? undefined
      : listening.find(({ process }) => world.process(process)?.service === name)
    const port = first?.container ?? ports[0] ?? heard?.port
    if (port === undefined) return []
    const hosts = [`${name}:${port}`, ...(first ? [`localhost:${first.host}`] : [])]
    return [{ origin: `http://${hosts[0]}`, hosts, service, isPublished: first !== undefined }]
  })
}

/** The Services of a cluster that lead to the project's pods. */
function clusterOrigins(world: World, lab: Lab): Origin[] {
  const { events } = world.log
  const { services = [] } = events.findLast((event) => event.kind === 'cluster.services') ?? {}
  const endpoints = events.filter((event) => event.kind === 'cluster.endpoints')
  return services.flatMap(({ name, ports: [port], published }) => {
    const workload = world.process(endpoints.findLast((one) => one.service === name)?.pods[0] ?? '')?.service
    const service = lab.services.find((one) => one.name === workload && hasProgram(one))
    if (port === undefined || service === undefined) return []
    const hosts = [`${name}:${port}`, ...(port === 80 ? [name] : []), ...published.map((host) => `localhost:${host}`)]
    return [{ origin: `http://${hosts[0]}`, hosts, service, isPublished: published.length > 0 }]
  })
}
