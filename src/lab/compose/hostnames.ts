import type { LabService } from '../../contract/lab.ts'
import type { Dependency, ServiceNetwork } from './dependencies.ts'
import { asItems, asText, createField, reportField, type Field } from '../yaml/fields.ts'

const HOST_NAME = /^[a-z0-9]([a-z0-9_.-]*[a-z0-9])?$/i

/** The additional names of a service, and names that only this service can resolve. */
export function readNames(
  fields: Map<string, Field>,
  networks: readonly ServiceNetwork[],
): Pick<LabService, 'hostname' | 'aliases' | 'hosts'> {
  const hostname = readName(fields.get('hostname'))
  const container = readName(fields.get('container_name'))
  const aliases = [
    ...(container === null ? [] : [{ name: container }]),
    ...networks.flatMap(({ name, aliases }) => aliases.map((alias) => ({ name: alias, networks: [name] }))),
  ]
  const hosts = readHosts(fields.get('extra_hosts'))
  return {
    ...(hostname === null ? {} : { hostname }),
    ...(aliases.length > 0 ? { aliases } : {}),
    ...(Object.keys(hosts).length > 0 ? { hosts } : {}),
  }
}

/** In Docker, only the service with the link knows its alias. In a lab, all services on its networks do. */
export function addLinkAliases(read: readonly { service: LabService; links?: Dependency[] }[]): void {
  for (const { service: caller, links = [] } of read)
    for (const { service: name, alias } of links) {
      const target = read.find(({ service }) => service.name === name)?.service
      if (target && alias) target.aliases = [...(target.aliases ?? []), { name: alias, networks: caller.networks }]
    }
}

function readName(field: Field | undefined): string | null {
  const name = field ? asText(field, 'orders') : null
  if (name !== null && !HOST_NAME.test(name))
    reportField(field!, `"${name}" cannot be a host name`, 'Use letters, digits, - and dots.')
  return name
}

/** Reads `NAME:ADDRESS` or `NAME=ADDRESS`; host-gateway is the machine outside the lab. */
function readHosts(field: Field | undefined): Record<string, string> {
  if (!field) return {}
  const pairs: [Field, string, string][] =
    field.value.kind === 'map'
      ? [...field.value.entries].map(([name, entry]) => {
          const item = createField(field.key, name, entry, field.problems)
          return [item, name, asText(item, '10.1.2.3') ?? '']
        })
      : (asItems(field, 'extra_hosts: ["mail:10.1.2.3"]') ?? []).map((item) => {
          const [, name = '', address = ''] = /^([^:=]+)[:=](.*)$/.exec(asText(item, 'mail:10.1.2.3') ?? '') ?? []
          return [item, name, address]
        })
  return Object.fromEntries(
    pairs.map(([item, name, address]) => {
      if (address !== 'host-gateway' && !/^\d{1,3}(\.\d{1,3}){3}$/.test(address))
        reportField(
          item,
          `"${address}" is not an address`,
          'Write NAME:ADDRESS with an IPv4 address, or NAME:host-gateway.',
        )
      return [name.trim().toLowerCase(), address === 'host-gateway' ? '' : address]
    }),
  )
}
