import { getServerSystem } from '../../contract/lab.ts'
import { LIMITS } from '../../contract/limits.ts'
import { formatCodeList, findClosestName, type Problems } from '../problems.ts'
import type { ReadService } from './service.ts'

/** Checks everything that involves several services: unknown names, cycles, and host ports that are published twice. */
export function checkAcrossServices(
  services: ReadService[],
  networks: Set<string>,
  volumes: Set<string>,
  problems: Problems,
): void {
  checkNumber(services, problems)
  checkEnvironments(services, problems)
  checkDependencies(services, problems)
  checkCycles(services, problems)
  checkPublished(services, problems)
  checkNetworks(services, networks, problems)
  checkVolumes(services, volumes, problems)
}

function checkNumber(services: ReadService[], problems: Problems): void {
  const programs = services.filter(({ service }) => getServerSystem(service) === undefined)
  const count = programs.reduce((sum, { service }) => sum + service.replicas, 0)
  if (count <= LIMITS.processes) return
  const first = programs[LIMITS.processes]?.place ?? programs.at(-1)!.place
  problems.add(
    first,
    'services',
    `a lab runs at most ${LIMITS.processes} services, including replicas, but there are ${count}`,
    'Give the services that you do not need now a profile (profiles: [later]), or remove replicas.',
  )
}

/** The environments of a function are processes, which have names of their own. */
function checkEnvironments(services: ReadService[], problems: Problems): void {
  for (const {
    service: { name },
    place,
  } of services) {
    const [, owner] = /^(.+)-\d+$/.exec(name) ?? []
    if (!services.some(({ service }) => service.name === owner && service.function)) continue
    problems.add(
      place,
      `services.${name}`,
      `the function \`${owner}\` already uses the name ${name} for one of its instances`,
      'Give this service another name.',
    )
  }
}

function checkVolumes(services: ReadService[], declared: Set<string>, problems: Problems): void {
  for (const { service, volumePlaces } of services) {
    for (const [name, place] of volumePlaces) {
      if (declared.has(name)) continue
      const near = findClosestName(name, [...declared])
      problems.add(
        place,
        `services.${service.name}.volumes`,
        `the volume \`${name}\` is not declared`,
        `${near ? `Did you mean \`${near}\`? ` : ''}Declare it at the top level: volumes: {${name}: {}}. To mount a project folder, begin its path with ./`,
      )
    }
  }
}

function checkDependencies(services: ReadService[], problems: Problems): void {
  const names = services.map((s) => s.service.name)
  for (const { service, dependsPlaces } of services) {
    for (const { service: wanted, condition } of service.dependsOn) {
      const place = dependsPlaces.get(wanted) ?? { line: 1 }
      const key = `services.${service.name}.depends_on`
      const target = services.find((s) => s.service.name === wanted)
      if (!target) {
        const near = findClosestName(wanted, names)
        problems.add(
          place,
          key,
          `there is no service \`${wanted}\``,
          `${near ? `Did you mean \`${near}\`? ` : ''}The services here: ${formatCodeList(names)}.`,
        )
      } else if (condition === 'service_healthy' && !target.service.healthcheck && !isReported(problems, wanted)) {
        problems.add(
          place,
          key,
          `\`${wanted}\` has no healthcheck that a lab supports, so it never becomes healthy`,
          `Give \`${wanted}\` a healthcheck, or use condition: service_started.`,
        )
      }
    }
  }
}

/** Whether the service or its healthcheck already has a reported problem. */
const isReported = (problems: Problems, service: string): boolean =>
  problems.list.some(({ key }) =>
    new RegExp(`^services\\.${service.replace(/\W/g, '\\$&')}\\.(healthcheck|image)`).test(key),
  )

function checkCycles(services: ReadService[], problems: Problems): void {
  const byName = new Map(services.map((s) => [s.service.name, s]))
  const finished = new Set<string>()
  const visit = (name: string, path: string[]): void => {
    const at = path.indexOf(name)
    if (at >= 0) {
      const cycle = [...path.slice(at), name]
      const from = byName.get(path.at(-1)!)!
      problems.add(
        from.dependsPlaces.get(name) ?? from.place,
        `services.${from.service.name}.depends_on`,
        `services depend on each other in a cycle: ${cycle.join(' -> ')}`,
        'Remove one of these dependencies: services that call each other can start in any order.',
      )
      return
    }
    if (finished.has(name)) return
    for (const d of byName.get(name)?.service.dependsOn ?? [])
      if (byName.has(d.service)) visit(d.service, [...path, name])
    finished.add(name)
  }
  for (const name of byName.keys()) visit(name, [])
}

function checkPublished(services: ReadService[], problems: Problems): void {
  const owners = new Map<number, string>()
  for (const { service, publishedPlaces } of services) {
    service.published.forEach(({ host }, i) => {
      const place = publishedPlaces[i] ?? { line: 1 }
      const key = `services.${service.name}.ports`
      const owner = owners.get(host)
      if (owner !== undefined) {
        problems.add(
          place,
          key,
          owner === service.name
            ? `\`${owner}\` publishes port ${host} twice`
            : `\`${owner}\` and \`${service.name}\` both publish port ${host}`,
          `Give one of them another host port, such as "${freePort(host, services)}:${service.published[i]!.container}".`,
        )
      } else if (service.replicas > 1) {
        problems.add(
          place,
          key,
          `${service.replicas} replicas cannot all publish port ${host}`,
          `Write only the container's port ("${service.published[i]!.container}"): callers reach the replicas by the name ${service.name}.`,
        )
      }
      owners.set(host, owner ?? service.name)
    })
  }
}

function freePort(after: number, services: ReadService[]): number {
  const taken = new Set(services.flatMap((s) => s.service.published.map((p) => p.host)))
  let port = after + 1
  while (taken.has(port)) port++
  return port
}

function checkNetworks(services: ReadService[], networks: Set<string>, problems: Problems): void {
  for (const { service, networkPlaces } of services) {
    for (const [name, place] of networkPlaces) {
      if (name === 'default' || networks.has(name)) continue
      problems.add(
        place,
        `services.${service.name}.networks`,
        `there is no network \`${name}\``,
        `Declare it at the end of the file: networks: {${name}: {}}.`,
      )
    }
  }
}
