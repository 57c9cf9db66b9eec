// @ts-check
import fs from 'node:fs'
import path from 'node:path'
import { checkNode, projectNode } from './node.mjs'
import { ensurePackages } from './packages.mjs'
import { findPython } from './python.mjs'
import { fail, ROOT, run } from './run.mjs'
import { ensureShim } from './shim.mjs'

/** Checks what a new machine needs. Python is needed only until the sandbox's packages have been fetched. */
function checkMachine() {
  checkNode()
  if (!fs.existsSync(path.join(ROOT, '.cache', 'wheels'))) findPython()
}

/** Makes the packages and the project's Node ready. Returns the path of that Node. */
export async function bootstrap() {
  checkMachine()
  await ensurePackages()
  ensureShim()
  return projectNode()
}

/**
 * The entry point of `npm start`, `npm test` and `npm run build`. It runs on any Node from 20.20 on with nothing
 * installed, then starts a TypeScript file on the project's Node.
 *
 * @param {string} entry path below tools/
 * @param {string[]} args
 */
export async function launch(entry, args = process.argv.slice(2)) {
  try {
    const node = await bootstrap()
    process.exitCode = await run(node, [path.join(ROOT, 'tools', entry), ...args])
  } catch (error) {
    fail(error)
  }
}
