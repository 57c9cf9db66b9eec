import type { LabService } from '../../contract/lab.ts'
import type { SourceLocation } from '../problems.ts'
import { asInteger, asItems, asText, knownFields, reportField, type Field } from '../yaml/fields.ts'

export interface Ports {
  ports: number[]
  published: (LabService['published'][number] & SourceLocation)[]
}

const HELP = 'Write "HOST:CONTAINER", such as "8001:8001", or just the container\'s port.'

/**
 * Reads `ports:` in the short and the long form. Source: https://docs.docker.com/reference/compose-file/services/#ports
 */
export function readPorts(field: Field): Ports {
  const result: Ports = { ports: [], published: [] }
  for (const item of (asItems(field, 'ports: ["8001:8001"]') ?? []).filter(isTcp).flatMap(onePerPort)) {
    const port = item.value.kind === 'map' ? readLong(item) : readShort(item)
    if (!port) continue
    result.ports.push(port.container)
    if (port.host !== null)
      result.published.push({ host: port.host, container: port.container, line: item.line, from: item.from })
  }
  return result
}

function isTcp({ value, problems }: Field): boolean {
  const written = value.kind === 'map' ? value.entries.get('protocol')?.value : value
  const isUdp = written?.kind === 'scalar' && /(^|\/)udp$/.test(String(written.value))
  if (isUdp) problems.notes.add(`${value.from.file}: UDP ports are left out, because the network of a lab has only TCP`)
  return !isUdp
}

const MAX_PORTS_PER_RANGE = 100
const RANGE = /(\d+)-(\d+)/g

/** Turns "8000-8001:9000-9001" into two entries. Of a range on the host alone, Docker takes one port. */
function onePerPort(item: Field): Field[] {
  const { value } = item
  if (value.kind !== 'scalar' || typeof value.value !== 'string') return [item]
  const text = value.value
  const lengths = [...text.matchAll(RANGE)].map(([, first, last]) => Number(last) - Number(first) + 1)
  const count = /-\d+(\/tcp)?$/.test(text) ? (lengths.at(-1) ?? 1) : 1
  if (count < 1 || count > MAX_PORTS_PER_RANGE || (count > 1 && lengths[0] !== count)) {
    reportField(
      item,
      `${text}: a range has 1 to ${MAX_PORTS_PER_RANGE} ports, and as many on the host as in the container`,
      HELP,
    )
    return []
  }
  return Array.from({ length: count }, (_, i) => ({
    ...item,
    value: { ...value, value: text.replace(RANGE, (_range, first) => String(Number(first) + i)) },
  }))
}

interface Port {
  host: number | null
  container: number
}

function readShort(item: Field): Port | null {
  const text = asText(item, '"8001:8001"')
  if (text === null) return null
  const match = /^(?:(?:\d{1,3}(?:\.\d{1,3}){3}|\[[0-9a-fA-F:]+\]|localhost):)?(?:(\d*):)?(\d+)(?:\/tcp)?$/.exec(text)
  if (!match) return reportField(item, `"${text}" is not a port`, HELP)
  const container = inRange(item, Number(match[2]))
  const host = match[1] ? inRange(item, Number(match[1])) : 0
  return container === null || host === null ? null : { host: host || null, container }
}

function readLong(item: Field): Port | null {
  if (item.value.kind !== 'map') return null
  const fields = knownFields(item.value, item.key, 'services.*.ports', item.problems)
  const target = fields.get('target')
  if (!target)
    return reportField(item, 'a port without `target`', "Name the container's port: {target: 8001, published: 8001}.")
  const protocol = fields.get('protocol')
  if (protocol && asText(protocol, 'tcp') !== 'tcp')
    return reportField(protocol, '`protocol` must be tcp or udp', 'Leave it out.')
  const mode = fields.get('mode')
  if (mode && !['host', 'ingress'].includes(asText(mode, 'ingress') ?? '')) {
    reportField(mode, '`mode` must be host or ingress', 'Leave it out.')
  }
  const container = asInteger(target, 1, 65_535)
  const published = fields.get('published')
  const host = published ? asInteger(published, 1, 65_535) : null
  return container === null || (published && host === null) ? null : { host, container }
}

/** Reads `expose:`, container ports that only other services can reach. */
export function readExpose(field: Field): number[] {
  return (asItems(field, 'expose: ["8001"]') ?? [])
    .filter(isTcp)
    .flatMap(onePerPort)
    .flatMap((item) => {
      const text = asText(item, '"8001"')
      if (text === null) return []
      const match = /^(\d+)(?:\/tcp)?$/.exec(text)
      const port = match
        ? inRange(item, Number(match[1]))
        : reportField(item, `"${text}" is not a port`, 'Write one TCP port per entry, such as "8001".')
      return port === null ? [] : [port]
    })
}

function inRange(item: Field, port: number): number | null {
  return port >= 1 && port <= 65_535 ? port : reportField(item, `${port} is not a port`, 'Ports range from 1 to 65535.')
}
