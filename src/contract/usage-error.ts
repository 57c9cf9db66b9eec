import type { SourceProblem } from './lab.ts'

/** A problem that the user can solve: a wrong option, a missing file, a broken lesson. A command exits with code 2. */
export class UsageError extends Error {
  readonly problems: SourceProblem[]
  constructor(message: string, problems: SourceProblem[] = []) {
    super(message)
    this.problems = problems
  }
}

/** Formats a problem as `file:line: what is wrong`, with the way out below. */
export const formatProblem = ({ file, line, key, message, help }: SourceProblem): string =>
  `${file}:${line}: ${key === '' ? '' : `${key}: `}${message}${help === '' ? '' : `\n    ${help}`}`
