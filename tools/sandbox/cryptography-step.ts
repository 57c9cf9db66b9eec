import fs from 'node:fs'
import path from 'node:path'
import { strToU8, unzipSync } from 'fflate'
import { CRYPTOGRAPHY } from '../../src/contract/packs.ts'
import { buildPackageArchive } from '../../src/node/packages/archive.ts'
import { Compiler } from '../../src/node/packages/compiler.ts'
import { hashFolder, listFiles, sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { PACKAGES_ROOT, packFile } from '../../src/process/image.ts'
import type { Step } from '../steps.ts'
import { OPTIONAL, pyodideVersions } from './manifest.ts'
import { compressed } from './packs-step.ts'

const { name, version } = CRYPTOGRAPHY
const FOLDER = path.join(ROOT, 'python', name)
const isCache = (file: string): boolean => file.includes('__pycache__')

/** Makes a pack of our stand-in for cryptography. */
export function cryptographyStep(): Step {
  const output = path.join(OPTIONAL, packFile(name))
  return {
    name: 'Stand-in for cryptography',
    inputs: [pyodideVersions().pyodide, version, hashFolder(FOLDER, isCache), sha256File(import.meta.filename)],
    outputs: [output],
    async run() {
      const files = new Map<string, Uint8Array>(
        listFiles(FOLDER, isCache).map((file) => [
          `${name}/${file}`,
          new Uint8Array(fs.readFileSync(path.join(FOLDER, file))),
        ]),
      )
      files.set(
        `${name}-${version}.dist-info/METADATA`,
        strToU8(`Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n`),
      )
      writeAtomic(
        output,
        compressed(unzipSync(await buildPackageArchive(files, `${PACKAGES_ROOT}/${name}`, await Compiler.start()))),
      )
    },
  }
}
