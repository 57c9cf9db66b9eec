import path from 'node:path'
import { buildPageForAnyCourse } from '../../../tools/build.ts'
import { pack } from '../../../tools/host/pack.ts'
import { makePackage } from '../../../tools/package/make.ts'

/** Simulates a machine with only Node and npm: no network, no caches, and nothing of this project on the path. */
export const bareMachine = (home: string): NodeJS.ProcessEnv => ({
  PATH: [path.dirname(process.execPath), process.env['PATH']].join(path.delimiter),
  HOME: home,
  XDG_CACHE_HOME: path.join(home, 'cache'),
  NO_COLOR: '1',
  npm_config_offline: 'true',
  npm_config_cache: path.join(home, 'npm'),
  npm_config_fund: 'false',
  npm_config_audit: 'false',
})

/**
 * Returns the file that `npm run release` is about to release. Otherwise it packs the real package's archives, at levels
 * that take seconds instead of minutes.
 */
export async function packageFile(folder: string): Promise<string> {
  if (process.env['TEST_PACKAGE']) return process.env['TEST_PACKAGE']
  const parts = { page: await buildPageForAnyCourse(), compression: { xz: 0, zstd: 1 } }
  return pack(await makePackage(path.join(folder, 'whole'), parts), folder)
}
