// @ts-check
import path from 'node:path'
import { fail, ROOT } from '../src/node/bootstrap/run.mjs'

/**
 * npm's `prepare` script. To install from a git address, npm clones the repository into its cache, runs this script
 * there, and packs the folder. npm also runs it after every installation in a checkout, where it does nothing.
 */
const isTemporaryClone = /\/_cacache\/tmp\/git-clone[^/]*$/.test(ROOT.split(path.sep).join('/'))

if (isTemporaryClone) {
  const { turnIntoPackage } = await import('./package/from-clone.mjs')
  await turnIntoPackage().catch(fail)
}
