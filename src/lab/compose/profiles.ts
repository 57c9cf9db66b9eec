import type { Variables } from './interpolate.ts'
import type { Problems } from '../problems.ts'
import { reportField, type Field } from '../yaml/fields.ts'
import type { ReadService } from './service.ts'
import type { Entry, Tree } from '../yaml/tree.ts'

/**
 * The services that `docker compose up` starts: those without a profile, and those of a profile that COMPOSE_PROFILES
 * in .env names.
 */
export function chooseServices(services: readonly Field[], dotEnv: Variables): { chosen: Field[]; left: Field[] } {
  const active = (dotEnv['COMPOSE_PROFILES'] ?? '').split(',').map((name) => name.trim())
  const isChosen = ({ value }: Field): boolean => {
    const profiles = value.kind === 'map' ? namesIn(value.entries.get('profiles')?.value) : []
    return profiles.length === 0 || active.includes('*') || profiles.some((name) => active.includes(name))
  }
  const chosen = services.filter(isChosen)
  const left = services.filter((service) => !isChosen(service))
  const [first] = left
  if (chosen.length === 0 && first) {
    const profiles = first.value.kind === 'map' ? namesIn(first.value.entries.get('profiles')?.value) : []
    reportField(
      first,
      'every service has a profile, but no profile is active',
      `Add a line COMPOSE_PROFILES=${profiles[0]} to the file .env beside the Compose file, or remove \`profiles\`.`,
    )
  }
  return { chosen, left }
}

const namesIn = (tree: Tree | undefined): string[] =>
  tree?.kind === 'list' ? tree.items.flatMap((item) => (item.kind === 'scalar' ? [String(item.value)] : [])) : []

export const getMapEntry = ({ value }: Field, key: string): Entry | undefined =>
  value.kind === 'map' ? value.entries.get(key) : undefined

export const getServiceName = ({ key }: Field): string => key.slice('services.'.length)

/** Removes the services that do not start. They are reported only if a started one waits for them. */
export function dropInactiveServices(left: readonly Field[], read: readonly ReadService[], problems: Problems): void {
  const names = new Set(left.map(getServiceName))
  for (let i = problems.list.length - 1; i >= 0; i--) {
    const [top, service] = problems.list[i]!.key.split('.')
    if (top === 'services' && service !== undefined && names.has(service) && read.length > 0) problems.list.splice(i, 1)
  }
  for (const { service, dependsPlaces } of read) {
    service.dependsOn = service.dependsOn.filter((need) => !need.optional || !names.has(need.service))
    for (const { service: wanted } of service.dependsOn.filter((need) => names.has(need.service))) {
      problems.add(
        dependsPlaces.get(wanted) ?? { line: 1 },
        `services.${service.name}.depends_on`,
        `\`${wanted}\` has a profile that is not active`,
        'Activate it with COMPOSE_PROFILES=... in the .env file beside the Compose file, or write required: false.',
      )
    }
    service.dependsOn = service.dependsOn.filter((need) => !names.has(need.service))
  }
}
