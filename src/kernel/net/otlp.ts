import type { ExportedSpan } from '../../contract/events.ts'
import { readExport } from '../../protocols/otlp/telemetry.ts'
import { decompressExport } from '../../protocols/otlp/decompress.ts'
import { Malformed } from '../../protocols/protobuf/wire.ts'
import type { Head } from '../../protocols/http/decoder.ts'
import { getHeader } from '../../protocols/http/header.ts'

/** Whether a request carries spans to a collector: OTLP over HTTP. */
export const isSpanExport = ({ method, path }: Head): boolean => method === 'POST' && path.endsWith('/v1/traces')

/** The spans of such a request; none of one that is no OTLP. `epoch`: Unix milliseconds at virtual time 0. */
export function readSpans(body: Uint8Array, head: Pick<Head, 'headers'>, epoch: number): ExportedSpan[] {
  const plain = decompressExport(body, getHeader(head, 'content-encoding') ?? '')
  if (!(plain instanceof Uint8Array)) return []
  const since = (time: bigint): number => Number(time - BigInt(epoch) * 1_000_000n)
  try {
    return readExport('traces', plain, /json/i.test(getHeader(head, 'content-type') ?? '')).map(
      ({ record: { name, traceId, spanId, parentSpanId, kind, links, startTimeUnixNano, endTimeUnixNano } }) => ({
        name,
        trace: traceId,
        id: spanId,
        parent: parentSpanId,
        isServer: kind === SERVER,
        isConsumer: kind === CONSUMER,
        start: since(startTimeUnixNano),
        end: since(endTimeUnixNano),
        ...(links.length === 0 ? {} : { links: links.map((link) => link.traceId) }),
      }),
    )
  } catch (error) {
    if (error instanceof Malformed) return []
    throw error
  }
}

const [SERVER, CONSUMER] = [2, 5]
