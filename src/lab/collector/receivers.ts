import type { CollectorConfig } from '../../contract/otel-collector.ts'
import { asText, reportField, type Field } from '../yaml/fields.ts'
import { readComponentSettings } from './settings.ts'

type Receiver = CollectorConfig['receivers'][string]

export function readReceiver(field: Field, type: string): Receiver | null {
  if (type !== 'otlp')
    return reportField(
      field,
      `a lab's Collector has no receiver \`${type}\``,
      "Remove it, also from the pipelines. Supported here: `otlp`, which takes what OpenTelemetry's SDKs export.",
    )
  const protocols = readComponentSettings(field, '{protocols: {http: {endpoint: "0.0.0.0:4318"}}}', ['protocols']).get(
    'protocols',
  )
  const named = readComponentSettings(
    protocols,
    '{http: {endpoint: "0.0.0.0:4318"}}',
    ['http', 'grpc'],
    [],
    ['http', 'grpc'],
  )
  if (named.size === 0)
    reportField(
      protocols ?? field,
      'the receiver has no protocol',
      'Write protocols: {http: {endpoint: "0.0.0.0:4318"}}',
    )
  return { http: portOf(named.get('http'), 4318), grpc: portOf(named.get('grpc'), 4317) }
}

/** Null where it takes nothing from other services: without an address it listens on localhost. */
function portOf(field: Field | undefined, usual: number): number | null {
  if (!field) return null
  const endpoint = readComponentSettings(
    field,
    `{endpoint: "0.0.0.0:${usual}"}`,
    ['endpoint'],
    [
      'cors',
      'max_request_body_size',
      'include_metadata',
      'max_recv_msg_size_mib',
      'max_recv_msg_size',
      'transport',
      'keepalive',
      'read_buffer_size',
      'write_buffer_size',
    ],
  ).get('endpoint')
  const text = endpoint ? (asText(endpoint, `"0.0.0.0:${usual}"`) ?? '') : 'localhost'
  const [, host = '', port] = /^(?:https?:\/\/)?(.*?)(?::(\d{1,5}))?$/.exec(text) ?? []
  if (!/^(localhost|127\.[\d.]+|\[::1\])$/.test(host)) return Number(port ?? usual)
  // Many files leave gRPC on localhost and never use it. An exporter that does is refused, as by the real Collector.
  if (usual === 4318)
    reportField(
      endpoint ?? field,
      'the receiver listens on localhost, where no other service reaches it',
      `Write endpoint: "0.0.0.0:${port ?? usual}"`,
    )
  return null
}
