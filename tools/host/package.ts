import fs from 'node:fs'
import path from 'node:path'
import { KEPT } from '../../src/node/sandbox/places.ts'
import { listFiles, replaceFolder, sha256File } from '../../src/node/system/files.ts'
import { CACHE, IMAGE, ROOT } from '../../src/node/system/paths.ts'
import type { SiteFile } from '../../src/lib/site-file.ts'
import { REDOC } from '../redoc.ts'
import { bundlePrograms } from '../bundle-programs.ts'
import { ENTRIES, INSTEAD } from './programs.ts'
import { NOTICES_FILE } from '../../src/lib/manual.ts'
import { copyManual } from '../manual/copy.ts'
import { noticesText } from '../notices/notice.ts'
import { apiPageNotices, sandboxNotices } from '../notices/parts.ts'

/** Makes the package faultline-host: the command with all its libraries, and the sandbox image. */
export const PACKAGE = path.join(CACHE, 'faultline-host')

const own = (): { version: string; license: string } =>
  JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { version: string; license: string }

const packageJson = () => ({
  name: 'faultline-host',
  version: own().version,
  description:
    'Runs a lab of Python microservices (a compose.yaml and its services) with real ports, without Python and without containers.',
  type: 'module',
  license: own().license,
  engines: { node: '>=20.20' },
  bin: { 'faultline-host': 'dist/main.js' },
  files: ['dist', 'sandbox', 'pages', 'docs', '*.md', 'LICENSE', NOTICES_FILE],
})

/** Makes the package's folder. If `image` is false, it contains only what a site lacks. */
export async function makePackage(folder = PACKAGE, { image = true } = {}): Promise<string> {
  const next = `${folder}.next`
  fs.rmSync(next, { recursive: true, force: true })
  // With their dependencies, so that nothing else has to be installed.
  const libraries = await bundlePrograms(path.join(next, 'dist'), {
    entries: ENTRIES,
    instead: INSTEAD,
    target: 'node20',
  })
  const notices = libraries.notices()
  const main = path.join(next, 'dist', 'main.js')
  fs.writeFileSync(main, `#!/usr/bin/env node\n${fs.readFileSync(main, 'utf8')}`, { mode: 0o755 })
  fs.writeFileSync(path.join(next, 'package.json'), `${JSON.stringify(packageJson(), null, 2)}\n`)
  fs.copyFileSync(path.join(ROOT, 'LICENSE'), path.join(next, 'LICENSE'))
  fs.copyFileSync(path.join(ROOT, 'tools/host/README.md'), path.join(next, 'README.md'))
  if (image) {
    copyImage(path.join(next, 'sandbox'))
    copyPages(path.join(next, 'pages'))
    copyManual(next)
    notices.push(...sandboxNotices(), ...apiPageNotices())
  }
  fs.writeFileSync(path.join(next, NOTICES_FILE), noticesText(notices))
  replaceFolder(next, folder)
  return folder
}

/**
 * Adds the package's programs to a site, for WebContainers, with a list of their hashes. The site already has the rest
 * of the package, the sandbox image.
 */
export async function addHost(folder: string): Promise<void> {
  await makePackage(folder, { image: false })
  const files = listFiles(folder).map((name): SiteFile => {
    const file = path.join(folder, name)
    return { path: name, size: fs.statSync(file).size, sha256: sha256File(file) }
  })
  fs.writeFileSync(path.join(folder, 'files.json'), JSON.stringify(files))
}

/** Copies the files that the services' documentation pages need, with their licences. */
export function copyPages(folder: string): void {
  fs.mkdirSync(folder)
  const licences = {
    'LICENSE-swagger-ui': path.join(ROOT, 'node_modules', 'swagger-ui-dist', 'LICENSE'),
    'LICENSE-redoc': path.join(REDOC, 'LICENSE'),
  }
  for (const [name, file] of Object.entries({ ...KEPT, ...licences })) fs.copyFileSync(file, path.join(folder, name))
}

export function copyImage(folder: string): void {
  for (const name of listFiles(IMAGE)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.copyFileSync(path.join(IMAGE, name), path.join(folder, name))
  }
}
