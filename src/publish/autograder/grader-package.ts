import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { packTar } from 'modern-tar'
import { listFiles, sha256 } from '../../node/system/files.ts'
import { IMAGE, ROOT } from '../../node/system/paths.ts'
import { withTemporaryFolder } from './folders.ts'

/** Faultline as an autograder installs it. `name` contains part of the hash, so that versions can lie side by side. */
export interface GraderPackage {
  name: string
  sha256: string
  bytes: Uint8Array
}

/** Only a copy of the source has this program. The installed command packs its own folder. */
const MAKER = path.join(ROOT, 'tools/autograder-package.ts')
/** What grading does not read. The docs, lessons and templates also show solved code. */
const LEFT_OUT = new Set(['packed', 'docs', 'deploy', 'lessons', 'sandbox-templates', 'node_modules'])
/** The pages at the top of the package link to the docs. */
const isLeftOut = (name: string): boolean => LEFT_OUT.has(name) || /^[^/]+\.md$/.test(name)

/** [AG1] Packs this version of Faultline. The same version gives the same bytes, whatever the lesson. */
export function graderPackage(): Promise<GraderPackage> {
  if (!fs.existsSync(MAKER)) return packed(ROOT, IMAGE)
  return withTemporaryFolder(async (temp) => {
    const folder = path.join(temp, 'package')
    await promisify(execFile)(process.execPath, [MAKER, folder])
    return packed(folder, path.join(folder, 'public', 'sandbox'))
  })
}

async function packed(folder: string, image: string): Promise<GraderPackage> {
  // The image is added unpacked, because an autograder starts in a new container each time.
  const files = new Map([
    ...listFiles(image).map((name) => [`public/sandbox/${name}`, path.join(image, name)] as const),
    ...listFiles(folder, isLeftOut).map((name) => [name, path.join(folder, name)] as const),
  ])
  const entries = [...files].map(([name, file]) => {
    const body = fs.readFileSync(file)
    return { header: { name: `package/${name}`, size: body.length, mode: 0o644, mtime: new Date(0) }, body }
  })
  const bytes = gzipSync(await packTar(entries))
  const hash = sha256(bytes)
  return { name: `faultline-${hash.slice(0, 12)}.tgz`, sha256: hash, bytes }
}
