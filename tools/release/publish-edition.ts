/** Before a release: closes the edition of the built-in lessons, so that later edits make the next (SPEC D20). */
import { ROOT } from '../../src/node/system/paths.ts'
import { publishEdition } from './edition.ts'

try {
  console.log(`Edition ${await publishEdition(ROOT)} is published. Commit what has changed.`)
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
