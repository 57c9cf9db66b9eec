import module from 'node:module'
import { COMPILED } from './sandbox/places.ts'

/**
 * Keeps the code that Node compiles from our modules (TypeScript without its types), which makes the next start a
 * second faster. It applies only to modules that are imported after this call.
 */
export function enableCompileCache(): void {
  if (COMPILED !== null) module.enableCompileCache(COMPILED)
}
