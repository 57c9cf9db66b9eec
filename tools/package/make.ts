import fs from 'node:fs'
import path from 'node:path'
import { pgliteFolder } from '../../src/school/database/pglite-folder.ts'
import { sourceDigest } from '../../src/node/versions.ts'
import { replaceFolder } from '../../src/node/system/files.ts'
import { copyImage, copyPages } from '../host/package.ts'
import { CACHE, PYODIDE, ROOT } from '../../src/node/system/paths.ts'
import { bundleCommand } from './bundle.ts'
import { compressPackage, type Compression } from './compress.ts'
import { NOTICES_FILE } from '../../src/lib/manual.ts'
import { copyManual } from '../manual/copy.ts'
import { noticesText } from '../notices/notice.ts'
import { apiPageNotices, sandboxNotices } from '../notices/parts.ts'

/** Makes the package faultline: the command with all its libraries, the sandbox image and the page. */
export const PACKAGE = path.join(CACHE, 'faultline')

/** Files of the project that the command reads, at the same paths. */
const READ = [
  'src/node/bootstrap/kill-on-exit.mjs',
  'src/node/bootstrap/node.mjs',
  'src/node/bootstrap/run.mjs',
  'src/node/packages/best_files.py',
  'src/node/packages/list_files.py',
  'python/requirements.lock',
  'python/requirements-pip.lock',
  'python/project-packages.lock',
  'python/authoring',
  'python/defence',
  'python/incident',
  'python/locate',
  'python/native',
  'python/faultline/lab',
  'lessons',
  'sandbox-templates',
  'src/course/certify',
  'src/cli/new/files',
  'src/publish/autograder/files',
  'deploy',
  'LICENSE',
]
const PASSED_OVER = /__pycache__|\.pyc$|node_modules/

const packageJson = () => {
  const { name, version, description, license, engines } = JSON.parse(
    fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'),
  ) as Record<string, unknown>
  return {
    name,
    version,
    description,
    license,
    type: 'module',
    engines,
    bin: { faultline: 'bin/faultline.mjs' },
    exports: { './world': './dist/world.js', './package.json': './package.json' },
    sourceDigest: sourceDigest(),
  }
}

export interface Parts {
  /** The folder of the finished page. */
  page: string
  compression: Compression
}

/** Without `parts`, only commands that read and write files work. */
export async function makePackage(folder = PACKAGE, parts: Parts | null = null): Promise<string> {
  const next = `${folder}.next`
  fs.rmSync(next, { recursive: true, force: true })
  const libraries = await bundleCommand(path.join(next, 'dist'))
  for (const place of READ) copy(path.join(ROOT, place), path.join(next, place))
  copy(path.join(ROOT, 'tools/package/README.md'), path.join(next, 'README.md'))
  copy(path.join(ROOT, 'tools/package/launcher.mjs'), path.join(next, 'bin/faultline.mjs'))
  fs.chmodSync(path.join(next, 'bin/faultline.mjs'), 0o755)
  fs.writeFileSync(path.join(next, 'package.json'), `${JSON.stringify(packageJson(), null, 2)}\n`)
  copyManual(next)
  // An autograder's package has no `parts`, but gets the sandbox afterwards.
  const notices = [...libraries.notices(), ...sandboxNotices(), ...apiPageNotices()]
  fs.writeFileSync(path.join(next, NOTICES_FILE), noticesText(notices))
  if (parts) {
    addImage(next)
    copyPages(path.join(next, 'pages'))
    copy(parts.page, path.join(next, 'site'))
    for (const name of ['pglite.wasm', 'initdb.wasm', 'pglite.data'])
      fs.cpSync(path.join(await pgliteFolder(), name), path.join(next, 'pglite', name))
    await compressPackage(next, parts.compression)
    copy(path.join(parts.page, NOTICES_FILE), path.join(next, 'packed', NOTICES_FILE))
  }
  replaceFolder(next, folder)
  return folder
}

/** Adds the sandbox image to a package's folder, uncompressed. */
export function addImage(folder: string): void {
  const image = path.join(folder, 'public', 'sandbox')
  copyImage(image)
  // The compiler of a project's own packages needs these. The image's standard library serves it as well as Pyodide's,
  // and a second name costs nothing in an archive.
  fs.copyFileSync(path.join(PYODIDE, 'pyodide-lock.json'), path.join(image, 'pyodide-lock.json'))
  fs.copyFileSync(path.join(image, 'stdlib.zip'), path.join(image, 'python_stdlib.zip'))
}

function copy(from: string, to: string): void {
  fs.cpSync(from, to, { recursive: true, filter: (file) => !PASSED_OVER.test(path.relative(ROOT, file)) })
}
