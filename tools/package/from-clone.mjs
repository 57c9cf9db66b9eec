// @ts-check
import fs from 'node:fs'
import path from 'node:path'
import { bootstrap } from '../../src/node/bootstrap/launch.mjs'
import { ROOT, run } from '../../src/node/bootstrap/run.mjs'

/** Set while the package is built. Set-up may call `npm ci`, which runs the `prepare` script again. */
const BUILDING = 'FAULTLINE_PREPARING'
/** npm packs neither of these. The running Node may be in the second, and Windows cannot delete that. */
const KEPT = ['.git', 'node_modules']

/**
 * Builds the package in npm's temporary clone, and replaces the clone's content with it. The package has no scripts,
 * so npm does not build it a second time.
 */
export async function turnIntoPackage() {
  if (process.env[BUILDING]) return
  refuseLinkedGlobalInstall()
  process.env[BUILDING] = '1'
  // The options of the user's command reach every npm that set-up calls.
  for (const option of ['global', 'location']) delete process.env[`npm_config_${option}`]
  try {
    await bootstrap()
    const code = await run(process.execPath, [path.join(ROOT, 'tools/package.ts'), '--from-clone'])
    if (code !== 0) throw new Error('The reason is printed above.')
  } catch (error) {
    throw new Error(
      `Faultline could not be built from its source. ${error instanceof Error ? error.message : String(error)}\n` +
        'Its package file installs without a build, and needs no Python (docs/teaching/INSTALLING.md).',
      { cause: error },
    )
  }
  const built = path.join(ROOT, 'node_modules', '.faultline-package')
  fs.renameSync(path.join(ROOT, '.cache', 'faultline'), built)
  for (const name of fs.readdirSync(ROOT))
    if (!KEPT.includes(name)) fs.rmSync(path.join(ROOT, name), { recursive: true })
  for (const name of fs.readdirSync(built)) fs.renameSync(path.join(built, name), path.join(ROOT, name))
}

/**
 * Before version 12, npm passes --global on to the `npm install` that prepares the clone. That one links the global
 * package to the clone, which is then deleted: npm reports success, and there is no command.
 */
function refuseLinkedGlobalInstall() {
  const { npm_config_global, npm_config_location, npm_config_install_links, _PACOTE_NO_PREPARE_ } = process.env
  const isGlobal = npm_config_global === 'true' || npm_config_location === 'global'
  if (isGlobal && _PACOTE_NO_PREPARE_ && npm_config_install_links !== 'true') {
    throw new Error(
      'This version of npm cannot install Faultline globally from a git address, unless you add --install-links:\n' +
        '  npm install --global --install-links ADDRESS',
    )
  }
}
