/** Why a runtime that the user chose is not available here. */
type UnavailableReason =
  | 'not-isolated'
  | 'unsupported'
  | 'unreachable'
  | 'refused'
  | 'second-boot'
  | 'out-of-memory'
  | 'not-started'
  | 'assets'
  | 'ended'

/** Thrown if a runtime is not available. Says what happened and what to do about it, in a sentence each. */
export class RuntimeUnavailable extends Error {
  readonly reason: UnavailableReason
  readonly help: string
  constructor(reason: UnavailableReason, message: string, help: string) {
    super(message)
    this.name = 'RuntimeUnavailable'
    this.reason = reason
    this.help = help
  }
}
