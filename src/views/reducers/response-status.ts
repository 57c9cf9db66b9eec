import { REASON_PHRASES } from '../../contract/reason-phrases.ts'
import { readGrpcStatus } from '../../protocols/grpc/status.ts'

/** The status with its name (RFC 9110): 503 Service Unavailable. */
export const statusText = (status: number): string =>
  REASON_PHRASES[status] ? `${status} ${REASON_PHRASES[status]}` : String(status)

interface Response {
  status: number
  headers: [string, string][]
}

/** A response's status in a word: 503, or UNAVAILABLE for a gRPC call. */
export const statusWord = (response: Response): string => readGrpcStatus(response) ?? String(response.status)

/** The same in full: 503 Service Unavailable. */
export const responseText = (response: Response): string => readGrpcStatus(response) ?? statusText(response.status)
