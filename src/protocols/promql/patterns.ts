import { compile, PatternError, type Pattern } from '../re2/regexp.ts'
import { PromqlError } from './errors.ts'

/** Compiles a pattern for label values, in which a dot also matches a line feed. Throws a PromqlError. */
export function compileLabelPattern(source: string): Pattern {
  try {
    return compile(source, { dotAll: true })
  } catch (error) {
    throw error instanceof PatternError ? new PromqlError(error.message) : error
  }
}
