import type { AwsService } from '../../../contract/aws.ts'
import type { BrokerIo } from '../../message-broker.ts'
import type { Aws } from './state.ts'

/** What an operation works on, and who called it. */
export interface OperationContext {
  io: BrokerIo
  state: Aws
  /** The connection on which the call came; null if the server itself makes it. */
  fd: number | null
  /** The process that called; '' for the server itself. */
  from: string
  region: string
  /** The server's address as the caller has it, such as aws:4566: queues have URLs with it. */
  host: string
  /** The call's header X-Amzn-Trace-Id. */
  trace?: string | undefined
}

/** The input of a call as boto3 takes it. Nothing is checked yet but what boto3 itself checks. */
export type Input = Readonly<Record<string, unknown>>
export type Output = Readonly<Record<string, unknown>>

/** The operation has not ended: it answers by `answerLater`. */
export const LATER = 'later'

/**
 * Returns the output as boto3 shows it. A Map is a map in AWS's terms, with keys that callers choose. Throws AwsError.
 */
export type Operation = (at: OperationContext, input: Input) => Output | typeof LATER

/** One of AWS's services. */
export interface Service {
  name: AwsService
  /** The part of error types before the #; some clients need it. */
  namespace: string
  operations: Readonly<Record<string, Operation>>
}

/** An error response. `code` is what boto3 gives as ['Error']['Code']. */
export class AwsError extends Error {
  readonly code: string
  readonly status: number
  /** The name of the exception's class, if it differs from the code. */
  readonly type: string
  /** Further fields of the response. */
  readonly more: Output
  constructor(
    code: string,
    message: string,
    { status = 400, type = code, more = {} }: { status?: number; type?: string; more?: Output } = {},
  ) {
    super(message)
    this.code = code
    this.status = status
    this.type = type
    this.more = more
  }
}

/**
 * What a caller is told of an error. One that AWS does not have is the lab's own: it ends the call, but not the server,
 * which would lose all queues and tables.
 */
export const toAwsError = (error: unknown): AwsError =>
  error instanceof AwsError
    ? error
    : new AwsError('InternalFailure', `The AWS of this lab has failed: ${String(error)}`, { status: 500 })

/** The answer for a caller who has waited, on this connection. null: the server itself has called. */
export interface DeferredAnswer {
  fd: number | null
  result: Output | AwsError
}
