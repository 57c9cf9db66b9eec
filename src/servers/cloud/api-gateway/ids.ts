import { toBase64 } from '../../../lib/base64.ts'
import type { GatewayApi } from '../../../contract/gateway.ts'
import { toHex } from '../../../lib/bytes.ts'
import type { ServerIo } from '../../server.ts'
import { randomUuid } from '../../uuid.ts'

/** The id of a request: short for an HTTP API, a UUID for a REST API. */
export const generateRequestId = (io: ServerIo, kind: GatewayApi['kind']): string =>
  kind === 'http' ? toBase64(io.random(11)).replaceAll('+', '-').replaceAll('/', '_') : randomUuid(io)

/** A value of X-Amzn-Trace-Id. */
export const generateTraceHeader = (io: ServerIo): string =>
  `Root=1-${Math.floor(io.wall / 1000).toString(16)}-${toHex(io.random(12))}`
