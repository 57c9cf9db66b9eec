/** Why a command, or its work on one object, has failed. */
export class Failure extends Error {
  /** kubectl puts `error: ` before a single failure, unless it is the server's. */
  readonly fromServer: boolean

  constructor(message: string, fromServer = false) {
    super(message)
    this.fromServer = fromServer
  }
}

export class UnknownFlag extends Failure {}

export const serverFailure = (reason: string, message: string): Failure =>
  new Failure(`Error from server (${reason}): ${message}`, true)

/** Go's %q, for the text that people type. */
export const quoted = (text: string): string => JSON.stringify(text)
