import { hasProgram, type Lab } from '../../contract/lab.ts'
import { createField, type Field } from '../yaml/fields.ts'
import { getMainImage, readBuild } from '../dockerfile/build.ts'
import { classifyOmittedImage, serverImage } from '../images/supported.ts'
import { hasOwnFiles } from '../nginx/service.ts'
import { readPorts } from './ports.ts'
import { formatCodeList, createProblems, type Problems } from '../problems.ts'
import { getMapEntry, getServiceName } from './profiles.ts'
import { readService, type ReadService, type ComposeContext } from './service.ts'

interface Chosen {
  kept: Field[]
  /** Such as pgAdmin. */ tools: Field[]
  /** Such as Traefik, or a front end. */ fronts: Field[]
}

/**
 * Leaves out what only people use: tools that show other services, proxies, and front ends in other languages. A
 * project that has nothing else keeps them, and then an error says what a lab cannot run.
 */
export function withoutOmitted(services: readonly Field[], around: ComposeContext): Chosen {
  const kinds = new Map(services.map((service) => [service, classifyOmittedImage(imageOf(service, around))]))
  const of = (kind: 'tool' | 'front' | undefined): Field[] => services.filter((service) => kinds.get(service) === kind)
  if (of(undefined).length === 0) return { kept: [...services], tools: [], fronts: [] }
  for (const service of of('front')) if (runsAsNginx(service, around)) kinds.set(service, undefined)
  return { kept: of(undefined), tools: of('tool'), fronts: of('front') }
}

/** The other services can run without nginx, so it is left out if a lab cannot read its entry. */
function runsAsNginx(service: Field, around: ComposeContext): boolean {
  if (serverImage(imageOf(service, around))?.system !== 'nginx') return false
  const trial = createProblems(service.from.file)
  const read = readService({ ...service, problems: trial }, around)
  const [problem] = trial.list
  if (problem)
    service.problems.notes.add(
      `${problem.file}:${problem.line}: \`${getServiceName(service)}\` would run as nginx, but ${problem.message}. ${problem.help}`,
    )
  return !problem && read !== null && (hasProgram(read.service) || hasOwnFiles(read.service, around.files))
}

/** What a lab remembers of the services that it leaves out, to name them when a request is meant for one. */
export const describeOmitted = (omitted: readonly Field[]): NonNullable<Lab['omitted']> =>
  omitted.map((service) => {
    const [name, ports] = [getServiceName(service), getMapEntry(service, 'ports')]
    const others = ['container_name', 'hostname'].map((key) => getMapEntry(service, key)?.value)
    const hosts = [name, ...others.flatMap((one) => (one?.kind === 'scalar' ? [String(one.value)] : []))]
    const read = ports && readPorts(createField(service.key, 'ports', ports, createProblems(service.from.file)))
    return {
      name,
      hosts: hosts.map((one) => one.toLowerCase()),
      published: read?.published.map(({ host }) => host) ?? [],
    }
  })

/** Lets services start without those that are left out, and says so. */
export function dropOmittedDependencies(
  omitted: readonly Field[],
  read: readonly ReadService[],
  { notes, file }: Problems,
): void {
  for (const name of omitted.map(getServiceName)) {
    const waiting = read.filter(({ dependsPlaces }) => dependsPlaces.has(name))
    for (const { service } of waiting) service.dependsOn = service.dependsOn.filter((need) => need.service !== name)
    const place = waiting[0]?.dependsPlaces.get(name)
    if (!place) continue
    const names = formatCodeList(waiting.map(({ service }) => service.name))
    notes.add(
      `${place.from?.file ?? file}:${place.line}: ${names} ${waiting.length === 1 ? 'starts' : 'start'} without \`${name}\`, which is left out. Calls to it fail, as if it were down`,
    )
  }
}

function imageOf(service: Field, { files, dotEnv }: ComposeContext): string {
  const build = getMapEntry(service, 'build')
  const image = getMapEntry(service, 'image')?.value
  // Problems of the Dockerfile are reported when the service is read.
  const built =
    build && readBuild(createField(service.key, 'build', build, createProblems(service.from.file)), files, dotEnv).image
  return built ? getMainImage(built) : !build && image?.kind === 'scalar' ? String(image.value) : ''
}
