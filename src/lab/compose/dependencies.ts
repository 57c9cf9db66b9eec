/** Reads how a service relates to others: those for which it waits, and the networks that it shares. */
import { asFlag, asItems, asMap, asText, createField, knownFields, reportField, type Field } from '../yaml/fields.ts'
import type { SourceLocation } from '../problems.ts'

const CONDITIONS = ['service_started', 'service_healthy', 'service_completed_successfully'] as const

export interface Dependency extends SourceLocation {
  service: string
  condition: (typeof CONDITIONS)[number]
  optional?: true
  /** A further name that `links` gives to the other service. */
  alias?: string
}
export interface ServiceNetwork extends SourceLocation {
  name: string
  aliases: string[]
}

export function readDependsOn(field: Field): Dependency[] {
  if (field.value.kind !== 'map') {
    return (asItems(field, 'depends_on: [payments]') ?? []).flatMap((item) => {
      const service = asText(item, 'payments')
      return service === null
        ? []
        : [{ service, condition: 'service_started' as const, line: item.line, from: item.from }]
    })
  }
  return [...field.value.entries].flatMap(([service, entry]) => {
    const item = createField(field.key, service, entry, field.problems)
    const map = asMap(item, '{condition: service_healthy}')
    const fields = map && knownFields(map, item.key, 'services.*.depends_on.*', item.problems)
    const [written, required] = [fields?.get('condition'), fields?.get('required')]
    const isOptional = required !== undefined && asFlag(required) === false
    const text = written ? asText(written, 'service_healthy') : 'service_started'
    const condition = CONDITIONS.find((c) => c === text)
    if (written && !condition)
      reportField(written, `"${text}" is not a condition`, `Conditions: ${CONDITIONS.join(', ')}.`)
    return [
      {
        service,
        condition: condition ?? 'service_started',
        line: entry.line,
        from: entry.from,
        ...(isOptional ? { optional: true as const } : {}),
      },
    ]
  })
}

/** Reads `links: [payments]`, the old way to declare a dependency. */
export function readLinks(field: Field): Dependency[] {
  return (asItems(field, 'links: [payments]') ?? []).flatMap((item) => {
    const [service, alias] = (asText(item, 'payments') ?? '').split(':')
    const named = alias === undefined || alias === service ? {} : { alias }
    return service
      ? [{ service, condition: 'service_started' as const, line: item.line, from: item.from, ...named }]
      : []
  })
}

export function readNetworks(field: Field): ServiceNetwork[] {
  if (field.value.kind === 'map') {
    return [...field.value.entries].map(([name, entry]) => ({
      name,
      line: entry.line,
      from: entry.from,
      aliases: readAliases(createField(field.key, name, entry, field.problems)),
    }))
  }
  return (asItems(field, 'networks: [front]') ?? []).flatMap((item) => {
    const name = asText(item, 'front')
    return name === null ? [] : [{ name, line: item.line, from: item.from, aliases: [] }]
  })
}

function readAliases(field: Field): string[] {
  if (field.value.kind === 'scalar' && field.value.value === null) return []
  const map = asMap(field, '{aliases: [shop]}')
  const aliases = map && knownFields(map, field.key, 'services.*.networks.*', field.problems).get('aliases')
  return aliases ? (asItems(aliases, 'aliases: [shop]') ?? []).flatMap((item) => asText(item, 'shop') ?? []) : []
}
