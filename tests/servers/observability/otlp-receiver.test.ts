import { gzipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { decode } from '../../../src/protocols/otlp/codec.ts'
import { readExport, writeExport, type Item } from '../../../src/protocols/otlp/telemetry.ts'
import { receive, type ExportResult } from '../../../src/servers/observability/otlp-receiver.ts'

const SPAN = {
  traceId: 'AB'.repeat(16),
  spanId: 'cd'.repeat(8),
  name: 'GET /orders',
  kind: 2,
  startTimeUnixNano: '1767225602000849408',
  endTimeUnixNano: 1767225602000,
  attributes: [
    { key: 'n', value: { intValue: '-9007199254740993' } },
    { key: 'ratio', value: { doubleValue: 0.5 } },
    { key: 'list', value: { arrayValue: { values: [{ boolValue: false }, { bytesValue: 'AAE=' }] } } },
  ],
  unheardOf: { of: 1 },
}
const EXPORT = {
  resourceSpans: [
    {
      resource: { attributes: [{ key: 'service.name', value: { stringValue: 'orders' } }] },
      scopeSpans: [{ scope: { name: 'fastapi' }, spans: [SPAN, { name: 'second', kind: 'SPAN_KIND_CLIENT' }] }],
    },
  ],
}
const METRICS = {
  resourceMetrics: [
    {
      scopeMetrics: [
        {
          metrics: [
            {
              name: 'took',
              unit: 's',
              histogram: {
                aggregationTemporality: 2,
                dataPoints: [{ count: '3', sum: 0, bucketCounts: ['1', 2], explicitBounds: [0.1], timeUnixNano: '5' }],
              },
            },
            {
              name: 'deep',
              exponentialHistogram: { dataPoints: [{ scale: -3, positive: { offset: -2, bucketCounts: ['300'] } }] },
            },
          ],
        },
      ],
    },
  ],
}

const bytes = (value: unknown): Uint8Array =>
  new TextEncoder().encode(typeof value === 'string' ? value : JSON.stringify(value))
const PROTOBUF = writeExport('traces', readExport('traces', bytes(EXPORT), true))

function send(
  body: Uint8Array,
  {
    path = '/v1/traces',
    method = 'POST',
    type = 'application/json',
    encoding = '',
    size = body.length,
    taken = {} as ExportResult,
  } = {},
) {
  const got: Item[] = []
  const response = receive(
    {
      method,
      path,
      search: '',
      query: new URLSearchParams(),
      body,
      size,
      headers: [['Content-Type', type], ...(encoding ? [['content-encoding', encoding] as [string, string]] : [])],
    },
    (_signal, items) => {
      got.push(...items)
      return taken
    },
  )
  return { ...response!, got }
}

describe('[S1] what services export over OTLP', () => {
  it('is the same in Protobuf and in JSON, and is answered in its own type', () => {
    const json = send(bytes(EXPORT), { type: 'application/json; charset=utf-8' })
    const binary = send(PROTOBUF, { type: 'application/x-protobuf' })
    expect(json.got).toEqual(binary.got)
    expect(json.got).toMatchObject([
      {
        resource: { attributes: [{ key: 'service.name' }] },
        scope: { name: 'fastapi' },
        record: {
          traceId: 'ab'.repeat(16),
          startTimeUnixNano: 1767225602000849408n,
          attributes: [{ value: { intValue: -9007199254740993n } }, {}, {}],
        },
      },
      { record: { name: 'second', kind: 3, events: [], traceId: '' } },
    ])
    expect([json.status, json.type, json.body]).toEqual([200, 'application/json', '{"partialSuccess":{}}'])
    expect([binary.status, binary.type, binary.body]).toEqual([200, 'application/x-protobuf', new Uint8Array([10, 0])])
    const metrics = readExport('metrics', bytes(METRICS), true)
    expect(readExport('metrics', writeExport('metrics', metrics), false)).toEqual(metrics)
    expect(metrics[1]!.record).toMatchObject({
      exponentialHistogram: { dataPoints: [{ scale: -3, positive: { offset: -2, bucketCounts: [300n] } }] },
    })
  })

  it('may be compressed, but not to hide more than the limit', () => {
    expect(send(gzipSync(PROTOBUF), { type: 'application/x-protobuf', encoding: 'gzip' }).got).toHaveLength(2)
    expect(send(gzipSync(PROTOBUF).subarray(0, -9), { encoding: 'gzip' }).status).toBe(400)
    expect(send(PROTOBUF, { encoding: 'gzip' }).status).toBe(400)
    expect(send(PROTOBUF, { encoding: 'br' }).body).toContain('unsupported Content-Encoding: br')
    expect(send(gzipSync(new Uint8Array(21 * 1024 * 1024)), { encoding: 'gzip' }).status).toBe(413)
    expect(send(PROTOBUF, { size: 20 * 1024 * 1024 + 1 }).status).toBe(413)
  })

  it('is refused with a Status where it is none', () => {
    expect(send(bytes('{"resourceSpans": [{"scopeSpans": [{"spans": [{"traceId": "12"}]}]}]}'))).toMatchObject({
      status: 400,
      body: '{"code":3,"message":"resourceSpans[0].scopeSpans[0].spans[0].traceId cannot be \\"12\\""}',
    })
    for (const text of [
      '',
      '{',
      '[]',
      '{"resourceSpans": {}}',
      `{"resourceSpans":[{"resource":{"attributes":[{"value":${'{"arrayValue":{"values":['.repeat(99)}${']}}'.repeat(99)}}]}}]}`,
    ])
      expect(send(bytes(text)).status, text).toBe(400)
    const cut = send(PROTOBUF.subarray(0, -1), { type: 'application/x-protobuf' })
    expect([cut.status, decode('Status', cut.body as Uint8Array)]).toEqual([
      400,
      { code: 3, message: 'unexpected end of the message' },
    ])
    expect(send(PROTOBUF, { type: 'text/plain' })).toMatchObject({
      status: 415,
      body: '415 unsupported media type, supported: [application/json, application/x-protobuf]',
    })
    expect(send(PROTOBUF, { method: 'GET' }).status).toBe(405)
    expect(
      receive(
        {
          method: 'POST',
          path: '/v1/other',
          search: '',
          query: new URLSearchParams(),
          headers: [],
          body: PROTOBUF,
          size: 1,
        },
        () => ({}),
      ),
    ).toBe(null)
  })

  it('may be taken in part, or not at all for now', () => {
    expect(send(bytes(EXPORT), { taken: { rejected: 1, message: 'too old' } }).body).toBe(
      '{"partialSuccess":{"rejectedSpans":"1","errorMessage":"too old"}}',
    )
    expect(send(bytes(EXPORT), { taken: { refused: 503, message: 'full', retryAfter: 7 } })).toMatchObject({
      status: 503,
      headers: { 'Retry-After': '7' },
      body: '{"code":14,"message":"full"}',
    })
    expect(send(bytes(EXPORT), { taken: { refused: 429, message: 'full' } }).headers).toBe(undefined)
  })
})
