import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { listFiles } from '../../../src/node/system/files.ts'
import { CACHE, IMAGE, ROOT, WHEELS } from '../../../src/node/system/paths.ts'
import { sourceDigest } from '../../../src/node/versions.ts'
import type { ImageManifest } from '../../../src/process/image.ts'
import { followReadme, installAsInReadme } from './readme.ts'
import { commitAll, install, shellWith, teachCourse } from './user.ts'

const temp = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-from-source-'))
afterAll(() => fs.rmSync(temp, { recursive: true, force: true }))

const isOfTestRun = (name: string): boolean => /^(npm_|NODE_ENV$|NODE_COMPILE_CACHE$|VITEST)/.test(name)
/** The machine's own Node and npm, with nothing of this checkout on the path. They reuse set-up's downloads. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !isOfTestRun(name))),
  PATH: process.env['PATH']!.split(path.delimiter)
    .filter((folder) => !folder.startsWith(ROOT + path.sep))
    .join(path.delimiter),
  XDG_CACHE_HOME: path.join(temp, 'cache'),
  NO_COLOR: '1',
  npm_config_cache: process.env['npm_config_cache'],
  npm_config_prefer_offline: 'true',
  npm_config_update_notifier: 'false',
  npm_config_allow_git: 'all',
  PIP_NO_INDEX: '1',
  PIP_FIND_LINKS: WHEELS,
}
const run = shellWith(env)
const npmVersion = Number.parseInt(run(temp, 'npm', '--version').stdout, 10)

/**
 * Makes a repository of this checkout's files, all or only `some`, and returns its address. The checkout itself may be
 * shallow, have a detached HEAD, or have changes that are not committed.
 */
function repositoryOf(folder: string, some: string[], change: () => void): string {
  const { stdout } = run(ROOT, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard', ...some)
  for (const name of stdout.split('\0').filter((one) => one !== '' && fs.existsSync(path.join(ROOT, one))))
    fs.cpSync(path.join(ROOT, name), path.join(folder, name))
  change()
  commitAll(run, folder)
  return `git+${pathToFileURL(folder).href}`
}

/** Lists the files of a sandbox image with their hashes. */
function imageFiles(manifest: string): unknown[] {
  const { files, libs, snapshot, optional } = JSON.parse(fs.readFileSync(manifest, 'utf8')) as ImageManifest
  return [...files, ...libs, snapshot, ...optional]
}

describe("the address of Faultline's repository", () => {
  const folder = path.join(temp, 'built')

  it('[G28] installs the package, and nothing else', { timeout: 1_000_000 }, () => {
    const repository = path.join(temp, 'repository')
    const address = repositoryOf(repository, [], () => {
      // Everything is built anew but the bytecode of the Python packages, which is kept by the hash of its inputs.
      fs.mkdirSync(path.join(repository, '.cache'))
      fs.symlinkSync(path.join(CACHE, 'compiled'), path.join(repository, '.cache', 'compiled'))
      fs.rmSync(path.join(repository, '.gitignore'))
    })
    installAsInReadme(env, folder, address)
    const modules = path.join(folder, 'node_modules')
    expect(fs.readdirSync(modules).filter((name) => !name.startsWith('.'))).toEqual(['faultline'])
    expect(fs.existsSync(path.join(modules, 'faultline', 'node_modules'))).toBe(false)
    expect(JSON.parse(fs.readFileSync(path.join(modules, 'faultline', 'package.json'), 'utf8'))).toMatchObject({
      sourceDigest: sourceDigest(),
    })

    // A site's compressed files take minutes to make. They are kept by content, so the checkout's will do.
    for (const place of [path.join(CACHE, 'compressed'), path.join(temp, 'cache/faultline')])
      fs.mkdirSync(place, { recursive: true })
    fs.symlinkSync(path.join(CACHE, 'compressed'), path.join(temp, 'cache/faultline/compressed'))
    teachCourse(run, folder, '--local')

    // The same sandbox gives the same event logs, wherever it was built.
    const unpacked = path.join(temp, 'cache', 'faultline', 'unpacked')
    const manifest = listFiles(unpacked).find((name) => name.endsWith('public/sandbox/manifest.json'))!
    expect(imageFiles(path.join(unpacked, manifest))).toEqual(imageFiles(path.join(IMAGE, 'manifest.json')))
  })

  // The package has the same sources as that of install.test.ts, which builds all lessons.
  followReadme(env, folder, 'two')
})

describe('where the package is not built', () => {
  const repository = path.join(temp, 'scripts')
  let address = ''

  // These tests end before anything needs the libraries, which npm would install for each of them.
  beforeAll(() => {
    address = repositoryOf(repository, ['bin', 'src/node/bootstrap', 'tools/prepare.mjs', 'tools/package'], () => {
      const manifest = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as object
      const alone = { ...manifest, devDependencies: {} }
      fs.writeFileSync(path.join(repository, 'package.json'), JSON.stringify(alone))
    })
  }, 60_000)

  // npm 10 runs `prepare` all the same.
  it.skipIf(npmVersion < 11)('[G28] says how to repair an installation without scripts', { timeout: 300_000 }, () => {
    const folder = install(run, path.join(temp, 'not-built'), '--ignore-scripts', address)
    expect(run(folder, 'npx', 'faultline', '--help')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('npm install --ignore-scripts=false git+'),
    })
  })

  it.skipIf(npmVersion >= 12)('[G28] stops a global installation that npm would lose', { timeout: 300_000 }, () => {
    expect(run(temp, 'npm', 'install', '--global', '--prefix', path.join(temp, 'global'), address)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('npm install --global --install-links'),
    })
  })

  it('[G28] leaves a checkout as it is', { timeout: 60_000 }, () => {
    expect(run(repository, 'npm', 'run', '--silent', 'prepare')).toEqual({ status: 0, stdout: '', stderr: '' })
    expect(run(repository, 'git', 'status', '--porcelain', '--ignored').stdout).toBe('')
  })
})
