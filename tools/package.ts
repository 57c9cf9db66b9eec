import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { CONTENTS, type Contents, type Part } from '../src/cli/installed/packed/contents.ts'
import { listFiles, megabytes } from '../src/node/system/files.ts'
import { CACHE, ROOT } from '../src/node/system/paths.ts'
import { buildPageForAnyCourse } from './build.ts'
import { pack } from './host/pack.ts'
import { commitPackage } from './package/branch.ts'
import { FAST_COMPRESSION, BEST_COMPRESSION } from './package/compress.ts'
import { makePackage, PACKAGE } from './package/make.ts'
import { orExplain } from './setup.ts'

const readJson = <T>(name: string): T => JSON.parse(fs.readFileSync(path.join(PACKAGE, name), 'utf8')) as T

function sizes(): string {
  const installed = listFiles(PACKAGE).reduce((sum, name) => sum + fs.statSync(path.join(PACKAGE, name)).size, 0)
  const of = (part: Part): string =>
    megabytes(readJson<Contents>(CONTENTS)[part].reduce((sum, file) => sum + file.size, 0))
  return (
    `${megabytes(installed)} installed.\n` +
    `At first use, it unpacks ${of('sandbox')} for the sandbox and ${of('page')} for the page into the user's cache.`
  )
}

/**
 * `npm run package`: makes the installable `faultline`, as a tarball or as a branch of this repository. --from-clone is for
 * tools/prepare.mjs: it compresses the package quickly, and leaves it in its folder.
 */
if (import.meta.main) {
  await orExplain('The package', async () => {
    const {
      out,
      branch,
      'from-clone': isFromClone,
    } = parseArgs({
      options: {
        out: { type: 'string', default: CACHE },
        branch: { type: 'string' },
        'from-clone': { type: 'boolean' },
      },
    }).values
    const page = await buildPageForAnyCourse()
    await makePackage(PACKAGE, { page, compression: isFromClone ? FAST_COMPRESSION : BEST_COMPRESSION })
    if (isFromClone) return
    if (branch === undefined) {
      const file = pack(PACKAGE, path.resolve(out))
      console.log(`${file}: ${megabytes(fs.statSync(file).size)} to download, ${sizes()}`)
    } else {
      const { version } = readJson<{ version: string }>('package.json')
      commitPackage(PACKAGE, { repository: ROOT, branch, message: `faultline ${version}` })
      console.log(`The branch ${branch} holds the package: ${sizes()}\nPush it: git push --force origin ${branch}`)
    }
  })
}
