import fs from 'node:fs'
import path from 'node:path'
import { sourceDigest } from '../../src/cli/versions.ts'
import { replaceFolder } from '../../src/cli/system/files.ts'
import { copyImage, copyPages } from '../host/package.ts'
import type { Packed } from '../../src/cli/site/pack-image.ts'
import { CACHE, PYODIDE, ROOT } from '../../src/cli/system/paths.ts'
import { bundleCommand } from './bundle.ts'

/** Makes the package faultline: the command with all its libraries, the sandbox image and the page. */
export const PACKAGE = path.join(CACHE, 'faultline')

/** Files of the project that the command reads, at the same paths. */
const READ = [
  'src/cli/bootstrap/run.mjs',
  'src/cli/packages/source_archive.py',
  'python/requirements.lock',
  'python/requirements-pip.lock',
  'python/authoring',
  'python/native',
  'python/faultline/lab',
  'lessons',
  'sandbox-templates',
  'src/course/certify',
  'src/cli/author/view.ts',
  'src/cli/autograder/files',
  'docs',
  'LICENSE',
]
const PASSED_OVER = /__pycache__|\.pyc$|node_modules|^docs\/(images|spec|decisions)$/
/** Files in addition to the image, for compiling the packages that projects ask for. */
const OF_COMPILER = ['python_stdlib.zip', 'pyodide-lock.json']

const packageJson = () => {
  const { name, version, description, license, optionalDependencies } = JSON.parse(
    fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'),
  ) as Record<string, unknown>
  return {
    name,
    version,
    description,
    license,
    type: 'module',
    engines: { node: '>=20.20' },
    bin: { faultline: 'bin/faultline.mjs' },
    exports: { './world': './dist/world.js', './package.json': './package.json' },
    optionalDependencies,
    sourceDigest: sourceDigest(),
  }
}

/**
 * Parts that were built before. `packed`: the file that a first visit to a course's site waits for. Without it,
 * visitors fetch more.
 */
export interface Parts {
  page: string
  packed?: Packed
}

/** Without `parts`, only commands that read and write files work. */
export async function makePackage(folder = PACKAGE, parts: Parts | null = null): Promise<string> {
  const next = `${folder}.next`
  fs.rmSync(next, { recursive: true, force: true })
  await bundleCommand(path.join(next, 'dist'))
  for (const place of READ) copy(path.join(ROOT, place), path.join(next, place))
  copy(path.join(ROOT, 'tools/package/README.md'), path.join(next, 'README.md'))
  copy(path.join(ROOT, 'tools/package/launcher.mjs'), path.join(next, 'bin/faultline.mjs'))
  fs.chmodSync(path.join(next, 'bin/faultline.mjs'), 0o755)
  fs.writeFileSync(path.join(next, 'package.json'), `${JSON.stringify(packageJson(), null, 2)}\n`)
  if (parts) {
    const { page, packed } = parts
    const image = path.join(next, 'public', 'sandbox')
    copyImage(image)
    for (const name of OF_COMPILER) fs.copyFileSync(path.join(PYODIDE, name), path.join(image, name))
    copyPages(path.join(next, 'pages'))
    copy(page, path.join(next, 'site'))
    if (packed) {
      const first = path.join(next, 'first')
      copy(packed.kept, path.join(first, packed.first.path))
      fs.writeFileSync(path.join(first, 'first.json'), JSON.stringify(packed.first))
    }
  }
  replaceFolder(next, folder)
  return folder
}

function copy(from: string, to: string): void {
  fs.cpSync(from, to, { recursive: true, filter: (file) => !PASSED_OVER.test(path.relative(ROOT, file)) })
}
