import path from 'node:path'
import type { SourceProblem } from '../contract/lab.ts'
import { formatProblem } from '../contract/usage-error.ts'

/** Exit codes of every command: success, failure, and could not be tried at all. */
export const OK = 0
export const FAILED = 1
export const BROKEN = 2
/** Exit code after Ctrl-C, by the convention of shells: 128 + SIGINT. */
export const INTERRUPTED = 130

/** Formats a problem of a file in `folder`, with the file's path from the working directory. */
export const formatFolderProblem = (problem: SourceProblem, folder = ''): string =>
  formatProblem({ ...problem, file: path.join(folder, problem.file) })
