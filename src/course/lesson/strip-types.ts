import { stripTypeScriptTypes } from 'node:module'

/**
 * Removes the types from TypeScript. Suppresses Node's warning that this function is experimental, which does not help
 * users of the command.
 */
export function withoutTypes(source: string): string {
  const { emitWarning } = process
  process.emitWarning = () => {}
  try {
    return stripTypeScriptTypes(source)
  } finally {
    process.emitWarning = emitWarning
  }
}
