/** A difference from a real container. `isMissingFile`: a script or a program of the project is not there. */
export interface Limitation {
  message: string
  help: string
  isMissingFile?: true
}

export const limitationText = ({ message, help }: Limitation): string => (help === '' ? message : `${message}. ${help}`)

/** A command fails. The message goes to its standard error, after its name. */
export class Failure extends Error {
  readonly status: number
  constructor(message: string, status = 1) {
    super(message)
    this.status = status
  }
}

/** The real command could do this, but a lab's cannot. */
export class Unsupported extends Failure {
  readonly limitation: Limitation
  constructor(message: string, help = 'Write this step in another way, or as a Python script.', status = 2) {
    super(`${message}. ${help}`, status)
    this.limitation = { message, help }
  }
}

/** Ends the process in which it is thrown. */
export class Exit extends Error {
  readonly status: number
  constructor(status: number) {
    super('exit')
    this.status = status
  }
}

/** A script has gone beyond a limit of the lab. It ends, with all its processes. */
export class OverLimit extends Error {
  override readonly name = 'OverLimit'
}

/** The limit suggests that scripts or functions call each other endlessly. */
export class RecursionLimit extends OverLimit {}
